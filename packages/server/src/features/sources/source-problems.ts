import type { ProblemKind } from '@windrose/api'
import type { FoundProblem } from '@windrose/fleet'
import { findOverflow } from '@windrose/system'
import { printPlainCount, printSpan } from '@windrose/text'
import { presentEndpoints } from './lists/leases.ts'
import { listKey, type SourceList, WHOLE_SITE } from './lists/source-list.ts'
import { knowsSources } from './lists/source-sharing.ts'
import type { WithSources } from './source-writer.ts'

/** Finds sources that fail or have dropped most of their endpoints, and servers whose release knows no sources. */
export function findSourceProblems(server: WithSources): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { sources, host } = server
  const timeMs = host.clock.wallMs()
  const found = new Map<string, { readonly author: string; readonly message: string }>()
  const noteIfStale = (list: SourceList | undefined): void => {
    if (list === undefined || (list.staleAt ?? Number.POSITIVE_INFINITY) > timeMs) return
    found.set(listKey(list), { author: list.author, message: `has stopped reporting; ${printKept(list, timeMs)}` })
  }
  // A silent source without endpoints has been retired.
  for (const list of sources.registry.inForce) {
    const present = presentEndpoints(list, timeMs)
    if (present.length === 0) continue
    noteIfStale(sources.registry.get(listKey({ service: WHOLE_SITE, site: list.site, source: list.source })))
    noteIfStale(list)
    const held = present.filter(({ heldUntil }) => heldUntil !== undefined)
    if (held.length === 0) continue
    const span = printSpan(held[0]!.heldUntil! - timeMs)
    const message = `suddenly lists less than half as many endpoints; keeping ${held.length} healthy ones for ${span}`
    found.set(listKey(list), { author: list.author, message })
  }
  for (const [key, { reason, author }] of sources.failures) {
    const list = sources.registry.get(key)
    // Other servers can read it.
    const isFresh =
      list?.staleAt !== undefined && list.staleAt > timeMs && list.source.includes(':') && !isOwn(list, server)
    if (!isFresh) found.set(key, { author, message: `failed: ${reason}; ${printKept(list, timeMs)}` })
  }
  for (const [key] of findOverflow([...found], LISTED_MAX, ([, { author }]) => author)) found.delete(key)
  const failing = [...found].map(([subject, { message }]): FoundProblem => {
    const [service, site, source] = subject.split('/')
    const where = service === WHOLE_SITE ? `at ${site}` : `of ${service}/${site}`
    return { level: 'warn', subject, message: `source ${source} ${where} ${message}` }
  })
  return new Map([
    ['source_failing', failing],
    ['server_lacks_endpoints', findLacking(server)],
  ])
}

const LISTED_MAX = 100

function isOwn({ server }: SourceList, { fleet }: WithSources): boolean {
  return !fleet.peers.some(({ vantage, name }) => `${vantage}/${name}` === server)
}

function printKept(list: SourceList | undefined, timeMs: number): string {
  return list === undefined
    ? 'it has no list yet'
    : `keeping its list of ${printSpan(Math.max(0, timeMs - list.at))} ago`
}

function findLacking({ fleet, sources }: WithSources): readonly FoundProblem[] {
  const count = sources.registry.endpointCount
  return fleet.peers.flatMap(({ key, kind, isAlive, vantage, name }): FoundProblem[] => {
    const received = fleet.replicator.received.get(key)
    if (count === 0 || kind !== 'server' || !isAlive || received === undefined || knowsSources(received)) return []
    const subject = `${vantage}/${name}`
    const message = `server ${subject} lacks ${printPlainCount(count, 'endpoint')} from sources, because its release does not know them: upgrade it`
    // Its parts are read a moment after its beat.
    return [{ level: 'warn', subject, message, afterMs: 5000 }]
  })
}
