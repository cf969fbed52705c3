import { nameKey, readMasterFile, readName } from '@windrose/dns'
import { BinaryTrie, buildPrefixTrie, buildSurroundings, type Prefix, readPrefix } from '@windrose/ip'
import { composeBodies, type Snapshot } from '@windrose/nameserver'
import {
  type ClientClass,
  type ClientMap,
  createSiteShares,
  type Endpoint,
  type Service,
  UNPLACED,
} from '@windrose/steering'
import { buildZone, linkZones } from '@windrose/zone'
import fc from 'fast-check'
import { anyComposition, type Composition } from '../../packages/steering/src/testing/compositions.ts'
import { anyClient } from '../../packages/steering/src/testing/fixtures.ts'

/** A name server with services of every policy, and the questions for it. */
export interface World {
  readonly snapshot: Snapshot
  /** Absolute names in presentation format. */
  readonly names: readonly string[]
  /** Prefixes whose clients have their own location. Questions come from inside or near them. */
  readonly prefixes: readonly Prefix[]
}

/**
 * Creates a world from random services. Each is steered at a name, a wildcard and an HTTPS record. Endpoints that are names lead
 * to each other, to static aliases and outside, as CNAMEs or with their addresses.
 */
export const anyWorld: fc.Arbitrary<World> = fc
  .record({
    composition: anyComposition,
    targets: fc.array(fc.tuple(fc.nat(), fc.boolean()), { minLength: 8, maxLength: 8 }),
    clients: fc.array(fc.tuple(anyPrefix(), fc.nat()), { maxLength: 12 }),
    classes: fc.array(anyClient, { minLength: 1, maxLength: 5 }),
  })
  .map(({ composition, targets, clients, classes }) => {
    const services = withNames(composition, targets)
    const zones = linkZones([zoneOf(services.length)])
    const map = mapOf(clients, classes)
    const snapshot: Snapshot = {
      revision: '',
      zones,
      bodies: composeBodies(zones),
      services,
      maps: [map],
      health: composition.health,
      epochs: new Int32Array(new SharedArrayBuffer(services.length * 4)),
      aliases: new Map([
        [
          nameKey(nameOf('ext.example.net.')),
          { ipv4: [Uint8Array.of(192, 0, 2, 77)], ipv6: [new Uint8Array(16).fill(7)], ttl: 17 },
        ],
      ]),
      shares: composition.shares ?? createSiteShares(SITES_MAX),
      settings: {
        udpPayload: 1232,
        clientSubnet: true,
        nsid: new Uint8Array(0),
        version: new Uint8Array(0),
        hostname: new Uint8Array(0),
        cookieSecrets: [],
        tsigKeys: [],
        primaries: undefined,
        rateLimit: { mode: 'off', octets: 1_000_000, exempt: undefined },
        tcpKeepalive: 0,
      },
    }
    const names = services.flatMap((_, i) => [
      `s${i}.${APEX}`,
      `x.w${i}.${APEX}`,
      `to${i}.${APEX}`,
      `a.old${i}.${APEX}`,
    ])
    const prefixes = clients.map(([prefix]) => prefix)
    const others = [`www.${APEX}`, `none.${APEX}`, `far.${APEX}`, `loop.${APEX}`]
    return Object.assign(
      { snapshot, names: [...names, ...others], prefixes },
      // Printed in a counterexample; the seed and path recreate the whole world.
      {
        [fc.toStringMethod]: () =>
          `services of ${services.map(({ steps }) => steps.map(({ kind }) => kind).join('+'))}`,
      },
    )
  })

const APEX = 'example.org.'
const SITES_MAX = 8

export function nameOf(text: string): Uint8Array {
  const name = readName(text)
  if ('problem' in name) throw new Error(`${text}: ${name.problem}`)
  return name
}

