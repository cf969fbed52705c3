import type { ActionBody, LoadHistoryBody, RolloutBody } from '@windrose/api'
import { formatAction, rolloutOutcome } from '@windrose/messages'
import { formatColumns, formatNumberTable, paint, print, printJson, printNote } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import type { ControlClient } from '../client/control-client.ts'
import { formatRolloutTitle, planLines } from '../rollouts/rollout-lines.ts'
import { formatUtcTime, readDurationOption } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { HISTORY } from '../verbs/inspect.ts'
import { incidentRows } from './incident-rows.ts'

/** `windrose history`: lists outages and the actions of operators, newest first. */
export async function showHistory(input: InputOf<typeof HISTORY>): Promise<void> {
  const client = clientOf(input)
  const { since, verdicts, loads, json } = input
  const start = new Date(Date.now() - readDurationOption('--since', since)).toISOString()
  if (loads) {
    const history = await client.call('GET /api/v1/history', { from: start })
    if (json) printJson(history)
    else print(loadTable(history))
    return
  }
  const query = { from: start, limit: ROWS_MAX }
  const [{ incidents }, { actions, sources, challenges }, { transitions }, rollouts] = await Promise.all([
    client.call('GET /api/v1/incidents', { limit: ROWS_MAX }),
    client.call('GET /api/v1/audit', query),
    verdicts ? client.call('GET /api/v1/transitions', query) : { transitions: [] },
    askRollouts(client, start),
  ])
  if (challenges === undefined) printNote('this server records no ACME challenges: upgrade it')
  const recent = incidents.filter(({ upAt }) => upAt === null || upAt >= start)
  if (json) {
    printJson({ incidents: recent, actions, sources, challenges, rollouts, ...(verdicts ? { transitions } : {}) })
    return
  }
  const rolledOut = new Set(
    actions.flatMap((action) => (action.kind === 'configuration' && action.rollout ? action.revision : [])),
  )
  const rows = [
    ...recent.flatMap(incidentRows),
    ...actions
      .filter((action) => !repeatsRollout(action, rollouts, rolledOut))
      .map((action) => [action.at, actionText(action)]),
    ...sources.map(({ at, message }) => [at, message]),
    ...(challenges ?? []).map(({ at, name, by }) => [at, `ACME challenge ${name} set by ${by}`]),
    ...rollouts.map((rollout) => [
      rollout.startedAt,
      formatRolloutTitle(rollout),
      rolloutOutcome(rollout),
      ...(rollout.plan === '' ? changesOf(rollout, actions) : planLines(rollout)),
    ]),
    ...transitions.map(({ at, endpoint, to, reason }) => [at, `endpoint ${endpoint} is ${to}: ${reason}`]),
  ].sort(([a = ''], [b = '']) => (a < b ? 1 : -1))
  print(
    rows.length === 0
      ? `nothing happened in the last ${since}`
      : formatColumns(
          ['TIME', 'EVENT'],
          rows.flatMap(([at = '', text = '', ...more]) => [
            [formatUtcTime(at), text],
            ...more.map((line) => ['', `  ${line}`]),
          ]),
        ),
  )
}

const ROWS_MAX = '1000'

/** Whether a server only followed a rollout. The history outlasts the list of rollouts, so the load of an older one stands for it. */
function repeatsRollout(action: ActionBody, rollouts: readonly RolloutBody[], rolledOut: ReadonlySet<string>): boolean {
  if (action.kind !== 'configuration' || action.error !== null) return false
  const { at, by, rollout, revision } = action
  if (rollout === undefined)
    return by === '' && (rolledOut.has(revision) || rollouts.some((listed) => isDuring(at, listed)))
  return rollout.step === 'catch-up' || rollouts.some(({ id }) => id === rollout.id)
}

/** An aborted rollout may never have reached this server. */
function isDuring(at: string, { startedAt, endedAt }: RolloutBody): boolean {
  return startedAt <= at && (endedAt === undefined || Date.parse(at) - Date.parse(endedAt) < UNDO_MS)
}

/** After a rollout has ended, the servers hear of that and load what is in force. */
const UNDO_MS = 30_000

/** What this server saw a rollout change. */
function changesOf({ id }: RolloutBody, actions: readonly ActionBody[]): readonly string[] {
  return actions.flatMap((action) =>
    action.kind === 'configuration' && action.rollout?.id === id && action.rollout.step === 'apply'
      ? action.changes
      : [],
  )
}

/** The rollouts since `start`. */
async function askRollouts(client: ControlClient, start: string): Promise<readonly RolloutBody[]> {
  const { rollouts } = await client.call('GET /api/v1/rollouts')
  return rollouts.filter(({ endedAt }) => endedAt === undefined || endedAt >= start)
}

/** The mean load of each site by hour, newest first; for a site without a capacity its answers a second. */
function loadTable({ from, stepSeconds, sites }: LoadHistoryBody): string {
  const hours = new Map<string, (readonly number[])[]>()
  const steps = sites[0]?.answers.length ?? 0
  for (let step = 0; step < steps; step++) {
    const hour = `${new Date(Date.parse(from) + step * stepSeconds * 1000).toISOString().slice(0, 13).replace('T', ' ')}:00 UTC`
    const known = hours.get(hour) ?? sites.map(() => [])
    hours.set(
      hour,
      sites.map(({ answers, load }, i) => [...known[i]!, ...[load[step] ?? answers[step] ?? []].flat()]),
    )
  }
  const mean = (values: readonly number[]): string =>
    values.length === 0 ? '-' : (values.reduce((sum, value) => sum + value, 0) / values.length).toFixed(1)
  return formatNumberTable(
    ['HOUR', ...sites.map(({ site }) => site)],
    [...hours].reverse().map(([hour, values]) => [hour, ...values.map(mean)]),
  )
}

function actionText(action: ActionBody): string {
  if (action.kind === 'override') {
    const { target, reason, id } = action.override
    const by = action.by === '' ? '' : ` by ${action.by}`
    return `${formatAction(action.override)} of ${target} ${action.action}${by}: ${reason} (${id})`
  }
  if (action.kind === 'problem') {
    const { level, message } = action
    return action.action === 'ended' ? `resolved: ${message}` : paint(level === 'error' ? 'red' : 'yellow', message)
  }
  const { server, by, team, revision, rollout, changes, error } = action
  const who = `${team === undefined ? '' : ` for team ${team}`}${by === '' ? '' : ` (${by})`}`
  if (error !== null) return paint('yellow', `server ${server} rejected a configuration${who}: ${error}`)
  const what =
    rollout === undefined ? `server ${server} loaded configuration ${revision}` : `${rollout.step} ${rollout.id}`
  return `${what}${who}${changes.length === 0 ? '' : `: ${changes.join('; ')}`}`
}
