import { CITY_KM, NEAREST_CITY } from '@windrose/config'
import { greatCircleKm } from '@windrose/geo'
import { isPrivateAddress, readAddress } from '@windrose/ip'
import { FLEET_FILE } from '../config/pulled-header.ts'
import type { Design, DesignedServer, DesignedSite } from './design.ts'
import { printPoint } from './place-site.ts'
import { withPort } from './read-answers.ts'

export const STORE_PORT = 6380
export const API_PORT = 8053
export const METRICS_PORT = 9153
export const RECEIVER_FILE = 'notify.url'
export const FLEET_FOLDER = 'gslb'
/** Where a machine has the folder `windrose` of its folder. */
export const INSTALLED = '/etc/windrose'

/** Documentation addresses, for a zone whose servers are not known yet. */
const EXAMPLE_SERVERS = [
  { name: 'ns1', addresses: [{ address: '192.0.2.53', family: 4 }] },
  { name: 'ns2', addresses: [{ address: '198.51.100.53', family: 4 }] },
] as const

/** windrose.yaml for a first try on this machine. */
export function printSingleFile(design: Design): string {
  const header = '# Made by "windrose init". After a change: windrose check, then windrose reload.'
  return [header, ALONE, printSteering(design)].join('\n\n')
}

/** The fleet settings: the file for git, or the copy that a server starts with. */
export function printFleetFile(design: Design, isCopy: boolean): string {
  const vantages = new Set([...design.servers.map(({ vantage }) => vantage), ...design.agents])
  const header = isCopy
    ? `# Made by "windrose init". A copy of ${FLEET_FOLDER}/${FLEET_FILE} for the first start: edit and apply that file, not this one.
# "windrose config pull FOLDER" brings this copy up to date.`
    : `# Made by "windrose init". The settings of all servers, without any secret: keep this folder in git.
# After a change: windrose check ${FLEET_FILE}, then windrose apply ${FLEET_FILE}.`
  const health = `health:
  # Each place with a server or an agent has one vote on what is healthy.
  vantages: { ${[...vantages].map((name) => `${scalar(name)}: {}`).join(', ')} }`
  // Without a store, a server would miss the votes of the others.
  return [header, ...(design.stores.length > 0 ? [health] : []), printSteering(design)].join('\n\n')
}

function printSteering({ zone, sites, check }: Design): string {
  const keys = Object.entries(check ?? {}).map(([key, value]) => `${key}: ${scalar(value)}`)
  // A private address may be reachable only from its own site.
  const isPrivate = sites.some(({ addresses }) => addresses.some((one) => isPrivateAddress(readAddress(one)!)))
  const sharesCity = sites.some(({ at }, i) =>
    sites.slice(0, i).some((other) => greatCircleKm(at, other.at) <= CITY_KM),
  )
  const policy = sharesCity ? `${NEAREST_CITY}   # The sites of one city share their clients.` : 'nearest'
  return [
    `sites:\n${sites.map(printSite).join('\n')}`,
    `# For all checks, also those of teams.
check_defaults:
  # A check that sets one of these keys still inherits the others.
  inherit: per_key
  # An endpoint is down when it has failed for 2 s. A failed or slow probe is followed up at once, from all places.
  interval: 5s
  fast_interval: 1s
  down_after: 2s
  keep_connection: 10m
  # Clients also leave a pool that stays up, but fails a steady share of its probes.
  when_unreliable: avoid${isPrivate ? '' : '\n  vantages: all'}`,
    ...(check === undefined ? [] : [`checks:\n  web: { ${keys.join(', ')} }`]),
    `services:
  web:
    policy: ${policy}${check === undefined ? '' : '\n    checks: [web]'}
    # Browsers and Java keep an address for longer than its TTL. Deploys wait for them.
    linger: 70s
    pools:
${sites.map(({ name, addresses }) => `      ${scalar(name)}: ${list(addresses)}`).join('\n')}`,
    `zones:
  ${zone}:
    records: ${zone}.zone
    steer: { www: web }\n`,
  ].join('\n\n')
}

const ALONE = `# For a first try on this machine. In production: the server's own addresses with port 53, and /var/lib/windrose.
listen: [127.0.0.1:5300]
state_dir: state`

const CHECK_DS = `
server:
  # Asks the parent zone for its NS and DS records. A lost delegation or a broken chain of trust is a page.
  check_ds: 5m
`

const CHECK_NAME_SERVERS = `  # All servers and agents query the zone's name servers. One that is unreachable is a ticket, and all are a page.
  check_name_servers: on
`

