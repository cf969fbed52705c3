import { join } from 'node:path'
import type { ConfigBody } from '@windrose/api'
import { type LaidOutRevision, layOutRevision, readRevisionFiles } from '@windrose/config'
import { printCount } from '@windrose/text'
import { rolloutTitle } from '../apply/rollout-lines.ts'
import { type ApiOptions, clientOf } from '../client/api-options.ts'
import { NotFound } from '../client/control-client.ts'
import { WHAT_IF_TIMEOUT_MS } from '../client/waits.ts'
import { CommandFailure } from '../exit-code.ts'
import { foreignLines, print, printJson, printNote } from '../output.ts'
import type { CONFIG_PULL, CONFIG_SHOW } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { planPull } from './plan-pull.ts'
import { FLEET_FILE } from './pulled-header.ts'
import { writePull } from './write-pull.ts'

/** `windrose config show`. */
export async function showConfig(input: InputOf<typeof CONFIG_SHOW>): Promise<void> {
  const body = await askConfig(input)
  if (input.json) return printJson(body)
  const { main, others } = layOut(body)
  print(`# ${describeSource(body)}`)
  for (const [name, text] of [[FLEET_FILE, main] as const, ...others]) {
    print(`\n# ==> ${name} <==\n${text.replaceAll('\r\n', '\n').trimEnd()}`)
  }
}

/** `windrose config pull DIR`. */
export async function pullConfig(input: InputOf<typeof CONFIG_PULL>): Promise<void> {
  const { dir } = input
  const body = await askConfig(input)
  const plan = planPull(dir, layOut(body), body)
  const backup = writePull(dir, plan, body)
  const inDir = (name: string): string => join(dir, name)
  const file = inDir(plan.main)
  const [written, removed, saved] = [
    [...plan.writes.keys()].map(inDir),
    plan.removals.map(inDir),
    plan.saves.map(inDir),
  ]
  if (backup !== undefined) {
    printNote(
      `warning: ${saved.join(', ')} had other settings or comments than the servers; the old text is in ${backup}`,
    )
  }
  if (input.json) return printJson({ head: body.head, file, written, removed, saved, backup: backup ?? null })
  print(describeSource(body))
  for (const path of removed) print(`removed ${path}, which "include" would have added`)
  print(`${printCount(written.length, 'file')} written; after a change: windrose apply ${file}`)
}

async function askConfig(options: ApiOptions): Promise<ConfigBody> {
  try {
    return await clientOf(options).call('GET /api/v1/config', {}, { needsToken: true, timeoutMs: WHAT_IF_TIMEOUT_MS })
  } catch (error) {
    if (!(error instanceof NotFound)) throw error
    throw new CommandFailure(
      'this server is of an earlier release, and cannot show its configuration: ask an upgraded one',
    )
  }
}

function layOut({ files = {} }: ConfigBody): LaidOutRevision {
  const texts = Object.entries(files).map(([name, text]) => [name, foreignLines(text).join('\n')])
  // The paths are written to.
  const revision = readRevisionFiles({ files: Object.fromEntries(texts) })
  if ('problem' in revision) throw new CommandFailure(`invalid response of the server: ${revision.problem}`)
  return layOutRevision(revision)
}

function describeSource({ server, rollout, content }: ConfigBody): string {
  const own = `the own files of server ${server}`
  if (rollout === null) return `in force: ${content === null ? own : `the revision that server ${server} has saved`}`
  const from = rollout.origin === undefined ? '' : `, from ${rollout.origin}`
  return `in force since ${rollout.endedAt ?? rollout.startedAt}: ${content === null ? `${own}, after ` : ''}${rolloutTitle(rollout)}${from}`
}
