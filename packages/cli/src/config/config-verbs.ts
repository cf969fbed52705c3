import { join } from 'node:path'
import type { ConfigBody } from '@windrose/api'
import { FLEET_FILE, layOut, revisionTexts } from '@windrose/provisioning'
import { print, printJson, printNote, userName } from '@windrose/terminal'
import { formatCount } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { chooseTeam } from '../client/choose-team.ts'
import { WHAT_IF_TIMEOUT_MS } from '../client/waits.ts'
import { formatRolloutTitle } from '../rollouts/rollout-lines.ts'
import type { CONFIG_DISMISS, CONFIG_PULL, CONFIG_SHOW } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { planPull, planTeamPull } from './plan-pull.ts'
import { writePull } from './write-pull.ts'

/** `windrose config show`. */
export async function showConfig(input: InputOf<typeof CONFIG_SHOW>): Promise<void> {
  const { body, team } = await askConfig(input)
  if (input.json) return printJson(body)
  const laidOut = team === undefined ? layOut(body) : undefined
  const texts = laidOut
    ? [[FLEET_FILE, laidOut.main] as const, ...laidOut.others]
    : Object.entries(revisionTexts(body).files)
  print(`# ${describeSource(body, { ...input, team })}`)
  for (const [name, text] of texts) {
    print(`\n# ==> ${name} <==\n${text.replaceAll('\r\n', '\n').trimEnd()}`)
  }
}

/** `windrose config pull DIR`. */
export async function pullConfig(input: InputOf<typeof CONFIG_PULL>): Promise<void> {
  const { dir } = input
  const { body, team } = await askConfig(input)
  const plan =
    team === undefined ? planPull(dir, layOut(body), body) : planTeamPull(dir, team, revisionTexts(body).files)
  const { server, rollout, content } = body
  const backup = writePull(dir, plan, { server, team, rollout: rollout && { ...rollout, content }, isPulled: true })
  const inDir = (name: string): string => join(dir, name)
  const file = inDir(plan.main)
  const written = plan.writes.keys().map(inDir).toArray()
  const removed = plan.removals.map(inDir)
  const saved = plan.saves.map(inDir)
  if (backup !== undefined) {
    printNote(
      `warning: ${saved.join(', ')} had other settings or comments than the servers; the old text is in ${backup}`,
    )
  }
  if (input.json) return printJson({ head: body.head, file, written, removed, saved, backup: backup ?? null })
  print(describeSource(body, { ...input, team }))
  for (const path of removed) print(`removed ${path}, which "include" would have added`)
  print(
    `${formatCount(written.length, 'file')} written; after a change: windrose apply ${file}${team === undefined ? '' : ` --team ${team}`}`,
  )
}

/** `windrose config dismiss ID`. */
export async function dismissRollout(input: InputOf<typeof CONFIG_DISMISS>): Promise<void> {
  const rollout = await clientOf(input).call('POST /api/v1/rollouts/{id}/dismissal', {
    id: input.id,
    author: userName(),
  })
  if (input.json) printJson(rollout)
  else print(`dismissed ${formatRolloutTitle(rollout)}`)
}

async function askConfig(
  input: InputOf<typeof CONFIG_SHOW>,
): Promise<{ readonly body: ConfigBody; readonly team: string | undefined }> {
  const { rollout } = input
  const client = clientOf(input)
  const options = { needsToken: true, timeoutMs: WHAT_IF_TIMEOUT_MS }
  const team = await chooseTeam(client, input)
  if (team === undefined) return { team, body: await client.call('GET /api/v1/config', { rollout }, options) }
  return { team, body: await client.call('GET /api/v1/teams/{team}/files', { team, rollout }, options) }
}

function describeSource(
  { server, rollout, content }: ConfigBody,
  asked: { readonly team: string | undefined; readonly rollout?: string },
): string {
  if (asked.rollout !== undefined && rollout !== null) return `the files of ${formatRolloutTitle(rollout)}`
  if (asked.team !== undefined && content === null) return `team ${asked.team} has applied no files`
  const own = `the local configuration of server ${server}`
  if (rollout === null) return `in force: ${content === null ? own : `the revision that server ${server} has saved`}`
  const from = rollout.origin === undefined ? '' : `, from ${rollout.origin}`
  return `in force since ${rollout.endedAt ?? rollout.startedAt}: ${content === null ? `${own}, after ` : ''}${formatRolloutTitle(rollout)}${from}`
}