/** Prefixes that are close together; some are longer than a client subnet. */
function anyPrefix(): fc.Arbitrary<Prefix> {
  const text = fc.oneof(
    fc
      .tuple(fc.constantFrom(80, 81, 17), fc.nat(1), fc.nat(255), fc.integer({ min: 1, max: 32 }))
      .map(([a, b, c, length]) => `${a}.${b}.${c}.${c}/${length}`),
    fc
      .tuple(fc.constantFrom('2a00', '2002:5000', '64:ff9b'), fc.nat(3), fc.integer({ min: 1, max: 128 }))
      .map(([head, tail, length]) => `${head}::${tail}/${length}`),
  )
  return text.map((prefix) => readPrefix(prefix)!.prefix)
}

function mapOf(clients: readonly (readonly [Prefix, number])[], classes: readonly ClientClass[]): ClientMap {
  const all = [{ ...UNPLACED, areas: [0] }, ...classes]
  // Each class has two districts, so scopes must be widened.
  const classOf = Uint32Array.from([...all.keys(), ...all.keys()])
  const trie = new BinaryTrie()
  const roots = { ipv4: 0, ipv6: 0 }
  for (const [prefix, number] of clients) {
    const family = prefix.address.length === 4 ? 'ipv4' : 'ipv6'
    roots[family] = trie.withPrefix(roots[family], prefix, number % classOf.length)
  }
  return {
    key: '',
    world: buildPrefixTrie(trie, roots),
    surroundings: buildSurroundings(trie, roots),
    classOf,
    classes: all,
  }
}

/** Services whose endpoints use existing names. A name has the same target and kind in all services. */
function withNames(
  { services }: Pick<Composition, 'services'>,
  targets: readonly (readonly [number, boolean])[],
): readonly Service[] {
  const known = new Map<Service, Service>()
  const named = (endpoint: Endpoint): Endpoint => {
    if (endpoint.kind !== 'name') return endpoint
    const [number, isAlias] = targets[endpoint.index % targets.length]!
    const all = [
      ...services.map((_, i) => `s${i}.${APEX}`),
      `www.${APEX}`,
      `none.${APEX}`,
      'ext.example.net.',
      'lost.example.net.',
    ]
    const label = all[number % all.length]!
    return { ...endpoint, label, target: nameOf(label), ...(isAlias ? { isAlias } : {}) }
  }
  const rename = (service: Service): Service => {
    const done = known.get(service)
    if (done !== undefined) return done
    const pools = service.pools.map((pool) => ({
      ...pool,
      endpoints: pool.endpoints.map(named),
      ...(pool.nested === undefined ? {} : { nested: { ...pool.nested, service: rename(pool.nested.service) } }),
    }))
    const renamed: Service = { ...service, pools, capacity: true }
    known.set(service, renamed)
    return renamed
  }
  return services.map(rename)
}

function zoneOf(services: number): NonNullable<ReturnType<typeof buildZone>['zone']> {
  const position = { file: 'zone', line: 1, column: 1 }
  const numbers = [...Array(services).keys()]
  const lines = [
    '$TTL 300',
    '@ 3600 SOA ns1 hostmaster 1 7200 1800 1209600 60',
    '@ NS ns1',
    'www A 192.0.2.1',
    'www AAAA 2001:db8::1',
    'loop CNAME loop',
    'far HTTPS 1 s0 alpn=h2',
    'far HTTPS 2 www alpn=h2',
    ...numbers.flatMap((i) => [
      `s${i} HTTPS 1 . alpn=h2`,
      `*.w${i} HTTPS 1 . alpn=h2`,
      `to${i} CNAME s${i}`,
      `old${i} DNAME w${i}`,
    ]),
  ]
  const { records, problems } = readMasterFile({ file: 'zone', text: `${lines.join('\n')}\n`, origin: nameOf(APEX) })
  const steered = numbers.flatMap((service) =>
    [`s${service}`, `*.w${service}`].map((owner) => ({ owner: nameOf(`${owner}.${APEX}`), service, position })),
  )
  const built = buildZone({ apex: nameOf(APEX), records, steered, position })
  const wrong = [...problems, ...built.problems].filter(({ severity }) => severity === 'error')
  if (built.zone === undefined || wrong.length > 0) throw new Error(wrong.map(({ message }) => message).join('\n'))
  return built.zone
}
