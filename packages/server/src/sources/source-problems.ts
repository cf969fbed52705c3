import {
  type FoundProblem,
  knowsSources,
  listKey,
  type ProblemKind,
  presentEndpoints,
  printSpan,
  type SourceList,
  WHOLE_SITE,
} from '@windrose/fleet'
import type { RunningParts } from '../running-parts.ts'

type Parts = Pick<RunningParts, 'fleet' | 'sources' | 'now'>

/** Finds sources that fail or have dropped most of their endpoints, and servers whose release knows no sources. */
export function findSourceProblems(parts: Parts): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const { fleet, sources, now } = parts
  const timeMs = now()
  const messages = new Map<string, string>()
  const { lists } = fleet.sources
  for (const list of lists) {
    const held = list.endpoints.filter(({ heldUntil = 0 }) => heldUntil > timeMs)
    if (held.length > 0) {
      const span = printSpan(held[0]!.heldUntil! - timeMs)
      messages.set(
        listKey(list),
        `suddenly lists less than half as many endpoints; keeping ${held.length} healthy ones for ${span}`,
      )
    } else if ((list.staleAt ?? Number.POSITIVE_INFINITY) <= timeMs && hasEndpoints(list, lists, timeMs)) {
      messages.set(listKey(list), `has stopped reporting; ${printKept(list, timeMs)}`)
    }
  }
  for (const [key, { reason }] of sources.failures) {
    const list = fleet.sources.get(key)
    // Other servers can read it.
    const isFresh =
      list?.staleAt !== undefined && list.staleAt > timeMs && list.source.includes(':') && !isOwn(list, parts)
    if (!isFresh) messages.set(key, `failed: ${reason}; ${printKept(list, timeMs)}`)
  }
  const failing = [...messages].slice(0, LISTED_MAX).map(([subject, message]): FoundProblem => {
    const [service, site, source] = subject.split('/')
    const where = service === WHOLE_SITE ? `at ${site}` : `of ${service}/${site}`
    return { level: 'warn', subject, message: `source ${source} ${where} ${message}` }
  })
  return new Map([
    ['source_failing', failing],
    ['server_lacks_endpoints', findLacking(parts)],
  ])
}

const LISTED_MAX = 100

function isOwn({ server }: SourceList, { fleet }: Parts): boolean {
  return !fleet.peers.some(({ vantage, name }) => `${vantage}/${name}` === server)
}

/** A silent source without endpoints has been retired. */
function hasEndpoints(list: SourceList, lists: readonly SourceList[], timeMs: number): boolean {
  const own =
    list.service === WHOLE_SITE
      ? lists.filter(({ site, source }) => site === list.site && source === list.source)
      : [list]
  return own.some((one) => presentEndpoints(one, timeMs).length > 0)
}

function printKept(list: SourceList | undefined, timeMs: number): string {
  return list === undefined
    ? 'it has no list yet'
    : `keeping its list of ${printSpan(Math.max(0, timeMs - list.at))} ago`
}

function findLacking({ fleet }: Parts): readonly FoundProblem[] {
  const count = fleet.sources.endpointCount
  return fleet.peers.flatMap(({ key, kind, isAlive, vantage, name }): FoundProblem[] => {
    const heard = fleet.replicator.heard.get(key)
    if (count === 0 || kind !== 'server' || !isAlive || heard === undefined || knowsSources(heard)) return []
    const subject = `${vantage}/${name}`
    const lacks = count === 1 ? '1 endpoint' : `${count} endpoints`
    const message = `server ${subject} lacks ${lacks} from sources, because its release does not know them: upgrade it`
    // Its parts are read a moment after its beat.
    return [{ level: 'warn', subject, message, afterMs: 5000 }]
  })
}
