import { formatName, type Message, type Name, nameKey, type Rr, Rtype } from '@windrose/dns'
import { type AddressLookup, lookUpAddresses } from './look-up-addresses.ts'
import { ResolverFailure, type Resolvers } from './resolvers.ts'

interface SrvTarget {
  /** Stands for the name of the target and one address family. It is the same in every lookup. */
  readonly key: string
  readonly priority: number
  readonly weight: number
}

/** Where the SRV records of a name lead. */
export interface SrvLookup {
  /** The addresses of the targets, the lowest priority first. An address comes once for each record that leads to it. */
  readonly targets: readonly (SrvTarget & { readonly address: Uint8Array })[]
  /** The targets whose addresses are unknown, lowest priority first. */
  readonly unresolved: readonly (SrvTarget & { readonly failure: ResolverFailure })[]
  /** The shortest TTL of all records that were used, in seconds; Infinity without any. */
  readonly ttl: number
  /** Why there may be more targets than these. */
  readonly doubt?: string
}

/**
 * The addresses of the targets (RFC 2782). A name without records has none. Rejects with a ResolverFailure if the records are unknown,
 * if failures leave no address at all, or if the lowest priority has more than `targetsMax` targets. Later priorities are cut at that
 * limit.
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
    throw new ResolverFailure(`${formatName(name)} has ${first.size} targets: the limit is ${targetsMax}`, 'limit')
  }
  const given = addressesIn(additionals)
  const missing = hosts
    .values()
    .filter((host) => !FAMILIES.some((rtype) => given.has(hostKey(host, rtype))))
    .toArray()
  const asked = await lookUpHosts(resolvers, missing)
  const results = records
    .filter(({ target }) => hosts.has(nameKey(target)))
    .flatMap(({ target, ...rank }) => FAMILIES.map((rtype) => ({ key: hostKey(target, rtype), ...rank })))
    .map((target) => ({ target, found: given.get(target.key) ?? asked.get(target.key) ?? NO_ADDRESSES }))
  const targets: SrvLookup['targets'][number][] = []
  const unresolved: SrvLookup['unresolved'][number][] = []
  let ttl = answers.reduce((min, record) => Math.min(min, record.ttl), Number.POSITIVE_INFINITY)
  for (const { target, found } of results) {
    if (found instanceof ResolverFailure) unresolved.push({ ...target, failure: found })
    else {
      for (const address of found.addresses) targets.push({ ...target, address })
      ttl = Math.min(ttl, found.ttl)
    }
  }
  if (targets.length === 0 && unresolved.length > 0) throw unresolved[0]!.failure
  return { targets, unresolved, ttl, ...(doubt !== undefined && { doubt }) }
}

type Addresses = Pick<AddressLookup, 'addresses' | 'ttl'>

function hostKey(host: Name, rtype: number): string {
  return `${nameKey(host)} ${rtype}`
}

function addressesIn(additionals: readonly Rr[]): ReadonlyMap<string, Addresses> {
  const found = new Map<string, Addresses>()
  for (const { owner, rtype, rdata, ttl } of additionals) {
    if (rdata.length !== ADDRESS_OCTETS.get(rtype)) continue
    const known = found.get(hostKey(owner, rtype)) ?? NO_ADDRESSES
    // Consul repeats the address of a node for each of its ports.
    const others = known.addresses.filter((address) => Buffer.compare(address, rdata) !== 0)
    found.set(hostKey(owner, rtype), { addresses: [...others, rdata], ttl: Math.min(ttl, known.ttl) })
  }
  return found
}

/**
 * Looks up the addresses of the targets. After `TIMEOUTS_MAX` timeouts the remaining hosts fail unasked: waiting for each would hold up the
 * others for minutes.
 */
async function lookUpHosts(
  resolvers: Resolvers,
  hosts: readonly Name[],
): Promise<ReadonlyMap<string, Addresses | ResolverFailure>> {
  const found = new Map<string, Addresses | ResolverFailure>()
  const questions = hosts.flatMap((host) => FAMILIES.map((rtype) => ({ host, rtype }))).values()
  let timeouts = 0
  async function lookUp(host: Name, rtype: (typeof FAMILIES)[number]): Promise<Addresses | ResolverFailure> {
    if (timeouts >= TIMEOUTS_MAX) return new ResolverFailure(`target ${formatName(host)}: not looked up`, 'silent')
    return lookUpAddresses(resolvers, host, rtype).catch((error) => {
      if (!(error instanceof ResolverFailure)) throw error
      if (error.code === 'silent') timeouts++
      return new ResolverFailure(`target ${formatName(host)}: ${error.message}`, error.code)
    })
  }
  async function work(): Promise<void> {
    for (const { host, rtype } of questions) found.set(hostKey(host, rtype), await lookUp(host, rtype))
  }
  await Promise.all(Array.from({ length: QUESTIONS_AT_ONCE }, work))
  return found
}

/**
 * Asks for the SRV records of a name, and makes sure to get all. Some servers, such as Consul by default, shorten an answer over UDP to as
 * few as three records without saying so.
 */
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
const FAMILIES = [Rtype.A, Rtype.AAAA] as const
const NO_ADDRESSES: Addresses = { addresses: [], ttl: Number.POSITIVE_INFINITY }
const QUESTIONS_AT_ONCE = 32
const TIMEOUTS_MAX = 64
