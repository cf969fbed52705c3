import { createPrivateKey, createPublicKey, hash, type KeyObject } from 'node:crypto'
import { resolve } from 'node:path'
import type { Grant } from '@windrose/config'
import { formatFleetKeys, hashToken, writerKey } from '@windrose/system'
import { STATE_DIR } from '../host/machine.ts'
import { simulatedStoreUrl } from '../host/store.ts'
import { addressAt, CONTROL_SERVER, type FleetLayout, type NetworkMember, nameServerAddress } from '../layout.ts'

/** Clients are placed by `geo.networks`, so the smallest database will do. The simulator runs in the root of the workspace. */
const DATABASE = resolve('geo-data/test.mmdb')

/** The zone of every simulated fleet. */
export const ZONE = 'gslb.test'

/** The settings that all servers share, as in windrose.yaml. Each subject adds its own. */
export interface Settings {
  readonly sites: Record<string, object>
  readonly checks: Record<string, object>
  readonly services: Record<string, object>
  /** The keys of ZONE beside `records`. */
  readonly zone: { readonly steer: Record<string, string>; readonly updates?: object[]; [key: string]: unknown }
  /** Further lines of the zone file. */
  readonly records: string[]
  /** Further top-level keys. */
  readonly more: Record<string, unknown>
  /** `health.ramp`. Only the judges of sources allow for it. */
  rampMs?: number
  /** `server.check_name_servers`. Set it with `checkNameServers`. */
  checksNameServers?: boolean
  /** `health.vantages`. */
  vantages?: Readonly<Record<string, object>>
  /** Further files beside windrose.yaml, by name. */
  readonly files: Record<string, string>
  /** The grants of tokens.yaml, by name. `tokenOf` gives the secret. */
  readonly tokens: Record<string, { readonly role: Grant['role']; [limit: string]: unknown }>
}

/** Returns the settings that each history begins with. */
export function baseSettings({ sites }: FleetLayout): Settings {
  return {
    sites: Object.fromEntries(sites.map((site, i) => [site, { at: [0, ((30 * i) % 330) - 150] }])),
    checks: { tcp: { type: 'tcp', port: 80, interval: '2s', timeout: '500ms', rise: 4, fall: 2 } },
    services: {},
    zone: { steer: {} },
    records: [],
    more: {},
    files: {},
    tokens: { operator: { role: 'administer' } },
  }
}

/** Returns the secret of the token with this name. */
export function tokenOf(name: string): string {
  return `the-secret-token-of-${name}`
}

/** The files in the folder of a server or an agent, by name. */
export function filesOf(
  member: NetworkMember,
  layout: FleetLayout,
  settings: Settings,
): Readonly<Record<string, string>> {
  const writers = [...layout.servers, ...layout.agents].map((member): [string, KeyObject[]] => [
    writerKey({ kind: member.role as 'server' | 'agent', vantage: member.site, name: member.name }),
    [createPublicKey(privateKeyOf(member))],
  ])
  const keys = {
    'fleet.key': privateKeyOf(member).export({ format: 'pem', type: 'pkcs8' }).toString(),
    'fleet.yaml': formatFleetKeys(new Map(writers)),
  }
  if (member.role === 'agent') return keys
  const tokens = Object.entries(settings.tokens).map(([name, grant]) => [
    name,
    { ...grant, sha256: hashToken(tokenOf(name)) },
  ])
  return {
    ...keys,
    ...settings.files,
    'windrose.yaml': JSON.stringify(configurationOf(member, layout, settings), undefined, 1),
    'tokens.yaml': JSON.stringify(Object.fromEntries(tokens)),
    'records.zone': zoneFileOf(layout, settings),
  }
}

/** The files of a revision with these settings. */
export function revisionOf(layout: FleetLayout, settings: Settings): Readonly<Record<string, string>> {
  const keys = Object.entries(sharedKeysOf(layout, settings)).filter(([key]) => key !== 'sources')
  return { 'windrose.yaml': JSON.stringify(Object.fromEntries(keys)), 'records.zone': zoneFileOf(layout, settings) }
}

