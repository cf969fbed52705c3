import type { ActionBody, SourceChangeBody, TransitionBody } from '@windrose/api'
import type { LoggedTransition, Server } from '@windrose/core'
import { formatTime, toOverrideBody } from '@windrose/core'
import { formatResolved } from '@windrose/messages'
import { upgradeProblemLine } from '@windrose/migrations'
import type { Override } from '@windrose/overrides'
import type { SourceRegistry } from '@windrose/sources'
import { describeListChange } from '@windrose/sources'
import { isExpired, type TwoPhaseSet } from '@windrose/store'
import { formatList } from '@windrose/text'
import type { ChallengeLine } from './challenge-history.ts'
import type { TimeRange } from './history-files.ts'
import { readLoads } from './load-history.ts'
import { type ConfigurationLine, History, type ProblemHistoryLine } from './recorder.ts'
import type { SourceLine } from './source-history.ts'

/**
 * Keeps the events of the last week, and lists them: changes of verdicts, the audit, and the load of sites. `recorder.ts` decides what
 * is recorded, and `history-files.ts` how much of it a day has room for.
 */
export function startHistory(server: Server, registry: SourceRegistry): History {
  const { host, lifecycle, routes, served, loader, transitions } = server
  const history = new History(server, registry)
  history.addStart(served.current.compiled)
  loader.reloader.follow((reload) => history.addReload(reload))
  transitions.follow((transition) => history.addTransition(transition))
  host.clock.every(POLL_MS, () => history.poll())
  lifecycle.onStop(() => history.close())

  const rangeOf = ({ from, to }: AskedRange, signal: AbortSignal): TimeRange => {
    const { week } = history
    return { from: from ?? week.from, to: to ?? week.to, signal }
  }
  routes.add('GET /api/v1/transitions', async ({ limit, after, ...asked }, { signal }) => {
    if (after !== undefined) return { transitions: transitions.after(after, limit).map(toTransitionBody) }
    const isRecent = asked.from === undefined && asked.to === undefined
    const listed = isRecent ? transitions.latest(limit) : await history.transitions(rangeOf(asked, signal), limit)
    return { transitions: listed.map(toTransitionBody) }
  })
  routes.add('GET /api/v1/audit', async ({ limit, ...asked }, { signal }) => {
    const range = rangeOf(asked, signal)
    const configurations = await history.files.newest<ConfigurationLine>('configuration', range, limit)
    const problems = (await history.files.newest<ProblemHistoryLine>('problem', range, limit))
      .map(upgradeProblemLine)
      .map((line) => (line.action === 'ended' ? { ...line, message: formatResolved(line.message) } : line))
    const overrides = listOverrideActions(await history.overrides(range.from), host.clock.wallMs()).filter(
      ({ at }) => at >= range.from && at <= range.to,
    )
    const actions = [...configurations, ...problems, ...overrides].sort((a, b) => b.at - a.at).slice(0, limit)
    const sources = (await history.lists.files.newest<SourceLine>('source', range, limit)).map(toSourceChangeBody)
    await history.challenges.poll(history.week)
    const challenges = await history.challenges.files.newest<ChallengeLine>('challenge', range, limit)
    return {
      actions: actions.map((action) => ({ ...action, at: formatTime(action.at) })),
      sources,
      challenges: challenges
        .toSorted((a, b) => b.at - a.at)
        .map(({ at, name, by }) => ({ at: formatTime(at), name, by })),
    }
  })
  routes.add('GET /api/v1/history', async (asked, { signal }) => {
    const sites = served.current.compiled.configuration.sites.map(({ name }) => name)
    // The response has a value for each step, also between files that a wrong clock has put years apart.
    const { from, to } = rangeOf(asked, signal)
    const { week } = history
    return readLoads(history.files, { from: Math.max(from, week.from), to: Math.min(to, week.to), signal }, sites)
  })
  return history
}

const POLL_MS = 10_000

/** A change of a source as the API shows it. */
export function toSourceChangeBody({ isLast, ...line }: SourceLine): SourceChangeBody {
  const { at, service, site, source, by, added } = line
  const removed = line.removed.map(([address]) => address)
  const reweighted = line.reweighted.map(([address]) => address)
  const list = { service, site, source, at, writtenAt: at, author: by, server: '', endpoints: [] }
  const what =
    added.length + removed.length === 0
      ? `source ${source} of ${service}/${site} changed the weight of ${formatList(reweighted, 5)} (${by})`
      : describeListChange({ list, cause: by === '' ? 'expired' : 'taken', added, removed })
  const message = isLast ? `${what}; further changes by this author in this hour are not recorded` : what
  return { ...line, at: formatTime(at), removed, reweighted, message }
}

interface AskedRange {
  readonly from?: number | undefined
  readonly to?: number | undefined
}

type OverrideAction = Omit<ActionBody & { readonly kind: 'override' }, 'at'> & { readonly at: number }

/** All actions on overrides, unsorted. */
export function listOverrideActions(
  { made, cleared }: TwoPhaseSet<Override>,
  timeMs: number,
): readonly OverrideAction[] {
  return [...made.values()].flatMap((override): OverrideAction[] => {
    const action = { kind: 'override', override: toOverrideBody(override) } as const
    const clearing = cleared.get(override.id)
    const { startsAt, expiresAt } = override
    const over = clearing?.at ?? timeMs
    return [
      { ...action, action: 'made', by: override.author, at: override.createdAt },
      ...(startsAt !== undefined && startsAt <= over
        ? [{ ...action, action: 'began', by: '', at: startsAt } as const]
        : []),
      ...(clearing === undefined ? [] : [{ ...action, action: 'cleared', by: clearing.by, at: clearing.at } as const]),
      ...(clearing === undefined && isExpired(override, timeMs)
        ? [{ ...action, action: 'expired', by: '', at: expiresAt! } as const]
        : []),
    ]
  })
}

function toTransitionBody({ at, ...transition }: LoggedTransition): TransitionBody {
  return { ...transition, at: formatTime(at) }
}
