import { isDrainAfterFall, type Override, printOverrideTarget } from '@windrose/health'
import { LastResult } from '@windrose/system'
import type { Alert } from '../alert.ts'
import type { Harm } from '../harms.ts'
import type { ToldHarms } from '../told-harms.ts'

/** The news of one alert, as a receiver with `page_after` sees it. */
export interface WeighedNews {
  /** For how long its longest harm has lasted. Idle pools count only if there is no other harm. */
  readonly lastedMs: number
  /** It has moved no client, and has failed no request. */
  readonly isIdle: boolean
  /** The harms whose pools now await failback. They last until a person acts, however soon the pool recovers. */
  readonly held: readonly Harm[]
}

export function weighNews({ incident }: Alert, harms: ToldHarms, overrides: readonly Override[]): WeighedNews {
  const outages = new Map(incident.services.map(({ service, outages }) => [service, outages?.at(-1)]))
  const holds = HOLDS.of(overrides, [], () => findHolds(overrides))
  const heldAt = ({ service }: Harm): number | undefined => holds.get(`${service}/${incident.site}`)
  const isIdle = (harm: Harm): boolean => {
    const outage = outages.get(harm.service)
    if (harm.kind === 'no_address' || outage === undefined) return false
    // A pool that has awaited failback since an earlier failure has no clients either.
    return outage.isIdle === true || (heldAt(harm) ?? Number.POSITIVE_INFINITY) < outage.seenAt - EARLIER_MS
  }
  const felt = harms.news.filter((harm) => !isIdle(harm))
  return {
    lastedMs: harms.waitedMsOf(felt.length > 0 ? felt : harms.news),
    isIdle: felt.length === 0,
    held: felt.filter((harm) => harm.kind !== 'no_address' && heldAt(harm) !== undefined),
  }
}

/** By `service/site`: since when the pool awaits failback, in epoch milliseconds. */
function findHolds(overrides: readonly Override[]): ReadonlyMap<string, number> {
  return new Map(overrides.filter(isDrainAfterFall).map((one) => [printOverrideTarget(one.target), one.createdAt]))
}

const HOLDS = new LastResult<ReadonlyMap<string, number>>()
/** Clients leave an unreliable pool on an early verdict, which may come so long before the incident. */
const EARLIER_MS = 300_000
