import { type Message, type Name, nameKey, printName, type Rr, Rtype } from '@windrose/dns'
import { lookUpAddresses } from './look-up-addresses.ts'
import { ResolverFailure, type Resolvers } from './resolvers.ts'

/** Where the SRV records of a name lead. */
export interface SrvLookup {
  /** Lowest priority first. An address comes once for each record that leads to it. */
  readonly targets: readonly { readonly address: Uint8Array; readonly priority: number; readonly weight: number }[]
  /** The shortest TTL of all records that were used, in seconds; Infinity without any. */
  readonly ttl: number
  /** Why there may be more targets than these. */
  readonly doubt?: string
  /** Why the addresses of some targets of a later priority are missing. */
  readonly laterFailure?: string
}

/**
 * The addresses of the targets (RFC 2782). A name without records has none. Rejects with a ResolverFailure if any part of the lowest
 * priority is unknown, or if it has more than `targetsMax` targets. Later priorities are cut at that limit.
 */
export async function lookUpSrv(resolvers: Resolvers, name: Name, targetsMax: number): Promise<SrvLookup> {
  const { answers, additionals, doubt } = await askForAll(resolvers, name)
  // The target "." says that there is no such service.
  const all = answers.flatMap((record) =>
    record.rtype === Rtype.SRV && record.rdata.length > 7 ? readSrv(record) : [],
  )
  const records = all.sort((a, b) => a.priority - b.priority || Buffer.compare(a.target, b.target))
  const first = new Set(
    records.flatMap(({ priority, target }) => (priority === records[0]!.priority ? nameKey(target) : [])),
  )
  const hosts = new Map([...new Map(records.map(({ target }) => [nameKey(target), target]))].slice(0, targetsMax))
  if (first.size > targetsMax) {
    throw new ResolverFailure(`${printName(name)} has ${first.size} targets: the limit is ${targetsMax}`, 'limit')
  }
  let ttl = answers.reduce((min, record) => Math.min(min, record.ttl), Number.POSITIVE_INFINITY)
  const addresses = new Map<string, Uint8Array[]>()
  for (const { owner, rtype, rdata, ttl: own } of additionals) {
    const key = nameKey(owner)
    if (!hosts.has(key) || rdata.length !== ADDRESS_OCTETS.get(rtype)) continue
    const known = addresses.get(key) ?? []
    // Consul repeats the address of a node for each of its ports.
    if (!known.some((one) => Buffer.compare(one, rdata) === 0)) addresses.set(key, [...known, rdata])
    ttl = Math.min(ttl, own)
  }
  const unknown = [...hosts].filter(([key]) => !addresses.has(key))
  let failure: ResolverFailure | undefined
  // After one failure the other targets of later priorities are not asked for: each may take a timeout.
  while (unknown.length > 0 && failure === undefined) {
    const lookUp = async ([key, host]: [string, Name]): Promise<void> => {
      const [a, aaaa] = await Promise.all([
        lookUpAddresses(resolvers, host, Rtype.A),
        lookUpAddresses(resolvers, host, Rtype.AAAA),
      ])
      addresses.set(key, [...a.addresses, ...aaaa.addresses])
      ttl = Math.min(ttl, a.ttl, aaaa.ttl)
    }
    const spare = (key: string, error: unknown): void => {
      if (first.has(key) || !(error instanceof ResolverFailure)) throw error
      failure ??= error
    }
    await Promise.all(
      unknown.splice(0, HOSTS_AT_ONCE).map((host) => lookUp(host).catch((error) => spare(host[0], error))),
    )
  }
  const targets = records.flatMap(({ target, priority, weight }) =>
    (addresses.get(nameKey(target)) ?? []).map((address) => ({ address, priority, weight })),
  )
  // If the first priority has no address, the missing ones may be those that take its place.
  if (failure !== undefined && targets[0]?.priority !== records[0]!.priority) throw failure
  return { targets, ttl, ...(doubt !== undefined && { doubt }), ...(failure && { laterFailure: failure.message }) }
}

/** Some servers, such as Consul by default, shorten an answer over UDP to as few as three records without saying so. */
async function askForAll(resolvers: Resolvers, name: Name): Promise<Message & Pick<SrvLookup, 'doubt'>> {
  const response = await resolvers.ask(name, Rtype.SRV)
  if (response.answers.length < 3) return response
  return resolvers.ask(name, Rtype.SRV, undefined, true).catch((error) => {
    if (!(error instanceof ResolverFailure)) throw error
    return { ...response, doubt: `the answer over UDP may be cut short, and TCP fails: ${error.message}` }
  })
}

function readSrv({ rdata }: Rr): { readonly priority: number; readonly weight: number; readonly target: Name } {
  const view = new DataView(rdata.buffer, rdata.byteOffset)
  return { priority: view.getUint16(0), weight: view.getUint16(2), target: rdata.subarray(6) }
}

const ADDRESS_OCTETS: ReadonlyMap<number, number> = new Map([
  [Rtype.A, 4],
  [Rtype.AAAA, 16],
])
const HOSTS_AT_ONCE = 16
