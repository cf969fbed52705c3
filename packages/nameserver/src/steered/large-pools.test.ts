import assert from 'node:assert/strict'
import { decide, UNPLACED } from '@windrose/steering'
import { composeQuery, Fixture, parse } from '../testing/fixture.ts'
import type { ServiceSource } from '../testing/fixture-services.ts'
import { AnswerCache } from './answer-cache.ts'
import { countSigned } from './answer-shape.ts'
import { cacheSizeFor } from './cache-room.ts'
import { Entry } from './cache-words.ts'

const addresses = (count: number): string[] => Array.from({ length: count }, (_, i) => `10.0.${i >> 8}.${i & 255}`)

function serve(web: ServiceSource): Fixture {
  return new Fixture({ zones: { 'example.org.': '' }, steer: { 'web.example.org.': 'web' }, services: { web } })
}

/** The addresses of the answers to draws that are spread evenly. */
function drawEvenly(server: Fixture, count: number): string[][] {
  const query = composeQuery('web.example.org. A')
  return Array.from({ length: count }, (_, i) => {
    server.draws.push(Math.floor(((i + 0.5) / count) * 2 ** 32))
    return parse(server.send(query)).answers.map(({ rdata }) => rdata.join('.'))
  })
}

describe('a large pool', () => {
  test('each of 200 equal endpoints is in 5 of 1,000 answers', () => {
    const answers = drawEvenly(serve({ pools: { fra: addresses(200) }, policy: 'weighted', answers: 1 }), 1000)
    expect(answers.flat().sort()).toEqual(
      addresses(200)
        .flatMap((address) => Array(5).fill(address))
        .sort(),
    )
  })

  test('answers that are cut to fit have every address equally often, and count for its own pool', () => {
    const all = addresses(300)
    const server = serve({ pools: { fra: all.slice(0, 100), iad: all.slice(100) }, policy: 'weighted' })
    const answers = drawEvenly(server, 300)
    expect(answers.map(([first]) => first).sort()).toEqual(all.toSorted())
    const counts = new Map<string, number>()
    for (const address of answers.flat()) counts.set(address, (counts.get(address) ?? 0) + 1)
    expect(new Set(counts.values())).toEqual(new Set([answers[0]!.length]))
    expect([...server.runtime.load.slice(0, 2)]).toEqual([expect.closeTo(100, 6), expect.closeTo(200, 6)])
  })

  test('consistent gives each client network the answer of its fine bucket, and one answer within the scope', () => {
    const server = serve({ pools: { fra: addresses(300) }, policy: 'consistent', answers: 1 })
    const answerTo = (client: string): string =>
      server.ask('web.example.org. A', { ecs: client }).answers[0]!.rdata.join('.')
    const seen = new Set<string>()
    for (let i = 0; i < 3000; i++) {
      const answer = answerTo(`81.${i >> 8}.${i & 255}.0/24`)
      if (i < 100) assert.equal(answerTo(`81.0.${i}.200/32`), answer)
      seen.add(answer)
    }
    expect(seen.size).toBe(300)
  })

  test('the cache holds its variants once for all decisions that have them, unless the TTL differs', () => {
    const { snapshot } = serve({ pools: { fra: addresses(100) }, policy: 'weighted', answers: 2 })
    const cache = new AnswerCache(snapshot)
    const decision = decide(snapshot.services[0]!, 'ipv4', UNPLACED, snapshot.health)
    const { variants, ttl } = decision
    const firstOf = (changes: object): number => {
      const entry = cache.put({ service: 0, isIpv6: false, clientClass: 0, epoch: 0 }, { ...decision, ...changes })
      return cache.entries[entry + Entry.first]!
    }
    const other = variants.with(0, { ...variants[0]!, endpoints: variants[0]!.endpoints.slice(0, 1) })
    const first = firstOf({})
    expect(firstOf({ variants: variants.map((variant) => ({ ...variant })) })).toBe(first)
    expect(firstOf({ ttl: ttl + 1 })).not.toBe(first)
    expect(firstOf({ variants: other })).not.toBe(first)
  })

  test('the cache may grow by a bounded amount for each of its endpoints', () => {
    const octetsFor = (count: number): number =>
      cacheSizeFor(serve({ pools: { fra: addresses(count) }, answers: 8 }).snapshot.services).octets - 2 ** 23
    expect([64, 1000, 2000].map(octetsFor)).toEqual([0, 896_000, 1_792_000])
  })

  test('signed answers are cut to few lengths, and those of a small pool to any', () => {
    expect([3, 8, 15, 16, 71].map((fitting) => countSigned(fitting, 1000))).toEqual([3, 8, 8, 16, 64])
    expect(countSigned(23, 64)).toBe(23)
  })
})
