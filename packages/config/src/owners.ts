import { hash } from 'node:crypto'
import type { Settings } from './schema/settings.ts'
import type { DocumentPath } from './yaml/document-path.ts'

/** Fleet settings are the same on all servers, and travel in revisions. Machine settings come only from a server's own file. */
type Owner = 'fleet' | 'machine'

type Owners<Section> = { readonly [Key in keyof Section]-?: Owner }

type Split = 'server' | 'health'

/** The owner of every key. The order of the fleet settings is part of the hash of a revision: add new ones at the end. */
const OWNERS: Owners<Omit<Settings, Split>> & { readonly [Key in Split]: Owners<Settings[Key]> } = {
  include: 'fleet',
  sites: 'fleet',
  checks: 'fleet',
  services: 'fleet',
  zones: 'fleet',
  geo: 'fleet',
  server: {
    edns_payload: 'fleet',
    ecs: 'fleet',
    udp_threads: 'machine',
    xdp: 'machine',
    tcp: 'machine',
    proxy_protocol: 'machine',
    stop_delay: 'machine',
    chaos: 'machine',
    nsid: 'machine',
    rate_limit: 'machine',
    cookie_secrets: 'machine',
    query_log: 'machine',
    resolvers: 'machine',
    check_delegation: 'machine',
    check_ds: 'machine',
    check_name_servers: 'machine',
  },
  health: {
    // A revision that changed it would cut the server off from the next one.
    namespace: 'machine',
    ramp: 'fleet',
    vantages: 'fleet',
    views: 'fleet',
    stores: 'machine',
    vantage: 'machine',
    name: 'machine',
    control: 'machine',
    keys: 'machine',
    signing_key: 'machine',
    local_dir: 'machine',
  },
  listen: 'machine',
  sources: 'machine',
  control: 'machine',
  notify: 'machine',
  state_dir: 'machine',
  log: 'machine',
  revisions: 'machine',
  guarantees: 'fleet',
  teams: 'fleet',
  check_defaults: 'fleet',
}

type Mapping = Readonly<Record<string, unknown>>

/** The owner of the value at a path. `both` for a section with keys of each, undefined for an unknown key. */
export function settingOwner(path: DocumentPath): Owner | 'both' | undefined {
  let found: unknown = OWNERS
  for (const key of path) {
    if (typeof found !== 'object') break
    found = Object.hasOwn(found as Mapping, key) ? (found as Mapping)[key] : undefined
  }
  return typeof found === 'object' ? 'both' : (found as Owner | undefined)
}

const PATHS: readonly (readonly string[])[] = Object.entries(OWNERS).flatMap(([key, owner]) =>
  typeof owner === 'string' ? [[key]] : Object.keys(owner).map((inner) => [key, inner]),
)

function valueIn(root: unknown, path: readonly string[]): unknown {
  return path.reduce((value, key) => (value as Mapping | null | undefined)?.[key], root)
}

/** The machine settings that the plain value of a file has. */
export function machinePathsIn(value: unknown): readonly DocumentPath[] {
  return pathsIn(value, 'machine')
}

/** The fleet settings that the plain value of a file has, apart from `include`. */
export function fleetPathsIn(value: unknown): readonly DocumentPath[] {
  return pathsIn(value, 'fleet').filter(([key]) => key !== 'include')
}

function pathsIn(value: unknown, owner: Owner): readonly DocumentPath[] {
  return PATHS.filter((path) => settingOwner(path) === owner && (valueIn(value, path) ?? null) !== null)
}

/** A SHA-256 of each machine setting, by keys such as `health.stores`. They can be compared without showing a secret. */
export function machineDigests(settings: Settings): Readonly<Record<string, string>> {
  const sorted = (_: string, value: unknown): unknown =>
    typeof value !== 'object' || value === null || Array.isArray(value)
      ? value
      : Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
  const digest = (value: unknown): string => hash('sha256', JSON.stringify(value ?? null, sorted), 'hex')
  const paths = PATHS.filter((path) => settingOwner(path) === 'machine')
  return Object.fromEntries(paths.map((path) => [path.join('.'), digest(valueIn(settings, path))]))
}

/**
 * What the hash of a revision covers, so that servers with equal answers have the same one: the fleet settings and the namespace,
 * but not how they are split into files.
 */
export function formatFleetSettings(settings: Settings): string {
  if (FORMATTED.has(settings)) return FORMATTED.get(settings)!
  const hashed = PATHS.filter(
    (path) => path[1] === 'namespace' || (settingOwner(path) === 'fleet' && path[0] !== 'include'),
  )
  FORMATTED.set(
    settings,
    JSON.stringify(Object.fromEntries(hashed.map((path) => [path.at(-1), valueIn(settings, path)]))),
  )
  return FORMATTED.get(settings)!
}

/** A compilation makes several hashes of them. */
const FORMATTED = new WeakMap<Settings, string>()

/** The fleet settings of `fleet` with the machine settings of `machine`. Both are settings, or plain values of files. */
export function joinSettings<Value>(fleet: Value, machine: Value): Value {
  const join = (section: readonly string[], owners: object): Mapping =>
    Object.fromEntries(
      Object.entries(owners).map(([key, owner]) => {
        const path = [...section, key]
        return [key, typeof owner === 'string' ? valueIn(owner === 'fleet' ? fleet : machine, path) : join(path, owner)]
      }),
    )
  return join([], OWNERS) as Value
}
