import { isDrainAfterFall, type Override } from '@windrose/overrides'
import { Memo } from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'
import type { Alert } from '../alert.ts'
import type { Harm } from '../harms.ts'
import type { ToldHarms } from '../told-harms.ts'

/** The news of one alert, as a receiver with `page_after` sees it. */
export interface WeighedNews {
  /** For how long its longest harm has lasted. Idle pools count only if there is no other harm. */
  readonly lastedMs: number
  /** It has moved no client and failed no request. Or slower checks have found more failovers of a fault that has paged. */
  readonly isTicket: boolean
  /** The harms whose pools now await failback. They last until a person acts, however soon the pool recovers. */
  readonly held: readonly Harm[]
}

/**
 * Judges the news of an alert for a receiver with `page_after`. `pagedAt` is when the open page of this topic was sent, in epoch
 * milliseconds.
 */
export function weighNews(
  alert: Alert,
  harms: ToldHarms,
  overrides: readonly Override[],
  pagedAt: number | undefined,
): WeighedNews {
  const { isIdle, isHeld } = readPoolTests(alert, overrides)
  const felt = harms.news.filter((harm) => !isIdle(harm))
  return {
    lastedMs: harms.waitedMsOf(felt.length > 0 ? felt : harms.news),
    isTicket: felt.every((harm) => !isHeld(harm) && isFoundLate(harm, pagedAt)),
    held: felt.filter(isHeld),
  }
}

/** The pool was last seen working before the page. */
function isFoundLate({ kind, seenAt = 0, workedAt }: Harm, pagedAt: number | undefined): boolean {
  if (pagedAt === undefined || workedAt === undefined || kind === 'no_address') return false
  return workedAt < pagedAt && seenAt > pagedAt && seenAt - pagedAt < SLOW_CHECK_MS
}

/** The pools of an incident that await failback, as `service/site`. */
export function listHeld(alert: Alert | undefined, overrides: readonly Override[]): readonly string[] {
  const holds = HOLDS.of(overrides, [], () => findHolds(overrides))
  return (
    alert?.incident.services.map(({ service }) => `${service}/${alert.subject}`).filter((pool) => holds.has(pool)) ?? []
  )
}

/** Returns two tests for a harm: whether its pool had no clients, and whether it awaits failback because of this failure. */
export function readPoolTests(
  { incident }: Alert,
  overrides: readonly Override[],
): Readonly<Record<'isIdle' | 'isHeld', (harm: Harm) => boolean>> {
  const outages = new Map(incident.services.map(({ service, outages }) => [service, outages?.at(-1)]))
  const holds = HOLDS.of(overrides, [], () => findHolds(overrides))
  const stateOf = ({ kind, service }: Harm): 'idle' | 'held' | undefined => {
    const outage = outages.get(service)
    const heldAt = holds.get(`${service}/${incident.site}`)
    if (kind === 'no_address' || outage === undefined) return undefined
    if (heldAt === undefined) return outage.isIdle ? 'idle' : undefined
    // A pool that has awaited failback since an earlier failure has no clients either.
    return outage.isIdle || heldAt < outage.seenAt - (outage.isUnreliable ? EARLY_VERDICT_MS : EARLIER_MS)
      ? 'idle'
      : 'held'
  }
  return { isIdle: (harm) => stateOf(harm) === 'idle', isHeld: (harm) => stateOf(harm) === 'held' }
}

/** By `service/site`: since when the pool awaits failback, in epoch milliseconds. */
function findHolds(overrides: readonly Override[]): ReadonlyMap<string, number> {
  return new Map(overrides.filter(isDrainAfterFall).map((hold) => [formatOverrideTarget(hold.target), hold.createdAt]))
}

const HOLDS = new Memo<ReadonlyMap<string, number>>()
/** Clients leave an unreliable pool on an early verdict, which may come so long before the incident. */
const EARLY_VERDICT_MS = 300_000
/** Another server may see a pool fail so much earlier. */
const EARLIER_MS = 10_000
const SLOW_CHECK_MS = 120_000
