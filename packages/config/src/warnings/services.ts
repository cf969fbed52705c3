import { allSteps, type Pool, type Service } from '@windrose/steering'
import { formatPlainCount } from '@windrose/text'
import { type Compilation, reportAtKey, reportMistake } from '../compilation.ts'
import { poolHasFamily } from '../services/implied-settings.ts'
import { valueAt } from '../yaml/source-document.ts'

/** Warns if some sites of a service have only one address family while others have both: a client goes to one site for both. */
export function warnOfMissingFamilies(compilation: Compilation, services: readonly Service[]): void {
  for (const { name, pools, missingFamily } of services) {
    if (missingFamily === 'next_site') continue
    const served = pools.filter((pool) => poolHasFamily(pool, 'ipv4') || poolHasFamily(pool, 'ipv6'))
    const withIpv4 = served.filter((pool) => poolHasFamily(pool, 'ipv4'))
    const withIpv6 = served.filter((pool) => poolHasFamily(pool, 'ipv6'))
    if (withIpv4.length === 0 || withIpv6.length === 0) continue
    const warn = (message: string): void => {
      const hint = 'add the address, or decide each family alone with missing_family: next_site'
      reportAtKey(compilation, { severity: 'warning', path: ['services', name, 'pools'], message, hint })
    }
    const withoutIpv6 = served.filter((pool) => !withIpv6.includes(pool))
    const withoutIpv4 = served.filter((pool) => !withIpv4.includes(pool))
    // A name may have addresses of both families.
    if (withoutIpv6.length > 0 && withIpv6.some(hasIpv6Address)) {
      warn(
        `no IPv6 address at ${listSites(withoutIpv6)}, only at ${listSites(withIpv6)}: clients of ${listSites(withoutIpv6)} use IPv4`,
      )
    }
    if (withoutIpv4.length > 0) {
      warn(`no IPv4 address at ${listSites(withoutIpv4)}: clients are sent there only when no site with IPv4 is up`)
    }
  }
}

function listSites(pools: readonly Pool[]): string {
  return pools.map(({ siteName }) => siteName).join(', ')
}

function hasIpv6Address({ endpoints, nested }: Pool): boolean {
  return endpoints.some(({ kind }) => kind === 'ipv6') || nested?.service.pools.some(hasIpv6Address) === true
}

/** Reports keys that would have to reach into a pool that is another service. Such a pool is answered by that service alone. */
export function warnOfNestedKeys(compilation: Compilation, services: readonly Service[]): void {
  for (const { name, pools, steps } of services) {
    const settings = compilation.settings.services[name]
    const own = pools.filter(({ isLastResort }) => !isLastResort)
    const nested = own.filter((pool) => pool.nested !== undefined).length
    if (settings === undefined || nested === 0) continue
    const warn = (key: string, message: string, hint: string): void =>
      reportAtKey(compilation, { severity: 'warning', path: ['services', name, key], message, hint })
    const joining = {
      policy: own.length > 1 && allSteps(steps).some(({ kind }) => kind === 'all'),
      min_answers: settings.min_answers > 1,
      answers: settings.answers !== undefined && settings.answers !== 1,
      distinct_by: settings.distinct_by !== undefined,
    }
    for (const [key, isSet] of Object.entries(joining)) {
      if (isSet)
        warn(key, 'an answer never joins a service in a pool with other pools', 'list the endpoints in this service')
    }
    for (const key of nested === own.length ? ['checks', 'panic'] : []) {
      const path = ['services', name, key]
      if (valueAt(compilation.document, path) === undefined) continue
      const message = 'has no effect: all pools are other services'
      reportMistake(compilation, { path, at: { path, part: 'key' }, message, hint: 'move it to those services' })
    }
  }
}

/** Warns of pools whose endpoints cannot reach `min_healthy`. Empty pools wait for sources, and an alias may have many addresses. */
export function warnOfSmallPools(compilation: Compilation, services: readonly Service[]): void {
  for (const { name, pools } of services) {
    for (const { siteName, endpoints, minHealthy } of pools) {
      if (minHealthy === undefined || endpoints.some(({ isAlias }) => isAlias)) continue
      const path = ['services', name, 'pools', siteName]
      if (valueAt(compilation.document, [...path, 'sources']) !== undefined) continue
      const counts = (['ipv4', 'ipv6'] as const).flatMap((family) => {
        const own = endpoints.filter(({ kind, weight }) => weight > 0 && (kind === family || kind === 'name'))
        return own.length === 0 ? [] : { family, count: own.filter(({ standby }) => !standby).length }
      })
      const small = counts.find(({ count }) => count < minHealthy)
      if (small === undefined) continue
      const has = formatPlainCount(small.count, small.family === 'ipv4' ? 'IPv4 endpoint' : 'IPv6 endpoint')
      reportAtKey(compilation, {
        severity: 'warning',
        path: [...path, 'min_healthy'],
        message: `the pool has ${has} in service and needs ${minHealthy}: it is skipped while another pool has enough`,
        hint: 'lower it or add endpoints, unless a source adds them at run time',
      })
    }
  }
}
