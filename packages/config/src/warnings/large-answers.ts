import { signaturesLength } from '@windrose/nameserver'
import { allSteps, type Family, type Service } from '@windrose/steering'
import { type Compilation, reportAtKey } from '../compilation.ts'
import { servicesWithin } from '../services/nest-services.ts'
import { possibleTiers } from '../services/possible-tiers.ts'
import type { ConfiguredZone } from '../zones/sign-zone.ts'

/**
 * Warns of answers that do not fit into a UDP response: resolvers then ask again over TCP each time the TTL ends.
 *
 * It checks the largest answer that the policy can give, for the steered name that makes it longest.
 */
export function warnOfLargeAnswers(
  compilation: Compilation,
  services: readonly Service[],
  zones: readonly ConfiguredZone[],
): void {
  const payload = compilation.settings.server.edns_payload
  const longest = new Map<number, number>()
  for (const { apex, steered, signing } of zones) {
    const signature = signing === undefined ? 0 : signaturesLength(signing.signer.zoneKeys, apex.length)
    for (const { owner, service } of steered) {
      longest.set(service, Math.max(longest.get(service) ?? 0, owner.length + signature))
    }
  }
  for (const service of services) {
    const ownOctets = longest.get(service.index)
    if (ownOctets === undefined) continue
    for (const family of ['ipv4', 'ipv6'] satisfies Family[]) {
      // Services that do not ask for all addresses answer as many as fit.
      const counts = servicesWithin(service).map((nested) => ({
        one: nested,
        count:
          nested.answers === Number.POSITIVE_INFINITY && !answersAll(nested)
            ? 0
            : Math.min(nested.answers, largestTier(nested, family)),
      }))
      const { one: largest, count } = counts.reduce((most, other) => (other.count > most.count ? other : most))
      const octets = FIXED_OCTETS + ownOctets + count * RECORD_OCTETS[family]
      if (octets <= payload) continue
      const path = ['services', service.name]
      const kind = family === 'ipv4' ? 'IPv4' : 'IPv6'
      const message = `an answer with ${count} ${kind} addresses has ${octets} bytes, more than the ${payload} of a UDP response`
      const most = Math.floor((payload - FIXED_OCTETS - ownOctets) / RECORD_OCTETS[family])
      const hint = hintFor(service, largest, Math.min(most, ANSWERS_MAX))
      reportAtKey(compilation, { severity: 'warning', path, message, hint })
    }
  }
}

/** What `answers` may be. */
const ANSWERS_MAX = 64

/** The draw `all` answers every endpoint, whatever the value of `answers`. */
function hintFor(service: Service, largest: Service, answers: number): string {
  const position = largest.index === service.index ? '' : ` in services.${largest.name}`
  return answersAll(largest)
    ? `round_robin instead of all, and answers: ${answers}${position}`
    : `answers: ${answers}${position}`
}

function answersAll({ steps }: Service): boolean {
  return allSteps(steps).some(({ kind }) => kind === 'all')
}

/** The most endpoints of a family that one tier of the policy can hold. */
function largestTier(service: Service, family: Family): number {
  const sizes = possibleTiers(service).map(
    ({ pools }) =>
      pools.flatMap(({ endpoints }) => endpoints).filter((endpoint) => endpoint.kind === family && endpoint.weight > 0)
        .length,
  )
  return sizes.reduce((max, size) => Math.max(max, size), 0)
}

/** Header, type and class of the question, OPT with a client subnet and a cookie (RFC 7871, RFC 7873). */
const FIXED_OCTETS: number = 12 + 4 + 11 + 24 + 28

/** A pointer to the question, type, class, TTL, length, and the address. */
const RECORD_OCTETS: Readonly<Record<Family, number>> = { ipv4: 16, ipv6: 28 }
