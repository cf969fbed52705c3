import type { Host } from '@windrose/core'
import { equalNames, formatName, isWithin, type Name, nameInRdata, nameKey, type Rr, Rtype } from '@windrose/dns'
import { Resolvers, type ServerAddress } from '@windrose/dns-client'
import type { Cancel, Clock } from '@windrose/system'
import { recordsAt } from '@windrose/zone'
import { askNameServer, type NameServerState } from './ask-name-server.ts'
import { checkDs } from './check-ds.ts'
import { compareNameServers } from './compare-servers.ts'
import type { DelegatedZone, DelegationFinding } from './delegated-zone.ts'
import { addressesIn, findParent, resolveHost } from './find-parent.ts'
import { type Delegation, readDelegation } from './read-delegation.ts'

/** The options of `checkDelegation`. */
export interface DelegationOptions {
  readonly host: Pick<Host, 'dns' | 'clock'>
  /** Resolvers that find the parent and the name servers outside the zone. */
  readonly resolvers: readonly ServerAddress[]
  /** A name server of the parent, instead of the one that the resolvers find. */
  readonly parent?: ServerAddress | undefined
  /** The port of all name servers; only tests change it from 53. */
  readonly port?: number
  /** Chooses the name servers whose answers are judged. Default: all. */
  readonly sift?: (states: readonly NameServerState[]) => readonly NameServerState[]
}

/** The result of comparing a zone's delegation with the configuration. */
export interface DelegationReport {
  readonly findings: readonly DelegationFinding[]
  /** All that were asked, as `HOST ADDRESS`. */
  readonly servers: readonly string[]
  /** For how many seconds a resolver may remember the name servers. Absent if the zone is not delegated. */
  readonly ttl?: number
  /** Where the parent sends resolvers. Absent if the zone is not delegated. */
  readonly delegated?: readonly { readonly host: string; readonly address: string }[]
}

/**
 * Compares the delegation of a zone with the configuration: asks the parent, and every name server that it names, for NS, glue
 * and DS records, and checks their answers over UDP and TCP. Returns the servers that were asked. Rejects if no name server of
 * the parent answers. `answered` is what the parent has, if it was just asked.
 */
export async function checkDelegation(
  zone: DelegatedZone,
  options: DelegationOptions,
  answered?: Delegation,
): Promise<DelegationReport> {
  const { dns, clock } = options.host
  const { port = 53 } = options
  const { apex, zones, sample } = zone
  const resolvers = createResolvers(options)
  const delegation = answered ?? (await askParent(apex, options))
  const own = recordsAt(zones, apex, Rtype.NS)
  if (delegation.hosts.length === 0) {
    const hint = `add there: ${[...own.map(formatNs), ...glueLines(zone, own.map(hostOf))].join('; ')}`
    return { servers: [], findings: [{ level: 'error', message: `${formatName(apex)} is not delegated`, hint }] }
  }
  const found: { readonly host: Name; readonly addresses: readonly string[] | string }[] = await Promise.all(
    unite(own.map(hostOf), delegation.hosts).map(async (host) => {
      const known = [...new Set([...(delegation.glueOf?.(host) ?? []), ...servedAddressesOf(zone, host)])]
      if (known.length > 0 || isWithin(host, apex)) return { host, addresses: known }
      return { host, addresses: await resolveHost(host, resolvers).catch((error: Error) => error.message) }
    }),
  )
  const states: readonly NameServerState[] = await Promise.all(
    found.flatMap(({ host, addresses }) =>
      typeof addresses === 'string'
        ? []
        : addresses.map((address) => askNameServer(dns, apex, host, { address, port }, sample)),
    ),
  )
  return {
    servers: states.map(({ host, address }) => `${formatName(host)} ${address}`),
    ttl: Math.max(delegation.ttl, own[0]?.ttl ?? 0),
    delegated: states
      .filter((state) => isDelegated(delegation, apex, state))
      .map(({ host, address }) => ({ host: formatName(host), address })),
    findings: [
      ...compareNames(delegation, own, apex),
      ...found.flatMap(({ host, addresses }) => checkAddresses(zone, delegation, host, addresses)),
      ...checkDs(delegation.ds, zone, clock.wallMs() / 1000),
      ...compareNameServers(zone, options.sift?.(states) ?? states),
    ],
  }
}

/**
 * The records that the parent has for a zone. If it has several name servers, they are asked until one gives an answer that
 * `isEnough`. Rejects if none does.
 */
export async function askParent(
  apex: Name,
  options: DelegationOptions,
  isEnough: (answer: Delegation) => boolean = () => true,
): Promise<Delegation> {
  const { host, parent, port = 53 } = options
  if (parent !== undefined) return readDelegation(host.dns, apex, parent)
  const resolvers = createResolvers(options)
  // Resolvers shuffle the names. A parent whose servers differ must not give another result at each check.
  const names = (await findParent(apex, resolvers)).toSorted((a, b) => formatName(a).localeCompare(formatName(b)))
  if (names.length === 0) throw new Error('the parent zone has no name server')
  return askInTurn(host.clock, names, async (name) => {
    const addresses = await resolveHost(name, resolvers)
    if (addresses.length === 0) throw new Error(`${formatName(name)}, a name server of the parent zone, has no address`)
    const answer = await askInTurn(host.clock, addresses, (address) =>
      readDelegation(host.dns, apex, { address, port }),
    )
    if (names.length === 1 || isEnough(answer)) return answer
    throw new Error(`no other name server of the parent zone agrees with ${formatName(name)}`)
  })
}

