/** The machines of examples/company: what its files say, and what only the lab knows. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ROOT } from '../source-files.ts'

export const EXAMPLE: string = join(ROOT, 'examples/company')
export const ZONE = 'gslb.example.com'

/** A data centre, with its name server and the addresses of that. */
export interface Site {
  readonly name: string
  readonly networks: readonly string[]
  readonly server: string
  readonly ipv4: string
  readonly ipv6: string
}

export const SITES: readonly Site[] = [
  {
    name: 'fra',
    networks: ['192.0.2.0/24', '2001:db8:1::/48'],
    server: 'ns1',
    ipv4: '192.0.2.53',
    ipv6: '2001:db8:1::53',
  },
  {
    name: 'iad',
    networks: ['198.51.100.0/24', '2001:db8:2::/48'],
    server: 'ns2',
    ipv4: '198.51.100.53',
    ipv6: '2001:db8:2::53',
  },
  {
    name: 'sin',
    networks: ['203.0.113.128/25', '2001:db8:3::/48'],
    server: 'ns3',
    ipv4: '203.0.113.153',
    ipv6: '2001:db8:3::53',
  },
]

/** The machines that register themselves, by pool. */
const LEASED: Readonly<Record<string, readonly string[]>> = {
  'render/fra': ['192.0.2.230', '192.0.2.231', '192.0.2.232'],
  'render/iad': ['198.51.100.230', '198.51.100.231'],
  'render/sin': ['203.0.113.230'],
  'thumbnails/fra': ['192.0.2.240', '192.0.2.241'],
  'thumbnails/iad': ['198.51.100.240'],
}

/** Nothing runs at this address of the service `partners`. */
export const NEVER_INSTALLED = '203.0.113.250'

export type RecordType = 'A' | 'AAAA'

/** The keys of a check that decide what an origin must answer. */
export interface Check {
  readonly name: string
  readonly type: string
  readonly port?: number
  readonly expect_text?: string
}

/** No two endpoints have the same address. */
export interface Endpoint {
  /** `web/fra/192.0.2.60` */
  readonly id: string
  /** `web/fra` */
  readonly pool: string
  readonly service: string
  readonly site: string
  readonly address: string
  readonly type: RecordType
  readonly isLeased: boolean
  readonly checks: readonly Check[]
}

export interface Inventory {
  /** The steered label of each service. */
  readonly labels: ReadonlyMap<string, string>
  readonly endpoints: readonly Endpoint[]
}

type WrittenEndpoints = (string | { address: string })[]

interface WrittenService {
  readonly checks: readonly (string | { check: string })[]
  readonly pools: Readonly<Record<string, WrittenEndpoints | { endpoints?: WrittenEndpoints }>>
}

/** Reads a file of the example as plain YAML, so that what tests expect does not come from the program that they test. */
function readExample(file: string) {
  return parse(readFileSync(join(EXAMPLE, file), 'utf8'))
}

export const TEAMS: readonly string[] = Object.keys(readExample('gslb.yaml').teams)

export function servicesOf(team: string): readonly string[] {
  return Object.keys(readExample(`teams/${team}.yaml`).services)
}

/** The company before it had teams: one file with all services. */
export function joinTeams() {
  const { teams: _grants, ...platform } = readExample('gslb.yaml')
  const teams = TEAMS.map((team) => readExample(`teams/${team}.yaml`))
  const merge = (parts: readonly object[]) => Object.assign({}, ...parts)
  return {
    ...platform,
    checks: merge([platform, ...teams].map(({ checks }) => checks)),
    services: merge(teams.map(({ services }) => services)),
    guarantees: teams.flatMap(({ guarantees = [] }) => guarantees),
    zones: { [ZONE]: { ...platform.zones[ZONE], steer: merge(teams.map(({ zones }) => zones[ZONE].steer)) } },
  }
}

export function readInventory(): Inventory {
  const { checks, services, zones } = joinTeams()
  return {
    labels: new Map(Object.entries<string>(zones[ZONE].steer).map(([label, service]) => [service, label])),
    endpoints: Object.entries<WrittenService>(services).flatMap(([name, service]) =>
      endpointsOf(name, service, checks),
    ),
  }
}

function endpointsOf(service: string, written: WrittenService, known: Readonly<Record<string, Check>>): Endpoint[] {
  const names = written.checks.map((check) => (typeof check === 'string' ? check : check.check))
  const checks = names.map((name) => ({ ...known[name]!, name }))
  return Object.entries(written.pools).flatMap(([site, content]) => {
    const pool = `${service}/${site}`
    const leased = LEASED[pool] ?? []
    const listed = Array.isArray(content) ? content : (content.endpoints ?? [])
    return [...listed, ...leased].map((entry): Endpoint => {
      const address = typeof entry === 'string' ? entry : entry.address
      const type = address.includes(':') ? 'AAAA' : 'A'
      return {
        id: `${pool}/${address}`,
        pool,
        service,
        site,
        address,
        type,
        isLeased: leased.includes(address),
        checks,
      }
    })
  })
}
