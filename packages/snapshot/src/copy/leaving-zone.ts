import type { Configuration, ConfiguredZone } from '@windrose/config'
import {
  equalNames,
  formatName,
  formatRr,
  isMadeBySigner,
  isWithin,
  type Name,
  nameInRdata,
  nameKey,
  type Rr,
  Rtype,
} from '@windrose/dns'
import type { Family, Service } from '@windrose/steering'
import { formatFirst } from '@windrose/text'
import { isChallenge, zoneRecords } from '@windrose/zone'
import { frozenRecords } from './freeze-zone.ts'
import { usualEndpoints } from './run-time-records.ts'

/** A zone for a DNS provider that takes it over. */
export interface LeavingZone {
  /** The lines of a master file, with absolute names. */
  readonly records: readonly string[]
  /** What differs from the answers of windrose, and what to do about it. */
  readonly notes: readonly string[]
}

/**
 * The zone without steering and without DNSSEC, with the SOA and NS records of these name servers. Unlike the copy for secondaries,
 * it has no addresses of a site that only stands by.
 */
export function leavingZone(
  zone: ConfiguredZone,
  configuration: Pick<Configuration, 'services'>,
  nameServers: readonly Name[],
): LeavingZone {
  const { apex } = zone
  const services = configuration.services.map(withoutStandbys)
  const isOwnNs = ({ owner, rtype }: Rr): boolean => rtype === Rtype.NS && equalNames(owner, apex)
  const written = [...zoneRecords(zone)]
  const fixed = written.filter(
    (record) => !isOwnNs(record) && !isMadeBySigner(record.rtype) && !LEFT_OUT.includes(record.rtype),
  )
  const steered = zone.steered.filter((name) => !isChallenge(name))
  const frozen = frozenRecords({ ...zone, steered }, services)
  const answers = Map.groupBy(frozen, ({ owner }) => nameKey(owner))

  const list = (names: readonly Name[], text: string): string[] =>
    names.length === 0 ? [] : [`${formatFirst([...new Set(names.map((name) => formatName(name)))], 20)}: ${text}`]
  const owners = steered.map(({ owner }) => owner)
  const formerServers = written.filter(isOwnNs).map(({ rtype, rdata }) => nameInRdata(rtype, rdata)!)
  const notes = [
    ...list(
      owners.filter((owner) => answers.has(nameKey(owner))),
      'now plain records, the same for all clients, without health checks, weights or standbys',
    ),
    ...steered.flatMap(({ owner, service }) => {
      const own = answers.get(nameKey(owner)) ?? []
      const targets = services[service] === undefined ? [] : usualEndpoints(services[service])
      const isLost = (target: Name): boolean => !own.some(({ rdata }) => equalNames(rdata, target))
      const lost = targets.filter(({ kind, target }) => kind === 'name' && isLost(target))
      const names = [...new Set(lost.map(({ target }) => formatName(target)))].join(', ')
      if (own.length > 0) return names === '' ? [] : list([owner], `no longer leads to ${names}`)
      const remedy =
        names === '' ? 'these files have no address for it' : `add an ALIAS record to ${names} at the provider`
      return list([owner], `NOT EXPORTED: ${remedy}`)
    }),
    ...list(
      fixed.filter(({ ttl }) => ttl < TTL_MIN).map(({ owner }) => owner),
      `the TTL is now ${TTL_MIN} seconds`,
    ),
    ...list(
      formerServers.filter((name) => isWithin(name, apex) && !nameServers.some((server) => equalNames(server, name))),
      'delete the addresses of these former name servers when you have switched them off',
    ),
    ...(zone.steered.some(isChallenge) ? [CERTIFICATES] : []),
  ]
  const head = `${formatName(apex)} 3600 IN`
  const primary = formatName(nameServers[0]!)
  const [, mailbox, serial] = formatRr(written.find(({ rtype }) => rtype === Rtype.SOA)!)
    .split(' ')
    .slice(4)
  const records = [
    `${head} SOA ${primary} ${mailbox} ${serial} 7200 900 1209600 ${TTL_MIN}`,
    ...nameServers.map((name) => `${head} NS ${formatName(name)}`),
    ...[...frozen, ...fixed].map((record) => formatRr({ ...record, ttl: Math.max(record.ttl, TTL_MIN) })),
  ]
  return { records, notes }
}

const CERTIFICATES = 'if you get certificates with the DNS challenge, point your ACME client at the new provider'

/** Seconds. A short TTL serves only steering, and the APIs of GoDaddy and Porkbun refuse less than this. */
const TTL_MIN = 600

/** The provider makes these itself, and with its own keys. */
const LEFT_OUT: readonly number[] = [Rtype.SOA, Rtype.DNSKEY, Rtype.CDS, Rtype.CDNSKEY, Rtype.ZONEMD]

/** The service with the endpoints that its clients get while all is healthy. Each family may have a first site of its own. */
function withoutStandbys(service: Service): Service {
  if (service.missingFamily === 'same_site') return withFirstTier(service)
  const halves = (['ipv6', 'ipv4'] as const).map((other) => withFirstTier(withoutFamily(service, other)))
  return { ...service, pools: halves.flatMap(({ pools }) => pools) }
}

function withoutFamily(service: Service, family: Family): Service {
  const pools = service.pools.map(({ nested, ...pool }) => ({
    ...pool,
    endpoints: pool.endpoints.filter(({ kind }) => kind !== family),
    ...(nested && { nested: { ...nested, service: withoutFamily(nested.service, family) } }),
  }))
  return { ...service, pools }
}

/** Keeps the first tier of a failover, and that of the default area. */
function withFirstTier(service: Service): Service {
  const pools = service.pools.map(({ nested, ...pool }) =>
    nested === undefined ? pool : { ...pool, nested: { ...nested, service: withoutStandbys(nested.service) } },
  )
  let chosen = pools
    .keys()
    .filter((i) => usualEndpoints({ ...service, pools: [pools[i]!] }).length > 0)
    .toArray()
  let steps = [...service.steps]
  for (let step = steps.shift(); step?.kind === 'failover' || step?.kind === 'geo'; step = steps.shift()) {
    const { tiers } = step.kind === 'geo' ? step.areas[0]! : step
    if (step.kind === 'geo' && step.areas[0]!.steps) steps = [...step.areas[0]!.steps]
    chosen = tiers.map((tier) => tier.filter((i) => chosen.includes(i))).find(({ length }) => length > 0) ?? chosen
  }
  return { ...service, pools: chosen.map((i) => pools[i]!) }
}
