import type { ActionBody, SourceChangeBody } from '@windrose/api'
import { type GrowingSet, isExpired, type Override } from '@windrose/health'
import { printList } from '@windrose/text'
import { printOverride, printTime, printTransition } from '../../control/print-values.ts'
import { countedLoad } from '../../core/query-rates.ts'
import type { Server } from '../../core/server.ts'
import type { SourceRegistry } from '../sources/lists/source-registry.ts'
import { describeListChange } from '../sources/sources.ts'
import type { TimeRange } from './history-files.ts'
import { readLoads } from './load-history.ts'
import { History } from './recorder.ts'
import type { SourceLine } from './source-history.ts'

/** The history of the last week: changes of verdicts, the audit, and the load of sites. */
export function startHistory(server: Server, registry: SourceRegistry): History {
  const { lifecycle, routes, served, loader, transitions, answering, id, now } = server
  const history = new History({ ...server, registry, server: id, counted: () => countedLoad(answering) })
  lifecycle.onStop(() => history.stop())
  history.addStart(served.current.compiled)
  loader.reloader.follow((reload) => history.addReload(reload))
  transitions.follow((transition) => history.addTransition(transition))
  const rangeOf = ({ from, to }: AskedRange): TimeRange => {
    const { week } = history
    return { from: from ?? week.from, to: to ?? week.to }
  }

  routes.add('GET /api/v1/transitions', async ({ limit, after, from, to }) => {
    if (after !== undefined) return { transitions: transitions.after(after, limit).map(printTransition) }
    const isRecent = from === undefined && to === undefined
    const listed = isRecent ? transitions.latest(limit) : await history.transitions(rangeOf({ from, to }), limit)
    return { transitions: listed.map(printTransition) }
  })
  routes.add('GET /api/v1/audit', async ({ limit, ...asked }) => {
    const range = rangeOf(asked)
    const configurations = await history.configurations(range, limit)
    const problems = await history.problems(range, limit)
    const overrides = listActions(await history.overrides(), now()).filter(
      ({ at }) => at >= range.from && at <= range.to,
    )
    const actions = [...configurations, ...problems, ...overrides].sort((a, b) => b.at - a.at).slice(0, limit)
    const sources = (await history.sourceChanges(range, limit)).map(printSourceChange)
    return { actions: actions.map((action) => ({ ...action, at: printTime(action.at) })), sources }
  })
  routes.add('GET /api/v1/history', async (asked) => {
    const { sites } = served.current.compiled.configuration
    const names = sites.map(({ name }) => name)
    return readLoads(history.files, rangeOf(asked), names)
  })
  return history
}

function printSourceChange({ isLast, ...line }: SourceLine): SourceChangeBody {
  const { at, service, site, source, by, added } = line
  const [removed, reweighted] = [line.removed.map(([address]) => address), line.reweighted.map(([address]) => address)]
  const list = { service, site, source, at, author: by, server: '', endpoints: [] }
  const what =
    added.length + removed.length === 0
      ? `source ${source} of ${service}/${site} changed the weight of ${printList(reweighted, 5)} (${by})`
      : describeListChange({ list, cause: by === '' ? 'expired' : 'taken', added, removed })
  const message = isLast ? `${what}; further changes by this author in this hour are not recorded` : what
  return { ...line, at: printTime(at), removed, reweighted, message }
}

interface AskedRange {
  readonly from?: number | undefined
  readonly to?: number | undefined
}

type OverrideAction = Omit<ActionBody & { readonly kind: 'override' }, 'at'> & { readonly at: number }

/** All actions on overrides, unsorted. */
function listActions({ made, cleared }: GrowingSet<Override>, timeMs: number): readonly OverrideAction[] {
  return [...made.values()].flatMap((one): OverrideAction[] => {
    const action = { kind: 'override', override: printOverride(one) } as const
    const clearing = cleared.get(one.id)
    const { startsAt, expiresAt } = one
    const over = clearing?.at ?? timeMs
    return [
      { ...action, action: 'made', by: one.author, at: one.createdAt },
      ...(startsAt !== undefined && startsAt <= over
        ? [{ ...action, action: 'began', by: '', at: startsAt } as const]
        : []),
      ...(clearing === undefined ? [] : [{ ...action, action: 'cleared', by: clearing.by, at: clearing.at } as const]),
      ...(clearing === undefined && isExpired(one, timeMs)
        ? [{ ...action, action: 'expired', by: '', at: expiresAt! } as const]
        : []),
    ]
  })
}
