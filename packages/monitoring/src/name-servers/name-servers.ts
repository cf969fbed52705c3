import { isLoopbackAddress, type Server } from '@windrose/core'
import { formatName } from '@windrose/dns'
import { type FoundProblem, lacksContact } from '@windrose/fleet'
import { CHECK_DEFAULTS, type DnsCheck, makeProbeTarget, type ProbeTarget } from '@windrose/health'
import type { TrafficMeter } from '@windrose/history'
import { formatAddress } from '@windrose/ip'
import { formatList } from '@windrose/text'
import { type Dashboards, dnsAddresses } from '../status/dashboard-url.ts'
import { Arrivals } from './arrivals.ts'
import { followNameServers, type NameServerSet } from './follow-name-servers.ts'
import { LostServers } from './lost-servers.ts'
import { type AddressResults, isIpv6, Reachability } from './reachability.ts'

/** One address of a name server. It is queried for one zone, however many it serves. */
interface Queried {
  readonly name: string
  readonly zone: string
  readonly target: ProbeTarget
}

/** Name servers of which none is known to be reachable, and what shows that. */
interface LostSet extends NameServerSet {
  readonly evidence: 'most vantages' | 'one vantage' | 'no queries'
}

/**
 * Unless `server.check_name_servers` is off, has all vantages query the name servers of the zones. Reports `name_server_unreachable` for each
 * address that most cannot reach, and `name_servers_unreachable` for zones that have no other. `reachability.ts` counts the votes.
 * If no other vantage is heard, or only one speaks against each address, the queries of resolvers decide: see `arrivals.ts`.
 */
export function startNameServers(server: Server, dashboards: Dashboards, traffic: TrafficMeter): LostServers {
  const { fleet, host, lifecycle, self } = server
  const reachability = new Reachability()
  const arrivals = new Arrivals(server)
  let sets: readonly NameServerSet[] = []
  let queried: readonly Queried[] = []
  const lost = new LostServers(server, dashboards, () => ({
    hosts: sets.flatMap(({ hosts }) => hosts),
    results: gatherResults(),
  }))

  function gatherResults(): readonly AddressResults[] {
    const listeners = [
      { vantage: self.vantage, ...dnsAddresses(server) },
      ...dashboards.all().map(({ server: { vantage }, body }) => ({ vantage, ...body })),
    ]
    return queried.map(({ target: { id, address } }) => ({
      address,
      results: lacksContact(fleet.contact) ? new Map() : fleet.auxiliary.resultsOf(id, self.vantage),
      homes: listeners.flatMap(({ vantage, addresses }) => (addresses.includes(address) ? vantage : [])),
    }))
  }

  /** The fleet's own queries ask for an apex. They end with the server that sent them, which says nothing about this one. */
  function countArrivals(): void {
    if (queried.length === 0) return
    const own = dnsAddresses(server).addresses
    const probed = new Set(queried.map(({ zone }) => zone.toLowerCase()))
    for (const { resolver, qname, service } of traffic.samples.current) {
      const source = formatAddress(resolver)
      if (
        !isLoopbackAddress(source) &&
        !own.includes(source) &&
        (service !== undefined || !probed.has(formatName(qname).toLowerCase()))
      )
        arrivals.add()
    }
  }

  /** The addresses of this server for which only its own answer speaks. */
  function listUnproven(all: readonly AddressResults[]): readonly string[] {
    return isAlone(all) && arrivals.haveStopped ? dnsAddresses(server).addresses : []
  }

  function isAlone(all: readonly AddressResults[]): boolean {
    return all.every(({ results }) => results.keys().every((vantage) => vantage === self.vantage))
  }

  /** One bad path between two servers gives the same results as two closed firewalls. */
  function mayBePath(set: NameServerSet): boolean {
    return addressesOf(set).every(
      (address) => reachability.of(address) !== false || reachability.hasOneWitness(address),
    )
  }

  /** The queries to a lone server that the NS records do not name, such as a hidden primary, say nothing about the name servers. */
  function isStillAsked(set: NameServerSet, all: readonly AddressResults[]): boolean {
    const own = dnsAddresses(server).addresses
    return arrivals.areComing && (!isAlone(all) || addressesOf(set).some((address) => own.includes(address)))
  }

  /** A vantage that has never reached an address may just lack the path: it may be behind NAT, or have port 53 blocked. */
  function keepWitnesses(addressResults: AddressResults): AddressResults {
    return {
      ...addressResults,
      results: new Map(
        addressResults.results.entries().filter(([vantage]) => lost.wasReached(addressResults.address, vantage)),
      ),
    }
  }

  function report(): void {
    const results = gatherResults()
    lost.update(results)
    const { impliedChecks } = server.served.current.compiled.configuration.server
    reachability.update(impliedChecks.nameServers ? results.map(keepWitnesses) : results, fleet.clock.now())
    if (queried.length > 0 && !lacksContact(fleet.contact)) arrivals.step(INTERVAL_MS)
    const unproven = listUnproven(results)
    const isLost = ({ addresses }: NameServerSet['hosts'][number]): boolean => {
      const states = addresses.map((address) => reachability.of(address))
      return states.includes(false) && !states.includes(true)
    }
    const isUnproven = ({ addresses }: NameServerSet['hosts'][number]): boolean =>
      addresses.some((address) => unproven.includes(address)) &&
      addresses.every((address) => unproven.includes(address) || reachability.of(address) !== true)
    const lostSets = sets.flatMap((set): readonly LostSet[] => {
      const { hosts } = set
      if (!hosts.some(isLost) || !hosts.every((host) => isLost(host) || isUnproven(host))) return []
      if (!hosts.every(isLost)) return [{ ...set, evidence: 'no queries' }]
      if (!mayBePath(set)) return [{ ...set, evidence: 'most vantages' }]
      return isStillAsked(set, results) ? [] : [{ ...set, evidence: 'one vantage' }]
    })
    const lostAddresses = queried.filter(({ target }) => reachability.of(target.address) === false)
    fleet.problems.set(
      'name_server_unreachable',
      lostAddresses.map((lost) => addressProblem(lost, reachability.hasOneWitness(lost.target.address))),
    )
    fleet.problems.set('name_servers_unreachable', lostSets.map(zoneProblem))
  }

  // Before it runs, this server would wait for its own answers.
  lifecycle.onRunning(() => {
    followNameServers(server, (changed) => {
      sets = changed
      queried = listQueried(sets, queried)
      fleet.auxiliary.set(queried.map(({ target }) => target))
    })
    traffic.samples.follow(countArrivals)
    host.clock.every(INTERVAL_MS, report)
  })
  return lost
}

