import assert from 'node:assert/strict'
import { wholeAnswer } from './answers/circle.ts'
import { UNPLACED } from './client-map.ts'
import { decide } from './decide.ts'
import type { Decision } from './decision.ts'
import { WHOLE_SHARE } from './pools/site-shares.ts'
import type { Family, Pool, Step } from './service.ts'
import { type Fixture, fixture, placedAt, probabilities } from './testing/fixtures.ts'

const many = (count: number, text = 'U'): string[] => Array<string>(count).fill(text)
const ask = ({ service, health }: Fixture, family: Family = 'ipv4'): Decision =>
  decide(service, family, UNPLACED, health)
const FAILOVER: Step = { kind: 'failover', tiers: [[0], [1], [2]], trickle: 0 }

/** All `count` endpoints of a site have this share, within a part of it. */
function expectEach(shares: Record<string, number>, site: string, count: number, share: number, within = 1e-9): void {
  const own = Object.entries(shares).filter(([label]) => label.startsWith(site))
  assert.equal(own.length, count)
  for (const [label, found] of own) assert.ok(Math.abs(found / share - 1) <= within, `${label}: ${found}`)
}

describe('min_answers', () => {
  test('each of the 20 endpoints of the next pool is in 15 % of the answers that lack three', () => {
    const decision = ask(fixture({ a: ['U'], b: many(20) }, { answers: 4, minAnswers: 4 }))
    expect(probabilities(decision, 'first')).toEqual({ a1: expect.closeTo(1, 9) })
    expectEach(probabilities(decision, 'anywhere'), 'b', 20, 0.15)
  })

  test('a pool that has too few gives all, and the one after it shares out the rest by weight', () => {
    const decision = ask(fixture({ a: ['U w3', 'U'], b: ['U'], c: ['U w3', 'U'] }, { answers: 4, minAnswers: 4 }))
    expect(probabilities(decision, 'first')).toEqual({ a1: 0.75, a2: 0.25 })
    expect(probabilities(decision, 'anywhere')).toEqual({ a1: 1, a2: 1, b1: 1, c1: 0.75, c2: 0.25 })
  })

  test('with consistent, a client keeps its added addresses until one of them goes down', () => {
    const answersOf = (b: string[]): string[] => {
      const steps: Step[] = [FAILOVER, { kind: 'consistent' }]
      const { variants, buckets } = ask(fixture({ a: ['U', 'U'], b }, { steps, answers: 4, minAnswers: 4 }))
      return Array.from(buckets!, (number) => `${variants[number]!.endpoints.map(({ label }) => label).join(' ')} `)
    }
    const before = answersOf(many(20))
    const after = answersOf(many(20).with(4, 'D'))
    expect(new Set(before.join('').match(/b\d+/g)).size).toBe(20)
    expect(before.filter((had, bucket) => had.includes('b5 ') === (had === after[bucket]))).toEqual([])
  })

  test('with consistent, two large lists of answers do not multiply', () => {
    const steps: Step[] = [FAILOVER, { kind: 'consistent' }]
    const decision = ask(fixture({ a: many(4), b: many(2000) }, { steps, answers: 5, minAnswers: 5 }))
    expect(decision.variants.length).toBeLessThanOrEqual(32_768)
    expect(decision.leftOut).toEqual([])
  })
})

describe('a large pool', () => {
  test('keeps its shares inside another service', () => {
    const { service, health } = fixture({ a: many(1000), b: many(100) }, { steps: [], answers: 2 })
    const pools = service.pools.map((pool, i): Pool => {
      const inner = { ...service, name: pool.siteName, pools: [pool] }
      return { ...pool, endpoints: [], nested: { service: inner, weight: 1 + 2 * i } }
    })
    const firsts = probabilities(ask({ service: { ...service, pools }, health }), 'first')
    expectEach(firsts, 'a', 1000, 0.25 / 1000)
    expectEach(firsts, 'b', 100, 0.75 / 100)
  })

  test('keeps its shares when a full site sends clients to it', () => {
    const { service, health } = fixture({ a: many(300), b: many(1000) }, { answers: 1, capacity: true })
    const keeps = Uint16Array.of(0x8000, WHOLE_SHARE)
    const firsts = probabilities(decide(service, 'ipv4', UNPLACED, health, { keeps, takes: keeps }), 'first')
    expectEach(firsts, 'a', 300, 0.5 / 300, 1e-4)
    expectEach(firsts, 'b', 1000, 0.5 / 1000, 1e-4)
  })

  test('keeps its shares while one endpoint returns, and all client classes share that mix', () => {
    const made = fixture({ a: many(1000).with(0, 'U r2') }, { answers: 1 })
    const decision = ask(made)
    const { a1, ...others } = probabilities(decision, 'first')
    expectEach(others, 'a', 999, 1 / 1000, 0.03)
    expect(a1).toBeLessThan(0.6 / 1000)
    expect(decide(made.service, 'ipv4', placedAt(0), made.health).buckets).toBe(decision.buckets)
  })

  test('shares out the IPv6 addresses of every site in an answer', () => {
    const both = [...many(100), ...many(50, 'U v6')]
    const decision = ask(fixture({ a: both, b: both }, { steps: [], answers: 4, missingFamily: 'same_site' }), 'ipv6')
    for (const site of ['a', 'b']) expectEach(probabilities(decision, 'anywhere'), site, 50, 0.04)
  })

  test('with consistent, both families lead a client to one site, and keep it when an endpoint of another fails', () => {
    const both = [...many(70), ...many(20, 'U v6')]
    const changes = { steps: [{ kind: 'consistent' }], answers: 3, missingFamily: 'same_site' } as const
    const firstsOf = (b: string[], family: Family): string[] => {
      const { variants, buckets } = ask(fixture({ a: both, b, c: both }, changes), family)
      assert.ok(variants.length < 1000 && variants.every(({ endpoints }) => new Set(endpoints).size === 3))
      return Array.from({ length: 4096 }, (_, i) => variants[buckets![i * 64]!]!.endpoints[0]!.label)
    }
    const ipv4 = firstsOf(both, 'ipv4')
    const ipv6 = firstsOf(both, 'ipv6')
    const after = firstsOf(both.with(0, 'D'), 'ipv6')
    expect(ipv6.map(([site]) => site)).toEqual(ipv4.map(([site]) => site))
    expect(new Set(ipv6).size).toBe(60)
    expect(ipv6.filter((label, i) => ipv4[i] !== 'b1' && label !== after[i])).toEqual([])
  })

  test.each<Family>(['ipv4', 'ipv6'])('answers all %s addresses of two sites, from one list', (family) => {
    const both = [...many(100), ...many(50, 'U v6')]
    const { variants } = ask(
      fixture({ a: both, b: both }, { steps: [{ kind: 'all' }], missingFamily: 'same_site' }),
      family,
    )
    expect(new Set(variants.map(({ turn }) => turn!.circle)).size).toBe(1)
    for (const variant of variants) assert.equal(new Set(wholeAnswer(variant)).size, family === 'ipv4' ? 200 : 100)
  })
})
