import type { Configuration } from '@windrose/config'
import { createTable, indexEndpoints, targetsToProbe } from '@windrose/fleet'
import {
  asksApplication,
  checkTimeMs,
  listProbedTargets,
  type ProbeTarget,
  RENEWALS_PER_SECOND,
  renewalWaitMs,
} from '@windrose/health'
import { maxOf } from '@windrose/system'

/** How long kept connections can hide that an endpoint takes no new ones, with the time of its check. */
export interface RenewalTime {
  readonly maxSeconds: number
  /** The same for an endpoint that is alone in its pool, if there is one. */
  readonly aloneSeconds?: number
}

/** Finds how long kept connections can hide a fault; undefined if every probe opens a new connection. */
export function findRenewalTime(configuration: Configuration): RenewalTime | undefined {
  const isKept = ({ check }: ProbeTarget): boolean => check.keepConnectionMs !== undefined && !asksApplication(check)
  const probesPerSecond = listProbedTargets(configuration.probeTargets)
    .filter(isKept)
    .reduce((sum, { check }) => sum + 1000 / check.intervalMs, 0)
  if (Math.round(probesPerSecond) <= RENEWALS_PER_SECOND) return undefined
  const targets = targetsToProbe(indexEndpoints(configuration, createTable(configuration))).filter(isKept)
  const sites = [...Map.groupBy(targets, ({ site = '' }) => site).values()]
  const times = sites.flatMap((ofSite) => {
    const pools = [...Map.groupBy(ofSite, ({ pool = '' }) => pool).values()]
    return pools.flatMap((ofPool) => {
      const waitMs = renewalWaitMs({
        sites: sites.length,
        pools: pools.length,
        ofSite: ofSite.length,
        ofPool: ofPool.length,
      })
      const isAlone = ofPool.every(({ address }) => address === ofPool[0]!.address)
      return ofPool.map(({ check }) => {
        const hiddenMs = waitMs < check.intervalMs ? 0 : Math.min(waitMs, check.keepConnectionMs!)
        return { isAlone, hiddenMs, seconds: Math.ceil((hiddenMs + checkTimeMs(check)[1]) / 1000) }
      })
    })
  })
  if (times.every(({ hiddenMs }) => hiddenMs === 0)) return undefined
  const alone = times.filter(({ isAlone }) => isAlone).map(({ seconds }) => seconds)
  return {
    maxSeconds: maxOf(times.map(({ seconds }) => seconds)),
    ...(alone.length > 0 && { aloneSeconds: maxOf(alone) }),
  }
}

/** Says how long kept connections can hide a fault. It uses seconds, because rounded minutes could be less than the limit. */
export function formatRenewalTime({ maxSeconds, aloneSeconds = maxSeconds }: RenewalTime): string {
  const alone = aloneSeconds < maxSeconds ? `, or ${aloneSeconds} s if it is alone in its pool` : ''
  return `with kept connections, an endpoint that fails only on new connections stays for up to ${maxSeconds} s${alone}`
}