/** An address keeps its zone, because secondaries may not have a new one yet. */
function listQueried(sets: readonly NameServerSet[], before: readonly Queried[]): readonly Queried[] {
  const byAddress = new Map<string, Queried>()
  const used = new Set(before.map(({ zone }) => zone))
  const all = sets.flatMap(({ zones, hosts }) =>
    hosts.map((host) => ({ zone: zones.find((zone) => used.has(zone)) ?? zones[0]!, ...host })),
  )
  for (const { zone, name, addresses } of all) {
    for (const address of addresses) {
      if (byAddress.has(address) || byAddress.size >= ADDRESSES_MAX) continue
      const target = makeProbeTarget(address, isIpv6(address) ? 'ipv6' : 'ipv4', { ...CHECK, qname: zone })
      byAddress.set(address, { name, zone, target })
    }
  }
  return [...byAddress.values()]
}

function addressesOf({ hosts }: NameServerSet): readonly string[] {
  return hosts.flatMap(({ addresses }) => addresses)
}

function addressProblem({ name, zone, target: { address } }: Queried, hasOneWitness: boolean): FoundProblem {
  const who = hasOneWitness ? 'one vantage gets' : 'most vantages get'
  const message = `name server ${bare(name)} is unreachable at ${address}: ${who} no valid answer for ${bare(zone)}`
  return { level: 'warn', subject: address, about: { machine: address }, labels: { address: [address] }, message }
}

function zoneProblem(set: LostSet): FoundProblem {
  const { zones, hosts, evidence } = set
  const names = hosts.map(({ name }) => bare(name))
  const ofZones = formatList(zones.map(bare), 3)
  const ofHosts = formatList(names, 5)
  const message = {
    'most vantages': `all name servers of ${ofZones} are unreachable: most vantages get no valid answer from ${ofHosts}`,
    'one vantage': `no name server of ${ofZones} is known to be reachable: this server sees no queries arrive at ${ofHosts}, and one vantage for each gets no valid answer. The fault may be in the path from that vantage`,
    'no queries': `no name server of ${ofZones} is known to be reachable: this server gets no more queries, and no answer from the others. It hears no other vantage, so the fault may be its own`,
  }[evidence]
  return { level: 'error', subject: zones[0]!, about: { zones }, labels: { address: addressesOf(set) }, message }
}

function bare(name: string): string {
  return name.slice(0, -1)
}

const INTERVAL_MS = 5000
const ADDRESSES_MAX = 100
const CHECK: Omit<DnsCheck, 'qname'> = {
  name: 'server.check_name_servers',
  isAuxiliary: true,
  type: 'dns',
  transport: 'udp',
  port: 53,
  qtype: 'SOA',
  recursionDesired: false,
  expectRcodes: ['NOERROR'],
  intervalMs: INTERVAL_MS,
  timeoutMs: 2000,
  rise: 1,
  fall: 1,
  jitter: CHECK_DEFAULTS.jitter,
}
