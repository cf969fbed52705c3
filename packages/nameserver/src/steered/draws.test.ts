import { composeQuery, Fixture, lines, parse } from '../testing/fixture.ts'
import type { ServiceSource } from '../testing/fixture-services.ts'

const QUERIES = 6000

/** Marsaglia's 32-bit xorshift: the same draws in every run. */
function seededDraws(seed: number): () => number {
  let state = seed
  return () => {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    return state >>> 0
  }
}

/** How often each address is in an answer, and how often it is the first. */
function count(service: ServiceSource, seed: number): { anywhere: Map<string, number>; first: Map<string, number> } {
  const server = new Fixture({
    zones: { 'example.org.': '' },
    steer: { 'web.example.org.': 'web' },
    services: { web: service },
  })
  const query = composeQuery('web.example.org. A')
  /** The addresses by response: there are few different ones. */
  const read = new Map<string, readonly string[]>()
  const random = seededDraws(seed)
  const anywhere = new Map<string, number>()
  const first = new Map<string, number>()
  for (let i = 0; i < QUERIES; i++) {
    server.draws.splice(0, server.draws.length, random())
    const response = server.send(query)
    const octets = Buffer.from(response!).toString('latin1')
    const addresses = read.get(octets) ?? lines(parse(response).answers).map((line) => line.split(' ').at(-1)!)
    if (!read.has(octets)) expect(new Set(addresses).size).toBe(addresses.length)
    read.set(octets, addresses)
    for (const address of addresses) anywhere.set(address, (anywhere.get(address) ?? 0) + 1)
    first.set(addresses[0]!, (first.get(addresses[0]!) ?? 0) + 1)
  }
  return { anywhere, first }
}

/** Within five standard deviations of a binomial count. A certain result must be exact. */
function expectShare(counted: number | undefined, share: number): void {
  const deviation = Math.sqrt(QUERIES * share * (1 - share))
  expect(Math.abs((counted ?? 0) - QUERIES * share)).toBeLessThanOrEqual(5 * deviation)
}

const addresses = (...weights: readonly number[]): string[] => weights.map((weight, i) => `192.0.2.${i + 1} w${weight}`)

describe('drawn answers', () => {
  test.each<[string, number[], number, number[]]>([
    ['one of two, 30 to 10', [30, 10], 1, [3 / 4, 1 / 4]],
    ['one of four alike', [10, 10, 10, 10], 1, [1 / 4, 1 / 4, 1 / 4, 1 / 4]],
    ['one of two with a very light one', [999, 1], 1, [0.999, 0.001]],
    ['two of three alike', [1, 1, 1], 2, [2 / 3, 2 / 3, 2 / 3]],
    ['two of three, one of them in every answer', [2, 1, 1], 2, [1, 1 / 2, 1 / 2]],
    ['two of four, 4 to 3 to 2 to 1', [4, 3, 2, 1], 2, [0.8, 0.6, 0.4, 0.2]],
    ['all of three', [3, 2, 1], 3, [1, 1, 1]],
  ])('%s: each address occurs as often as its share says, and comes first by weight', (_, weights, answers, shares) => {
    const pools = { fra: addresses(...weights) }
    const { anywhere, first } = count({ pools, policy: 'weighted', answers }, 20_240_607 + answers)
    const sum = weights.reduce((total, weight) => total + weight, 0)
    for (const [i, weight] of weights.entries()) {
      expectShare(anywhere.get(`192.0.2.${i + 1}`), shares[i]!)
      expectShare(first.get(`192.0.2.${i + 1}`), weight / sum)
    }
  })

  test('an answer with names has exactly one, drawn by weight', () => {
    const pools = { fra: ['a.example.net. w88', 'b.example.net. w99'] }
    const { anywhere } = count({ pools, policy: 'weighted' }, 11)
    expectShare(anywhere.get('a.example.net.'), 88 / 187)
    expectShare(anywhere.get('b.example.net.'), 99 / 187)
  })
})