/** A server's own file, with its machine settings. */
export function printOwnFile({ servers, stores, receiver, isTrial }: Design, server: DesignedServer): string {
  const tls = isTrial ? '' : `\n  cert_file: ${server.name}.crt\n  key_file: ${server.name}.key`
  const notify =
    receiver === undefined
      ? ''
      : `\nnotify:\n  - { url_file: ${RECEIVER_FILE}, format: ${receiver.format}, problems: ticket, page_after: 15s }\n`
  // NS records have no port, so the check would not find servers on another one.
  const isOnPort53 = servers.every(({ addresses }) => addresses.every(({ port }) => port === 53))
  const checks = isOnPort53 ? CHECK_DS + CHECK_NAME_SERVERS : CHECK_DS
  const own = ownValues(server, isTrial)
  const sharing = `  keys: fleet.yaml
  signing_key: fleet.key
  stores:
${stores.map((store) => `    - ${printStore(storeUrl(store === server ? fromInside(store) : store), server.name)}\n`).join('')}`
  return `# Made by "windrose init". The settings of this machine. After a change: windrose check, then windrose reload.
# For sites, checks, services and zones, edit and apply ${FLEET_FOLDER}/${FLEET_FILE}. This is a copy of it for the first start:
include: ${FLEET_FILE}

listen: ${own.listen}
state_dir: ${isTrial ? 'state' : '/var/lib/windrose'}
# "windrose apply FILE" changes ${stores.length > 0 ? 'all servers at once' : 'this server'}. Turn it off if other tools deploy these files.
revisions: on
${isTrial ? '' : checks}
control:
  listen: ${own['control.listen']}${tls}
  tokens: tokens.yaml
  # /metrics, /livez and /readyz, without a token.
  metrics: ${own['control.metrics']}
${notify}
health:
  name: ${own['health.name']}
  vantage: ${own['health.vantage']}
${stores.length > 0 ? sharing : ''}`
}

/** The values of a server's own file that name the server, as YAML, by their keys. */
export function ownValues(designed: DesignedServer, isTrial: boolean) {
  const server = fromInside(designed)
  const api = apiOf(server)
  return {
    listen: list(server.addresses.map(({ address, port }) => withPort(address, port))),
    'control.listen': list(isTrial ? [api] : [`127.0.0.1:${API_PORT}`, api]),
    'control.metrics': scalar(withPort(addressOf(server), METRICS_PORT)),
    'health.name': scalar(server.name),
    'health.vantage': scalar(server.vantage),
  }
}

/** An entry of `health.stores` of the server with this name. */
export function printStore(url: string, name: string): string {
  return `{ url: "${url}", username: ${userOf(name)}, password_file: redis.password, ca_file: ca.crt }`
}

function printSite({ name, title, at, country }: DesignedSite): string {
  const titled = title === undefined ? '' : `title: ${scalar(title)}, `
  return `  ${scalar(name)}: { ${titled}at: ${printPoint(at)}, country: ${scalar(country)} }`
}

export function printZoneFile(design: Design): string {
  const servers = nameServers(design)
  const note = design.servers.length > 0 ? '' : '; Examples: put in the addresses of your name servers.\n'
  return `; The static records of ${design.zone}. The steered names are in ${design.servers.length > 0 ? FLEET_FILE : 'windrose.yaml'}.
$TTL 1h
@ IN SOA ${servers[0]!.name} hostmaster ( 1 1h 15m 1w 30s )
${servers.map(({ name }) => `@ IN NS ${name}`).join('\n')}
${note}${addressRecords(design, (name) => name).join('\n')}\n`
}

type Zone = Pick<Design, 'zone' | 'servers'>

/** The NS and glue records for the parent zone. The TTL is short, because resolvers keep a mistake that long. */
export function parentRecords(design: Zone): string[] {
  const { zone } = design
  return [
    ...nameServers(design).map(({ name }) => `${zone}. 300 IN NS ${name}.${zone}.`),
    ...addressRecords(design, (name) => `${name}.${zone}. 300`),
  ]
}

function addressRecords(design: Zone, owner: (name: string) => string): string[] {
  return nameServers(design).flatMap(({ name, addresses }) =>
    addresses.map(({ address, family }) => `${owner(name)} IN ${family === 4 ? 'A' : 'AAAA'} ${address}`),
  )
}

function nameServers({ servers }: Zone): readonly (DesignedServer | (typeof EXAMPLE_SERVERS)[number])[] {
  return servers.length > 0 ? servers : EXAMPLE_SERVERS
}

/** A server as it sees itself. Behind NAT it listens on its private addresses, and may not reach its public ones. */
export function fromInside(server: DesignedServer): DesignedServer {
  return { ...server, addresses: server.addresses.map((one) => ({ ...one, address: one.private ?? one.address })) }
}

/** The address at which other machines reach a server's store and control API. */
export function addressOf(server: DesignedServer): string {
  return server.addresses[0]!.address
}

export function apiOf(server: DesignedServer): string {
  return withPort(addressOf(server), API_PORT)
}

export function storeUrl(server: DesignedServer): string {
  return `rediss://${withPort(addressOf(server), STORE_PORT)}`
}

/** The Redis user of a machine. */
export function userOf(machine: string): string {
  return `windrose-${machine}`
}

export function list(values: readonly string[]): string {
  return `[${values.map(scalar).join(', ')}]`
}

/** Quotes what YAML would not read as this text: `::1`, `null`, and Norway's `NO` for readers of YAML 1.1. */
export function scalar(value: string | number): string {
  if (typeof value === 'number') return String(value)
  const isPlain = /^(?:[a-z/][\w ./-]*\w|\/|\d+(?:\.\d+){3}(?::\d+)?)$/i.test(value)
  return isPlain && !/^(?:null|true|false|yes|no|on|off)$/i.test(value) ? value : JSON.stringify(value)
}