/**
 * Resolves to the first answer of one or more servers. Each has only a head start, so that a silent one does not use up the time
 * for which a change waits. Rejects with the last failure if none answers.
 */
function askInTurn<Server>(
  clock: Clock,
  servers: readonly Server[],
  ask: (server: Server) => Promise<Delegation>,
): Promise<Delegation> {
  const waiting = [...servers]
  let failures = 0
  let cancel: Cancel | undefined
  return new Promise((resolve, reject) => {
    const askNext = (): void => {
      cancel?.()
      const server = waiting.shift()
      if (server === undefined) return
      if (waiting.length > 0) cancel = clock.after(HEAD_START_MS, askNext)
      ask(server).then(
        (delegation) => {
          waiting.length = 0
          cancel?.()
          resolve(delegation)
        },
        (error: unknown) => (++failures === servers.length ? reject(error) : askNext()),
      )
    }
    askNext()
  })
}

const HEAD_START_MS = 1000

/** Makes the resolvers that find the parent of a zone. */
export function createResolvers({ host, resolvers }: DelegationOptions): Resolvers {
  return new Resolvers(host.dns, resolvers, { timeoutMs: RESOLVER_MS })
}

/** A name or an address that only the zone has cannot be learnt while the other servers are down. */
function isDelegated({ hosts, glueOf }: Delegation, apex: Name, { host, address }: NameServerState): boolean {
  if (!hosts.some((delegated) => equalNames(delegated, host))) return false
  return glueOf === undefined || !isWithin(host, apex) || glueOf(host).includes(address)
}

/** Compares the NS records of the parent with those of the zone. */
function compareNames({ hosts }: Delegation, own: readonly Rr[], apex: Name): readonly DelegationFinding[] {
  const zone = formatName(apex)
  const missing = own.filter((record) => !hosts.some((host) => equalNames(host, hostOf(record))))
  const foreign = hosts.filter((host) => !own.some((record) => equalNames(host, hostOf(record))))
  return [
    ...missing.map((record): DelegationFinding => {
      const message = `the parent has no NS record for ${formatName(hostOf(record))}, a name server of ${zone}`
      return { level: 'warn', message, hint: `add there: ${formatNs(record)}` }
    }),
    ...foreign.map((host): DelegationFinding => {
      const message = `the parent has an NS record for ${formatName(host)}, which the zone file of ${zone} lacks`
      return { level: 'warn', message, hint: 'remove the NS record there, or add it to the zone file' }
    }),
  ]
}

/**
 * Checks that resolvers can find the addresses of a name server. Resolvers find a host within the zone only through the parent's glue (RFC
 * 9471); any other host needs address records of its own.
 */
function checkAddresses(
  zone: DelegatedZone,
  { hosts, glueOf }: Delegation,
  host: Name,
  addresses: readonly string[] | string,
): readonly DelegationFinding[] {
  const name = formatName(host)
  if (typeof addresses === 'string' || addresses.length === 0) {
    const reason = typeof addresses === 'string' ? `: ${addresses}` : ''
    return [
      {
        level: 'error',
        message: `the name server ${name} has no address${reason}`,
        hint: 'add A or AAAA records for it',
      },
    ]
  }
  if (glueOf === undefined || !isWithin(host, zone.apex) || !hosts.some((delegated) => equalNames(delegated, host)))
    return []
  const glue = glueOf(host)
  const own = servedAddressesOf(zone, host)
  if (glue.length === 0) {
    const message = `the parent has no address (glue) for ${name}: resolvers cannot find it`
    return [{ level: 'error', message, hint: `add there: ${glueLines(zone, [host]).join('; ')}` }]
  }
  const wrong = glue.filter((address) => !own.includes(address))
  const missing = own.filter((address) => !glue.includes(address))
  if (wrong.length > 0) {
    const message = `the parent sends resolvers to ${wrong.join(', ')} for ${name}, the zone file has ${own.join(', ') || 'no address'}`
    return [
      {
        level: 'error',
        message,
        hint:
          own.length === 0
            ? 'remove the NS record and the glue there'
            : `correct the glue there: ${glueLines(zone, [host]).join('; ')}`,
      },
    ]
  }
  if (missing.length === 0) return []
  const message = `the parent lacks an address of ${name}: ${missing.join(', ')}`
  return [{ level: 'warn', message, hint: `the glue should be: ${glueLines(zone, [host]).join('; ')}` }]
}

/** The addresses that the served zones have for a host. */
export function servedAddressesOf({ zones }: DelegatedZone, host: Name): readonly string[] {
  return [Rtype.A, Rtype.AAAA].flatMap((rtype) => addressesIn(recordsAt(zones, host, rtype)))
}

/** The missing records as lines for the parent's zone file. */
function glueLines(zone: DelegatedZone, hosts: readonly Name[]): readonly string[] {
  return hosts
    .filter((host) => isWithin(host, zone.apex))
    .flatMap((host) =>
      servedAddressesOf(zone, host).map(
        (address) => `${formatName(host)} IN ${address.includes(':') ? 'AAAA' : 'A'} ${address}`,
      ),
    )
}

function formatNs(record: Rr): string {
  return `${formatName(record.owner)} IN NS ${formatName(hostOf(record))}`
}

function hostOf({ rdata }: Rr): Name {
  return nameInRdata(Rtype.NS, rdata)!
}

function unite(...lists: readonly (readonly Name[])[]): readonly Name[] {
  return [...new Map(lists.flat().map((name) => [nameKey(name), name])).values()]
}

const RESOLVER_MS = 2500
