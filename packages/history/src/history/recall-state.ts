import type { Server } from '@windrose/core'
import { formatTime, VERDICT_WORDS } from '@windrose/core'
import { FILES_FORMAT } from '@windrose/migrations'
import type { Verdict } from '@windrose/steering'
import { listInForce } from '@windrose/store'
import { capturePresentState, type PastState } from '@windrose/what-if'
import type { TimeRange } from './history-files.ts'
import type { History } from './recorder.ts'

/** Finds what is known of an earlier time of the last week: the configuration, endpoints, verdicts, overrides, and shares of sites. */
export async function recallState(
  { served, fleet }: Server,
  history: History,
  at: number,
  signal: AbortSignal,
): Promise<PastState> {
  const present = capturePresentState(served.current, fleet, at)
  const { made, cleared } = await history.overrides()
  const clearedThen = new Map(cleared.entries().filter(([, clearing]) => clearing.at <= at))
  const madeThen = new Map(made.entries().filter(([, override]) => override.createdAt <= at))
  const overrides = await history.renamedAt(listInForce({ made: madeThen, cleared: clearedThen }, at), at)
  const { added, isPresent, isComplete } = await history.lists.endpointsAt(at)
  const then = await history.servedAt(at)
  const { files, notes } = await recallFiles(present.compiled.configuration.revision, then?.revision, history)
  const gap = (await history.running.gaps({ ...history.week, signal })).find(({ from, to }) => from < at && at < to)
  return {
    present: { ...present, added, overrides },
    verdicts: await recallVerdicts(present.compiled.configuration.endpoints, history, at, signal),
    shares: await history.sharesAt(at),
    // Other endpoints need a configuration without the present ones.
    files: files ?? (isPresent ? undefined : served.current.compiled.contents),
    filesFormat: then === undefined ? FILES_FORMAT : (then.filesFormat ?? 1),
    notes: [
      ...(gap === undefined ? [] : [describeGap(gap)]),
      ...notes,
      ...(isComplete ? [] : ['sources changed too often for the history: some endpoints may differ']),
      ...((await history.lacksOverridesAt(at))
        ? ['alerts changed too often for the history: drains may be missing']
        : []),
    ],
  }
}

function describeGap({ from, to }: TimeRange): string {
  return `this server was not running from about ${formatTime(from)} to ${formatTime(to)}: this shows its last state before, not what the fleet answered; ask another server`
}

/** The verdicts that differ from the present ones, and those of endpoints that have left the configuration. */
async function recallVerdicts(
  endpoints: PastState['present']['compiled']['configuration']['endpoints'],
  history: History,
  at: number,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Verdict>> {
  const verdicts = new Map<string, Verdict>()
  const present = new Set(endpoints.map(({ endpoint }) => endpoint.id))
  const read = (word: (typeof VERDICT_WORDS)[number]): Verdict => VERDICT_WORDS.indexOf(word) as Verdict
  const { from: start, to: end } = history.week
  // Newest first: the last one that is set here is the first change after that time.
  for (const { endpoint, from } of await history.transitions(
    { from: at + 1, to: end, signal },
    Number.POSITIVE_INFINITY,
  )) {
    verdicts.set(endpoint, read(from))
  }
  // What has left the configuration has no present verdict: its last change counts.
  for (const { endpoint, to } of await history.transitions({ from: start, to: at, signal }, Number.POSITIVE_INFINITY)) {
    if (!verdicts.has(endpoint) && !present.has(endpoint)) verdicts.set(endpoint, read(to))
  }
  return verdicts
}

async function recallFiles(
  present: string,
  then: string | undefined,
  history: History,
): Promise<Pick<PastState, 'files' | 'notes'>> {
  if (then === undefined)
    return { files: undefined, notes: ['this server has no history for that time: this is an estimate'] }
  if (then === present) return { files: undefined, notes: [] }
  const files = await history.configurationFiles(then)
  const note = `the configuration was ${then} at that time, and its files were not kept: using the current one, ${present}`
  return { files, notes: files === undefined ? [note] : [] }
}
