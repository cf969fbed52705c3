import { EMBEDDING_PREFIXES, formatPrefix, isSpecialPurpose, maskAddress, readPrefix } from '@windrose/ip'
import { seededRandom } from '../support/mutations.ts'
import { windrose } from '../support/processes.ts'
import { UdpClient } from '../support/udp-client.ts'
import { AlteredGdnsds } from './altered-gdnsds.ts'
import { FINE_BLOCKS } from './clients-database.ts'
import { isFull, NETWORKS, OTHER_NAMES, SPECIAL_NETWORKS, STATIC_NAMES } from './gdnsd-world.ts'
import { STATES } from './health-states.ts'
import { type ImportedWorld, startImportedWorld } from './imported-world.ts'
import { type Answer, askAll, type Compared, isSameAnswer, type Probe, SERVICES } from './probe.ts'

/** Random clients in the allocated address space; a fifth as many more are in networks that the configuration mentions. */
const RANDOM_CLIENTS = 8000
const CHOSEN_CLIENTS = 2000
const CARRIERS = EMBEDDING_PREFIXES.map(formatPrefix)

describe('a configuration of gdnsd, imported,', () => {
  let world: ImportedWorld
  let altered: AlteredGdnsds
  let ours: UdpClient
  let theirs: UdpClient
  let compared: readonly Compared[] = []

  beforeAll(async () => {
    ;[world, altered] = await Promise.all([startImportedWorld(), AlteredGdnsds.start()])
    ours = new UdpClient('127.0.0.1', world.server.port)
    theirs = new UdpClient('127.0.0.1', world.gdnsd.port)
  })

  afterAll(async () => {
    for (const client of [ours, theirs]) client?.close()
    await Promise.all([world?.stop(), altered?.stop()])
  })

  test('a configuration of gdnsd is imported with a report of what has no equivalent', () => {
    expect(world.findings).toEqual(['to do: service type state'])
  })

  test(`gives ${RANDOM_CLIENTS} random clients in ${STATES} states of health the answers of gdnsd, except for the listed differences`, async () => {
    const probes = [
      ...Array.from({ length: RANDOM_CLIENTS }, () => probeBy(randomClient)),
      ...Array.from({ length: CHOSEN_CLIENTS }, () => probeBy(chosenClient)),
    ]
    const [our, their] = await Promise.all([askAll(ours, probes), askAll(theirs, probes)])
    compared = probes.map((probe, i) => ({ probe, our: our[i]! }))
    const different = compared.filter(({ our }, i) => !isSameAnswer(our, their[i]!))
    const { unexplained, counts } = await altered.explain(different)
    expect(unexplained.slice(0, 10)).toEqual([])
    // A difference that never occurs should not be in the list.
    expect([...counts].filter(([, count]) => count === 0)).toEqual([])
    const isOutOfBounds = ({ ttls }: Answer): boolean => ttls.some((ttl) => ttl < 10 || ttl > 300)
    expect([...our, ...their].filter(isOutOfBounds)).toEqual([])
  })

  test('an imported configuration has scopes that are valid for every client in them', async () => {
    const neighbours = compared.map(({ probe, our }) => {
      const address = neighbourOf(readPrefix(probe.subnet)!.prefix.address, our.scope!)
      return { ...probe, subnet: formatPrefix({ address, length: address.length * 8 }) }
    })
    const answers = await askAll(ours, neighbours)
    const wrong = compared.filter(({ our }, i) => !isSameAnswer(our, answers[i]!))
    expect(wrong.slice(0, 10)).toEqual([])
  })

  test('an imported configuration has the scopes of a gdnsd with the same maps', async () => {
    const scopes = await altered.scopes(compared.map(({ probe }) => probe))
    const wrong = compared.flatMap((comparison, i) =>
      comparison.our.scope === scopes[i] ? [] : [{ ...comparison, gdnsd: scopes[i] }],
    )
    expect(wrong.slice(0, 10)).toEqual([])
  })

  describe('compared by windrose diff-answers', () => {
    const diff = (...args: string[]) => {
      const servers = ['--candidate', `127.0.0.1:${world.server.port}`, '--current', `127.0.0.1:${world.gdnsd.port}`]
      // On a busy machine, this process or a server can stand still for longer than the default timeout.
      return windrose('diff-answers', ...servers, '--rate', '100000', '--timeout', '20000', ...args)
    }

    test('gives the same answers in every state, except for the listed differences', async () => {
      const names = Array.from({ length: STATES }, (_, state) =>
        (isFull(state) ? SERVICES : (['geo', 'near'] as const)).map((service) => `${service}-${state}.example.com`),
      ).flat()
      const { output } = await diff('--names', ...names, '--clients', '10', '--examples', '100000', '--json')
      const { queries, byKind, examples } = JSON.parse(output) as DiffReport
      expect(queries).toBe(names.length * 2 * 10)
      expect(byKind).toMatchObject({ lost: 0, rcode: 0 })
      const wholly = examples.filter(({ kind }) => kind === 'answers').map(asCompared)
      expect((await altered.explain(wholly)).unexplained).toEqual([])
      const inScope = examples.filter(({ kind }) => kind === 'scope').map(asCompared)
      expect(await altered.scopes(inScope.map(({ probe }) => probe))).toEqual(inScope.map(({ our }) => our.scope))
    })

    test('gives the same answers if nothing is down; pushed endpoints have the shortest TTL, because a push may come at any time', async () => {
      const { code, output } = await diff('--names', 'geo-0.example.com', '--clients', '500', '--json')
      expect(JSON.parse(output)).toMatchObject({ queries: 1000, byKind: { lost: 0, rcode: 0, answers: 0, ttl: 2 } })
      expect(code).toBe(1)
      const without = await diff('--names', 'geo-0.example.com', '--clients', '500', '--ignore', 'ttl', 'scope')
      expect(without.output).toMatch(/^1000 queries: 1000 identical, 0 different/)
      expect(without.code).toBe(0)
    })

    test('gives the same answers for random choices of addresses and names, and for static names', async () => {
      const types = ['A', 'AAAA', 'MX']
      const drawn = await diff('--names', ...OTHER_NAMES, '--types', ...types, '--clients', '100', '--ignore', 'scope')
      expect(drawn).toMatchObject({ code: 0, output: expect.stringMatching(/ queries: (\d+) identical, 0 different/) })
      const fixed = await diff('--names', ...STATIC_NAMES, '--types', 'A', 'TXT', 'MX', 'ANY', 'SOA', '--clients', '0')
      expect(fixed).toMatchObject({ code: 0, output: expect.stringMatching(/ queries: (\d+) identical, 0 different/) })
    })
  })

  const random = seededRandom(7)
  const below = (limit: number): number => Math.floor(random() * limit)

  function probeBy(client: () => string): Probe {
    const state = below(STATES)
    const service = SERVICES[below(isFull(state) ? SERVICES.length : 2)]!
    return { state, service, family: random() < 0.5 ? 4 : 6, subnet: client() }
  }

  /** A client in the allocated address space, identified by its prefix or its address. */
  function randomClient(): string {
    for (;;) {
      const isIpv4 = random() < 0.5
      const address = Uint8Array.from({ length: isIpv4 ? 4 : 16 }, () => below(256))
      if (!isIpv4) {
        address[0] = [0x20, 0x24, 0x26, 0x28, 0x2a, 0x2c][below(6)]!
        address[1] = address[0] === 0x20 ? 0x01 : below(16)
      }
      if (isSpecialPurpose(address)) continue
      const length = random() < 0.5 ? (isIpv4 ? 24 : 56) : address.length * 8
      return formatPrefix({ address: maskAddress(address, length), length })
    }
  }

  /**
   * A client in a network of the maps, in a special-purpose one, in a block with several locations, or with an IPv6 address that
   * contains an IPv4 address.
   */
  function chosenClient(): string {
    const networks = [NETWORKS.map(([network]) => network), SPECIAL_NETWORKS, FINE_BLOCKS, CARRIERS][below(4)]!
    const { address, length } = readPrefix(networks[below(networks.length)]!)!.prefix
    const client = neighbourOf(address, length)
    return formatPrefix({ address: client, length: client.length * 8 })
  }

  /** Another address with the same prefix. */
  function neighbourOf(address: Uint8Array, length: number): Uint8Array {
    return address.map((own, i) => {
      const mask = (0xff00 >>> Math.min(8, Math.max(0, length - 8 * i))) & 0xff
      return (own & mask) | (below(256) & ~mask & 0xff)
    })
  }
})

/** The part of the output of `windrose diff-answers --json` that is checked. */
interface DiffReport {
  readonly queries: number
  readonly byKind: Readonly<Record<string, number>>
  readonly examples: readonly DiffExample[]
}

interface DiffExample {
  readonly kind: string
  readonly name: string
  readonly type: string
  readonly client: string
  readonly server: { readonly answers: readonly string[]; readonly scopes: readonly number[] }
}

function asCompared({ name, type, client, server }: DiffExample): Compared {
  const [service, state] = name.slice(0, name.indexOf('.')).split('-') as [Probe['service'], string]
  return {
    probe: { state: Number(state), service, family: type === 'A' ? 4 : 6, subnet: client },
    our: { rcode: 0, addresses: [...server.answers].sort().join(' '), scope: server.scopes[0], ttls: [] },
  }
}
