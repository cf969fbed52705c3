import { type FoundProblem, lacksContact } from '@windrose/fleet'
import { CHECK_DEFAULTS, type DnsCheck, makeProbeTarget, type ProbeTarget } from '@windrose/health'
import { printList } from '@windrose/text'
import type { Server } from '../../core/server.ts'
import { type Dashboards, dnsAddresses } from '../status/dashboard-url.ts'
import { followNameServers, type NameServerSet } from './follow-name-servers.ts'
import { type AddressResults, isIpv6, Reachability } from './reachability.ts'

/** One address of a name server. It is queried for one zone, however many it serves. */
interface Queried {
  readonly name: string
  readonly zone: string
  readonly target: ProbeTarget
}

/**
 * With `server.check_name_servers`, has all vantages query the name servers of the zones. Reports `name_server_unreachable` for each
 * address that most cannot reach, and `name_servers_unreachable` for zones that have no other. `reachability.ts` counts the votes.
 */
export function startNameServers(server: Server, dashboards: Dashboards): void {
  const { fleet, host, lifecycle, self } = server
  const reachability = new Reachability()
  let sets: readonly NameServerSet[] = []
  let queried: readonly Queried[] = []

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

  function report(): void {
    reachability.update(gatherResults(), fleet.clock.now())
    const isLost = ({ addresses }: NameServerSet['hosts'][number]): boolean => {
      const states = addresses.map((address) => reachability.of(address))
      return states.includes(false) && !states.includes(true)
    }
    const lostAddresses = queried.filter(({ target }) => reachability.of(target.address) === false)
    const lostSets = sets.filter(({ hosts }) => hosts.length > 0 && hosts.every(isLost))
    fleet.problems.set('name_server_unreachable', lostAddresses.map(addressProblem))
    fleet.problems.set('name_servers_unreachable', lostSets.map(zoneProblem))
  }

  // Before it runs, this server would wait for its own answers.
  lifecycle.onRunning(() => {
    followNameServers(server, (changed) => {
      sets = changed
      queried = listQueried(sets, queried)
      fleet.auxiliary.set(queried.map(({ target }) => target))
    })
    host.clock.every(INTERVAL_MS, report)
  })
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

function zoneProblem({ zones, hosts }: NameServerSet): FoundProblem {
  const names = hosts.map(({ name }) => bare(name))
  const message = `all name servers of ${printList(zones.map(bare), 3)} are unreachable: most vantages get no valid answer from ${printList(names, 5)}`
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
