import { findOverflow, type Log } from '@windrose/system'
import { parseEndpointId } from '@windrose/text'
import { isSiteReport, latestReport } from './lists/site-report.ts'
import { listKey, type SourceList } from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'

/** Why a source cannot be read, or its list was refused. */
export interface SourceFailure {
  readonly reason: string
  /** The caller that has sent it; empty if windrose reads the source itself. */
  readonly author: string
  /** Whether this server has never read the source, and another one reads it. That is no problem. */
  readonly isSpare: boolean
  /** Whether it concerns single addresses, and the rest of the list was taken. */
  readonly isPartial: boolean
  /** It is a failure only if it lasts for so long. */
  readonly afterMs: number
  /** When it was first and last seen, by the SteadyClock. */
  readonly since: number
  readonly at: number
}

type Source = Pick<SourceList, 'service' | 'site' | 'source'>

/** The sources that this server cannot read, or whose lists it has refused. */
export class SourceFailures {
  readonly #registry: SourceRegistry
  readonly #log: Log
  readonly #failures = new Map<string, SourceFailure & Source & { isLogged: boolean; lateAt?: number | undefined }>()

  constructor(registry: SourceRegistry, log: Log) {
    this.#registry = registry
    this.#log = log
  }

  /** Notes a failure. That of a caller lasts until its list is next replaced. */
  set(
    { service, site, source }: Source,
    reason: string,
    how: Partial<Pick<SourceFailure, 'author' | 'isSpare' | 'isPartial' | 'afterMs'>> = {},
  ): void {
    const { author = '', isSpare = false, isPartial = false, afterMs = 0 } = how
    const key = listKey({ service, site, source })
    const known = this.#failures.get(key)
    const at = this.#registry.clock.now()
    const since = known?.afterMs === afterMs ? known.since : at
    const isLogged = at - since >= afterMs
    if (isLogged && !(known?.isLogged && known.reason === reason)) {
      this.#log.warn(
        { event: 'source_failed', service, site, source },
        `${formatSource(key)} failed${isPartial ? ' in part' : ', its last list stays'}: ${reason}`,
      )
    }
    this.#failures.set(key, { service, site, source, reason, author, isSpare, isPartial, afterMs, since, at, isLogged })
    if (this.#failures.size <= 2 * FAILURES_MAX) return
    for (const [excess] of findOverflow([...this.#failures], FAILURES_MAX, ([, failure]) => failure.author))
      this.#failures.delete(excess)
  }

  clear(key: string): void {
    this.#failures.delete(key)
  }

  /** The last failure of each source, by the key of its list. */
  get all(): ReadonlyMap<string, SourceFailure> {
    const registry = this.#registry
    const now = registry.clock.now()
    for (const [key, failure] of this.#failures) {
      const { author, at } = failure
      const lists = [isSiteReport(failure.service) ? undefined : registry.stateOf(key), latestReport(registry, failure)]
      const since =
        author === '' ? [] : lists.flatMap((state) => (state !== undefined && state.seenAt > at ? state : []))
      // A list that was written before the failure may arrive after it. Then the next one ends it, whatever its clock says.
      failure.lateAt ??= since[0]?.seenAt
      const { lateAt = 0 } = failure
      const isReplaced = since.some(
        ({ list, seenAt }) => list.writtenAt >= at + registry.clock.offsetMs || seenAt > lateAt,
      )
      // A good list has come since, or there is no list that could be old.
      if (isReplaced || (registry.endpointsOf(key).length === 0 && now - at > FAILURE_MS)) this.#failures.delete(key)
    }
    return new Map(this.#failures.entries().filter(([, { since, afterMs }]) => now - since >= afterMs))
  }
}

/** Names a source by the key of its list: `source asg of web/fra`. */
export function formatSource(key: string): string {
  const { service, site, endpoint: source } = parseEndpointId(key)
  if (!isSiteReport(service)) return `source ${source} of ${service}/${site}`
  const [, team] = service.split(':')
  return `source ${source} ${team === undefined ? '' : `of team ${team} `}at ${site}`
}

const FAILURES_MAX = 1000
const FAILURE_MS = 600_000
