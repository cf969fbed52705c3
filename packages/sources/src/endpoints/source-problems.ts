import type { ProblemKind } from '@windrose/api'
import { templateOf } from '@windrose/config'
import type { FoundProblem } from '@windrose/fleet'
import { indexServices, type Served } from '@windrose/snapshot'
import { findOverflow, teamOfAuthor } from '@windrose/system'
import { formatFirst, formatPlainCount, formatSpan, parsePoolId, serviceOfId } from '@windrose/text'
import type { HealthView } from './lists/health-view.ts'
import { overdueAt } from './lists/leases.ts'
import { answeredHeldOf, isEmptied, isGrace, type ListState, staleAtOf } from './lists/list-state.ts'
import { GAP_MS } from './lists/peer-sync.ts'
import { isSiteReport, latestReport, reportKey } from './lists/site-report.ts'
import { listKey } from './lists/source-list.ts'
import { formatSource } from './source-failures.ts'
import type { WithSources } from './source-writer.ts'

/** Finds sources that fail or whose endpoints stay without them. */
export function findSourceProblems(server: WithSources): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { registry, failures } = server.sources
  const now = registry.clock.now()
  const found = new Map<string, { readonly author: string; readonly text: string; readonly afterMs?: number }>()
  const noteIfStale = (state: ListState | undefined): void => {
    if (state === undefined || (staleAtOf(state) ?? Number.POSITIVE_INFINITY) > now) return
    found.set(isSiteReport(state.list.service) ? reportKey(state.list) : listKey(state.list), {
      author: state.list.author,
      text: `has stopped reporting; ${formatKept(state, now)}`,
    })
  }
  const lapsed = new Map<string, ListState[]>()
  // A silent source without endpoints has been retired.
  for (const state of registry.inForce) {
    const { list } = state
    if (state.lease.phase === 'lapsed') {
      if (answeredHeldOf(state).length > 0)
        (lapsed.get(list.service) ?? lapsed.set(list.service, []).get(list.service)!).push(state)
      continue
    }
    noteIfStale(latestReport(registry, list))
    noteIfStale(state)
    const isExpected = isDeletion(server, state) && state.held.every(({ hold }) => hold === 'replaced')
    const kept = isExpected ? undefined : describeKept(state, now)
    if (kept !== undefined) found.set(listKey(list), { author: list.author, ...kept })
  }
  for (const [key, { reason, author, isSpare, isPartial }] of failures.all) {
    const kept = isSiteReport(serviceOfId(key))
      ? 'keeping the lists that it has'
      : formatKept(registry.stateOf(key), now)
    if (!isSpare)
      found.set(key, { author, text: isPartial ? `failed in part: ${reason}` : `failed: ${reason}; ${kept}` })
  }
  for (const [key] of findOverflow([...found], LISTED_MAX, ([, { author }]) => author)) found.delete(key)
  const failing = [...found].map(([subject, { author, text, afterMs = 0 }]): FoundProblem => {
    const { service, site } = parsePoolId(subject)
    const about = { ...(isSiteReport(service) ? { site } : { services: [service] }), team: teamOfAuthor(author) }
    return {
      level: 'warn',
      subject,
      about,
      message: `${formatSource(subject)} ${text}`,
      afterMs,
    }
  })
  return new Map([
    ['source_failing', failing],
    ['lapsed_endpoints_answered', [...lapsed].map(([service, states]) => describeLastResort(service, states))],
    ['dropped_endpoints_answered', [...findEndingGrace(server, now), ...findLostHosts(server)]],
  ])
}

const LISTED_MAX = 100

/** One problem for each service with addresses that are outside the networks of its team, or must not get the secret of a check. */
export function findNetworkProblems({ unprobed }: Served): readonly FoundProblem[] {
  const byService = new Map<string, string[]>()
  for (const { service, message } of unprobed)
    (byService.get(service) ?? byService.set(service, []).get(service)!).push(message)
  return [...byService].slice(0, LISTED_MAX).map(([subject, [first, ...more]]): FoundProblem => {
    return {
      level: 'warn',
      subject,
      about: { services: [subject] },
      message: more.length === 0 ? first! : `${first} (and ${more.length} more)`,
    }
  })
}