function zoneFileOf(layout: FleetLayout, { records, checksNameServers }: Settings): string {
  const hosts = checksNameServers
    ? layout.servers.flatMap((server) => [
        `@ NS ${server.name}`,
        `${server.name} A ${nameServerAddress(layout, server)}`,
      ])
    : ['@ NS ns1', 'ns1 A 192.0.2.53']
  return ['$TTL 300', '@ SOA ns1 hostmaster 1 3600 900 604800 30', ...hosts, ...records, ''].join('\n')
}

function configurationOf(member: NetworkMember, layout: FleetLayout, settings: Settings): object {
  const { name, site } = member
  return {
    listen: [`${settings.checksNameServers ? nameServerAddress(layout, member) : '192.0.2.53'}:53`],
    // The world has no parent zone, and servers that share an address cannot be queried.
    server: { check_delegation: 'off', ...(!settings.checksNameServers && { check_name_servers: 'off' }) },
    state_dir: STATE_DIR,
    control: { tokens: 'tokens.yaml' },
    health: {
      name,
      vantage: site,
      vantages: settings.vantages,
      stores: layout.stores.map(simulatedStoreUrl),
      control: [CONTROL_SERVER],
      ...(settings.rampMs !== undefined && { ramp: `${settings.rampMs / 1000}s` }),
      ...(layout.isSigned && { keys: 'fleet.yaml', signing_key: 'fleet.key' }),
    },
    ...(layout.isSigned && { revisions: 'on' }),
    // The common judges know only pages. A subject that judges tickets sets its own receiver.
    notify: [{ url: 'http://pager.invalid/', problems: 'off' }],
    ...sharedKeysOf(layout, settings),
  }
}

function sharedKeysOf(layout: FleetLayout, { sites, checks, services, zone, more }: Settings): object {
  const networks = layout.sites.map((site) => ({ prefix: `${addressAt(layout, site, 0, 0)}/16`, sites: [site] }))
  return {
    geo: { databases: [DATABASE], networks },
    sites,
    checks: Object.fromEntries(Object.entries(checks).map(([name, check]) => [name, withLayoutKeys(layout, check)])),
    // The capacity of a site would move the clients of all subjects.
    services: Object.fromEntries(
      Object.entries(services).map(([serviceName, keys]) => [serviceName, { capacity: 'off', ...sayUnchecked(keys) }]),
    ),
    zones: { [ZONE]: { records: 'records.zone', ...zone } },
    ...more,
  }
}

/** A history may leave a check unused, and then a service with addresses of its own must say that it needs none. */
function sayUnchecked(service: object): object {
  const { checks = [], pools = {} } = service as { checks?: unknown; pools?: Record<string, object> }
  return Object.values(pools).every((pool) => 'service' in pool) ? service : { ...service, checks }
}

/** The keys that give a check the defaults of windrose, whatever the layout says. */
export const DEFAULT_KEYS: object = Object.fromEntries(
  ['down_after', 'fast_interval', 'when_unreliable', 'keep_connection'].map((key) => [key]),
)

/** The judges know the times of a check with an interval of its own, so it has only the extra probes that it or the layout asks for. */
function withLayoutKeys({ hasDownAfter, keepsConnections }: FleetLayout, check: object): object {
  if (!('interval' in check)) return check
  const isHttp = 'type' in check && check.type === 'http'
  return {
    down_after: hasDownAfter ? '2s' : 'off',
    fast_interval: 'off',
    when_unreliable: 'note',
    ...(isHttp && { keep_connection: keepsConnections ? '1m' : 'off' }),
    ...check,
  }
}

/** The same key in each history. */
function privateKeyOf({ name }: NetworkMember): KeyObject {
  const key = Buffer.concat([PRIVATE_DER, hash('sha256', name, 'buffer')])
  return createPrivateKey({ key, format: 'der', type: 'pkcs8' })
}

/** The start of a private key for Ed25519, up to the key itself (RFC 8410). */
const PRIVATE_DER = Buffer.from('302e020100300506032b657004220420', 'hex')

/** The keys against sites that half work, for a check with an interval of its own. */
export const GRAY_KEYS: object = { when_unreliable: 'avoid', vantages: 'all' }
