import { decide } from '../decide.ts'
import type { Decision } from '../decision.ts'
import type { Step } from '../service.ts'
import { fixture, placedAt, SMALL_DECISION_MAX } from '../testing/fixtures.ts'
import { WHOLE_SHARE } from './site-shares.ts'

const NEAREST: readonly Step[] = [{ kind: 'nearest' }]
const CONSISTENT: readonly Step[] = [{ kind: 'nearest' }, { kind: 'consistent' }]

interface Shares {
  readonly keeps?: readonly number[]
  readonly takes?: readonly number[]
}

/** Sites a, b, c and d, whose clients prefer them in this order. */
function decideWith(
  { keeps = [], takes = [] }: Shares,
  verdicts: readonly string[] = ['U', 'U', 'U', 'U'],
  steps = NEAREST,
): Decision {
  const pools = Object.fromEntries(verdicts.map((verdict, i) => ['abcd'[i]!, [verdict]]))
  const { service, health } = fixture(pools, { steps, capacity: true, answers: 1 })
  const part = (shares: readonly number[]) => Uint16Array.from(verdicts, (_, site) => (shares[site] ?? 1) * WHOLE_SHARE)
  return decide(service, 'ipv4', placedAt(0, 1, 2), health, { keeps: part(keeps), takes: part(takes) })
}

/** By site: the share of answers in percent. */
function percents({ variants }: Decision): Record<string, number> {
  const sums: Record<string, number> = {}
  for (const { endpoints, share } of variants) {
    const site = endpoints[0]!.label[0]!
    sums[site] = Math.round((sums[site] ?? 0) * 100 + share * 10_000) / 100
  }
  return sums
}

describe('clients of a full site', () => {
  test.each<[string, Shares, Record<string, number>]>([
    ['stay as far as it keeps them, the others go to the next', { keeps: [0.75] }, { a: 75, b: 25 }],
    ['go on where the next takes a part only', { keeps: [0.6], takes: [1, 0.5] }, { a: 60, b: 20, c: 20 }],
    ['stay where nobody takes them', { keeps: [0.5], takes: [1, 0, 0, 0.5] }, { a: 75, d: 25 }],
    ['of another site are not touched', { keeps: [1, 0, 0, 0] }, { a: 100 }],
  ])('%s', (_, shares, expected) => {
    expect(percents(decideWith(shares))).toEqual(expected)
  })

  test('clients of a full site skip sites that are not healthy', () => {
    expect(percents(decideWith({ keeps: [0.75] }, ['U', 'D', '~U', 'U']))).toEqual({ a: 75, d: 25 })
  })

  test('clients move by draw, or by bucket if answers are picked by client', () => {
    expect(decideWith({ keeps: [0.75] })).toMatchObject({ pick: 'random', buckets: undefined })
    const { pick, buckets, ...decision } = decideWith({ keeps: [0.75], takes: [1, 0.5] }, undefined, CONSISTENT)
    expect(pick).toBe('client')
    expect(buckets!.length).toBe(4096)
    expect(percents({ pick, buckets, ...decision }).a).toBeCloseTo(75, -0.5)
    expect(percents({ pick, buckets, ...decision }).b).toBeCloseTo(12.5, -0.5)
  })

  test('as few clients as possible move while a share changes', () => {
    const siteOf = (keeps: number) => {
      const { variants, buckets } = decideWith({ keeps: [keeps] }, undefined, CONSISTENT)
      return [...buckets!].map((number) => variants[number]!.endpoints[0]!.label)
    }
    const more = siteOf(0.8)
    const less = siteOf(0.7)
    expect(less.filter((label, bucket) => label === 'a1' && more[bucket] !== 'a1')).toEqual([])
  })

  test('the same clients move on every server and in every version', () => {
    const { variants, buckets } = decideWith({ keeps: [0.5] }, undefined, CONSISTENT)
    const sites = Array.from(buckets!.slice(0, 32), (number) => variants[number]!.endpoints[0]!.label[0])
    expect(sites.join('')).toBe('bbaaaabaabaabbabbbabbaabbbababbb')
  })

  test('clients also move in a service whose pools share a tier', () => {
    const decision = decideWith({ keeps: [0.5] }, ['U', 'U'], [{ kind: 'weighted' }])
    expect(percents(decision)).toEqual({ a: 25, b: 75 })
  })

  test('the TTL ends when a failed site could be back, if no site takes the clients', () => {
    const verdicts = ['U', 'U', 'D/20']
    expect(decideWith({ keeps: [0.5], takes: [1, 0] }, verdicts).ttl).toBe(20)
    expect(decideWith({ keeps: [0.5] }, verdicts).ttl).toBe(300)
  })

  test('clients stay in a service without capacity', () => {
    const { service, health } = fixture({ a: ['U'], b: ['U'] }, { steps: NEAREST })
    const none = { keeps: Uint16Array.of(0, 0), takes: Uint16Array.of(0, WHOLE_SHARE) }
    expect(percents(decide(service, 'ipv4', placedAt(0, 1), health, none))).toEqual({ a: 100 })
  })

  test('moved clients are marked with the site that they come from', () => {
    const { variants, trace } = decideWith({ keeps: [0.75] })
    expect(variants.map(({ endpoints, from }) => [endpoints[0]!.label, from])).toEqual([
      ['a1', undefined],
      ['b1', 0],
    ])
    expect(trace.find(({ stage }) => stage === 'spill')!.text).toBe('sites are full: 25 % to b')
  })
})

describe('clients of a site that is down', () => {
  test.each<[string, Shares, Record<string, number>]>([
    ['go to the next where that has room', {}, { b: 100 }],
    ['are guests there, so it may take a part only', { takes: [1, 0.5] }, { b: 50, c: 50 }],
    ['are spread like the rest where nobody would take them', { takes: [1, 0.2, 0.25, 0] }, { b: 50, c: 50 }],
    ['stay with the next where nobody takes anybody', { takes: [0, 0, 0, 0] }, { b: 100 }],
    ['do not depend on what the next keeps of its own', { keeps: [1, 0.1] }, { b: 100 }],
  ])('%s', (_, shares, expected) => {
    const decision = decideWith(shares, ['D', 'U', 'U', 'U'])
    expect(percents(decision)).toEqual(expected)
    expect(new Set(decision.variants.map(({ from }) => from))).toEqual(new Set([0]))
  })
})

test('a decision never has too many answers, however many sites take a part', () => {
  const pools = Object.fromEntries(Array.from({ length: 12 }, (_, i) => [`s${i}`, Array<string>(9).fill('U')]))
  const { service, health } = fixture(pools, { steps: NEAREST, capacity: true, answers: 1 })
  const half = new Uint16Array(12).fill(WHOLE_SHARE / 2)
  const { variants } = decide(service, 'ipv4', placedAt(0), health, { keeps: half, takes: half })
  expect(variants.length).toBeLessThanOrEqual(SMALL_DECISION_MAX)
  expect(percents({ variants } as Decision)['s']).toBeCloseTo(100, 1)
})
