import { type Message, type Name, nameKey, printName, type Rr, Rtype } from '@windrose/dns'
import { lookUpAddresses } from './look-up-addresses.ts'
import { ResolverFailure, type Resolvers } from './resolvers.ts'

/** Where the SRV records of a name lead. */
export interface SrvLookup {
  /** An address comes once for each record that leads to it. */
  readonly targets: readonly { readonly address: Uint8Array; readonly weight: number }[]
  /** The shortest TTL of all records that were used, in seconds; Infinity without any. */
  readonly ttl: number
  /** Why there may be more targets than these. */
  readonly doubt?: string
}

/**
 * The addresses of the targets with the lowest priority (RFC 2782). A name without records has none. Rejects with a
 * ResolverFailure if any part is unknown, or if there are more than `targetsMax` targets.
 */
export async function lookUpSrv(resolvers: Resolvers, name: Name, targetsMax: number): Promise<SrvLookup> {
  const { answers, additionals, doubt } = await askForAll(resolvers, name)
  // The target "." says that there is no such service.
  const all = answers.flatMap((record) =>
    record.rtype === Rtype.SRV && record.rdata.length > 7 ? readSrv(record) : [],
  )
  const lowest = all.reduce((min, { priority }) => Math.min(min, priority), Number.POSITIVE_INFINITY)
  const records = all.filter(({ priority }) => priority === lowest)
  const hosts = new Map(records.map(({ target }) => [nameKey(target), target]))
  if (hosts.size > targetsMax) {
    throw new ResolverFailure(`${printName(name)} has ${hosts.size} targets: the limit is ${targetsMax}`, 'limit')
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
  while (unknown.length > 0) {
    const lookUp = async ([key, host]: [string, Name]): Promise<void> => {
      const [a, aaaa] = await Promise.all([
        lookUpAddresses(resolvers, host, Rtype.A),
        lookUpAddresses(resolvers, host, Rtype.AAAA),
      ])
      addresses.set(key, [...a.addresses, ...aaaa.addresses])
      ttl = Math.min(ttl, a.ttl, aaaa.ttl)
    }
    await Promise.all(unknown.splice(0, HOSTS_AT_ONCE).map(lookUp))
  }
  const targets = records.flatMap(({ target, weight }) =>
    addresses.get(nameKey(target))!.map((address) => ({ address, weight })),
  )
  return { targets, ttl, ...(doubt !== undefined && { doubt }) }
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
