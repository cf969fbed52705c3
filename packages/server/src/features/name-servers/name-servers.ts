import { printName } from '@windrose/dns'
import { type FoundProblem, lacksContact } from '@windrose/fleet'
import { CHECK_DEFAULTS, type DnsCheck, makeProbeTarget, type ProbeTarget } from '@windrose/health'
import { printAddress } from '@windrose/ip'
import { printList } from '@windrose/text'
import { isLoopback } from '../../control/access/guard.ts'
import type { Server } from '../../core/server.ts'
import { type Dashboards, dnsAddresses } from '../status/dashboard-url.ts'
import type { Traffic } from '../traffic/traffic-meter.ts'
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

/**
 * Unless `server.check_name_servers` is off, has all vantages query the name servers of the zones. Reports `name_server_unreachable` for each
 * address that most cannot reach, and `name_servers_unreachable` for zones that have no other. `reachability.ts` counts the votes.
 * If no other vantage is heard, only the queries of resolvers show that this server can be reached: see `arrivals.ts`.
 */
export function startNameServers(server: Server, dashboards: Dashboards, traffic: Traffic): LostServers {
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
      const source = printAddress(resolver)
      if (
        !isLoopback(source) &&
        !own.includes(source) &&
        (service !== undefined || !probed.has(printName(qname).toLowerCase()))
      )
        arrivals.add()
    }
  }

  /** The addresses of this server for which only its own answer speaks. */
  function listUnproven(all: readonly AddressResults[]): readonly string[] {
    const isAlone = all.every(({ results }) => [...results.keys()].every((vantage) => vantage === self.vantage))
    return isAlone && arrivals.haveStopped ? dnsAddresses(server).addresses : []
  }

  /** A vantage that has never reached an address may just lack the path: it may be behind NAT, or have port 53 blocked. */
  function keepWitnesses(one: AddressResults): AddressResults {
    return { ...one, results: new Map([...one.results].filter(([vantage]) => lost.wasReached(one.address, vantage))) }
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
    const lostSets = sets.filter(
      ({ hosts }) => hosts.some(isLost) && hosts.every((one) => isLost(one) || isUnproven(one)),
    )
    const paged = new Set(lostSets.flatMap(({ hosts }) => hosts.flatMap(({ addresses }) => addresses)))
    const lostAddresses = queried.filter(({ target }) => reachability.of(target.address) === false)
    fleet.problems.set(
      'name_server_unreachable',
      lostAddresses.map((one) => ({ ...addressProblem(one), isSymptom: paged.has(one.target.address) })),
    )
    fleet.problems.set(
      'name_servers_unreachable',
      lostSets.map((set) => zoneProblem(set, set.hosts.every(isLost))),
    )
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
    hosts.map((one) => ({ zone: zones.find((zone) => used.has(zone)) ?? zones[0]!, ...one })),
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

function addressProblem({ name, zone, target: { address } }: Queried): FoundProblem {
  const message = `name server ${bare(name)} is unreachable at ${address}: most vantages get no valid answer for ${bare(zone)}`
  return { level: 'warn', subject: address, about: { machine: address }, message }
}

function zoneProblem({ zones, hosts }: NameServerSet, isCertain: boolean): FoundProblem {
  const names = hosts.map(({ name }) => bare(name))
  const message = isCertain
    ? `all name servers of ${printList(zones.map(bare), 3)} are unreachable: most vantages get no valid answer from ${printList(names, 5)}`
    : `no name server of ${printList(zones.map(bare), 3)} is known to be reachable: this server gets no more queries, and no answer from the others. It hears no other vantage, so the fault may be its own`
  return { level: 'error', subject: zones[0]!, about: { zones }, message }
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