/** Only the hosts of templates can be deleted by their sources. */
function isDeletion({ served }: WithSources, state: ListState): boolean {
  const { templates } = served.current.compiled.configuration
  return isEmptied(state) && templateOf(templates, state.list.service) !== undefined
}

/** Why endpoints stay that the source has not asked for. */
function describeKept(state: ListState, now: number): { text: string; afterMs?: number } | undefined {
  const { listed, held } = state
  if (listed.length > 0 && now - overdueAt(state) > GAP_MS) {
    return {
      text: `has not renewed its lease; keeping ${formatPlainCount(listed.length, 'endpoint')} for a day at most, because this server has not had contact with all others`,
    }
  }
  const healthy = held.filter(({ failedAt }) => failedAt === undefined)
  const [first] = healthy
  if (first === undefined) return undefined
  const keeping = `keeping ${formatPlainCount(healthy.length, 'healthy endpoint')} for ${formatSpan(first.until - now)}`
  if (first.hold === 'sudden') return { text: `suddenly lists less than half as many endpoints; ${keeping}` }
  // New endpoints need a moment for their first check.
  return { text: `has dropped its endpoints, and none in their place is up; ${keeping}`, afterMs: 5000 }
}

/** The services whose clients lose their last healthy address when a grace period ends, once half of it has passed (C10). */
function findEndingGrace(server: WithSources, now: number): readonly FoundProblem[] {
  const { registry } = server.sources
  const { sources } = server.served.current.compiled.configuration
  const found = new Map<string, FoundProblem>()
  let health: HealthView | undefined
  for (const state of registry.inForce) {
    const { list, held } = state
    const ending = held.filter(
      (endpoint) =>
        isGrace(endpoint.hold) && endpoint.failedAt === undefined && endpoint.until - now <= sources.graceMs / 2,
    )
    if (ending.length === 0 || isDeletion(server, state)) continue
    health ??= registry.viewHealth()
    const last = ending.find(({ address }) => health!.isNeeded(list, address))
    if (last === undefined) continue
    const message = `clients of ${list.service} lose their last healthy address in ${formatSpan(Math.max(0, last.until - now))}: ${formatSource(listKey(list))} has dropped it, and lists no healthy replacement`
    found.set(list.service, { level: 'error', subject: list.service, about: { services: [list.service] }, message })
  }
  return [...found.values()]
}

/** The page goes on when a host that its source still has leaves the zone, because no service is left that could fail. */
function findLostHosts({ sources: { registry }, served }: WithSources): readonly FoundProblem[] {
  const { templates, services } = served.current.compiled.configuration
  const lost = registry.addressless.filter(
    ({ list: { service } }) => templateOf(templates, service) && !indexServices(services).has(service),
  )
  return [...Map.groupBy(lost, ({ list }) => list.service)].slice(0, LISTED_MAX).map(([subject, [first]]) => {
    const message = `${subject} no longer resolves: ${formatSource(listKey(first!.list))} still has this host, but no address for it`
    return { level: 'error', subject, about: { services: [subject] }, message }
  })
}

function describeLastResort(service: string, states: readonly ListState[]): FoundProblem {
  const count = states.reduce((sum, state) => sum + answeredHeldOf(state).length, 0)
  const sources = formatFirst([...new Set(states.map(({ list }) => list.source))], 3)
  const message = `service ${service} has clients without a healthy listed endpoint; answering ${formatPlainCount(count, 'endpoint')} whose lease has ended, for a day at most (${sources})`
  return { level: 'error', subject: service, about: { services: [service] }, message }
}

function formatKept(state: ListState | undefined, now: number): string {
  return state === undefined
    ? 'it has no list yet'
    : `keeping its list of ${formatSpan(Math.max(0, now - state.seenAt))} ago`
}
