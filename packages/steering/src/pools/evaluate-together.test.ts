import fc from 'fast-check'
import { decide } from '../decide.ts'
import type { Decision } from '../decision.ts'
import { mapHealth } from '../health/health-table.ts'
import type { Service, Step } from '../service.ts'
import { markEndpoint } from '../testing/cells.ts'
import { anyClient, anyFixture, fixture, placedAt, served } from '../testing/fixtures.ts'

const NEAREST: Partial<Service> = { steps: [{ kind: 'nearest' }], missingFamily: 'same_site' }

/** The answers to A and AAAA for a client that prefers the first site, then the second and the third. */
function ask(pools: Readonly<Record<string, readonly string[]>>, changes: Partial<Service> = NEAREST) {
  const { service, health } = fixture(pools, changes)
  return (['ipv4', 'ipv6'] as const).map((family) => decide(service, family, placedAt(0, 1, 2), health))
}

describe('a client is led to one site for both families', () => {
  test.each<[string, Record<string, string[]>, string[], string[]]>([
    ['which has no IPv6', { a: ['U'], b: ['U', 'U v6'] }, ['a1'], []],
    ['and not to one without IPv4', { a: ['U v6'], b: ['U', 'U v6'] }, ['b1'], ['b2']],
    ['which is another when IPv4 fails', { a: ['D', 'U v6'], b: ['U', 'U v6'] }, ['b1'], ['b2']],
    ['which is another when IPv6 fails', { a: ['U', 'D v6'], b: ['U', 'U v6'] }, ['b1'], ['b2']],
    ['which has IPv6 when they leave for that', { a: ['U', 'D v6'], b: ['U'], c: ['U', 'U v6'] }, ['c1'], ['c2']],
    ['which stays when IPv6 is down everywhere', { a: ['U', 'D v6'], b: ['U', 'D v6'] }, ['a1'], ['a2']],
    ['which stays when its IPv6 is new', { a: ['U', '? v6'], b: ['U', 'U v6'] }, ['a1'], []],
    ['which stays when its IPv6 is on standby', { a: ['U', '+U v6'], b: ['U', 'U v6'] }, ['a1'], []],
    ['which stays when its IPv6 on standby is forced down', { a: ['U', '!+D v6'], b: ['U', 'U v6'] }, ['a1'], []],
    ['which stays when its IPv6 on standby is drained', { a: ['U', '~+U v6'], b: ['U', 'U v6'] }, ['a1'], []],
    ['unless none has both', { a: ['U', 'D v6'], b: ['D', 'U v6'] }, ['a1'], ['b2']],
    ['unless all of IPv4 is down', { a: ['D'], b: ['D', 'U v6'] }, ['a1'], ['b2']],
    ['unless there is no IPv4', { a: ['U v6'], b: ['U v6'] }, [], ['a1']],
  ])('%s', (_, pools, ipv4, ipv6) => {
    expect(ask(pools).map(served)).toEqual([ipv4, ipv6])
  })

  test.each(['weighted', 'consistent'])(
    'and gets no IPv6 if all of it is forced down while %s serves two sites',
    (kind) => {
      const [, ipv6] = ask({ a: ['U', '!D v6'], b: ['U'] }, { ...NEAREST, steps: [{ kind }], answers: 1 })
      expect(ipv6).toMatchObject({ variants: [], empty: 'nodata' })
    },
  )

  test('the families are decided separately if the operator wants it', () => {
    const alone = { ...NEAREST, missingFamily: 'next_site' } as const
    expect(ask({ a: ['U'], b: ['U', 'U v6'] }, alone).map(served)).toEqual([['a1'], ['b2']])
  })

  test('clients stay at one site while it comes back, whichever family had failed', () => {
    for (const back of [
      ['U r1', 'U v6'],
      ['U', 'U v6 r1'],
    ]) {
      const [ipv4, ipv6] = ask({ a: back, b: ['U', 'U v6'] })
      expect(siteOfEachBucket(ipv6!)).toEqual(siteOfEachBucket(ipv4!))
      expect(ipv4!.variants.map(({ share }) => share.toFixed(1)).sort()).toEqual(['0.1', '0.9'])
    }
  })

  test.each([1, 2])(
    'clients get one site by their bucket if answers are picked by client (%s per answer)',
    (answers) => {
      const changes = { steps: [{ kind: 'consistent' }], answers, missingFamily: 'same_site' } as const
      const [ipv4, ipv6] = ask({ a: ['U', 'U v6', 'U v6'], b: ['U w3', 'U', 'U v6'], c: ['U v6', 'U'] }, changes)
      expect(new Set(siteOfEachBucket(ipv4!).split(' '))).toEqual(new Set(['a', 'b', 'c']))
      expect(siteOfEachBucket(ipv6!)).toBe(siteOfEachBucket(ipv4!))
    },
  )

  test('the weights of IPv4 apply if sites are drawn: a small site does not get all clients with IPv6', () => {
    const changes = { steps: [{ kind: 'weighted' }], answers: 1, missingFamily: 'same_site' } as const
    const [, ipv6] = ask({ old: ['U w99'], canary: ['U w1', 'U v6'] }, changes)
    const shares = ipv6!.variants.map(({ endpoints, share }) => [endpoints.length, share.toFixed(2)])
    expect(shares.sort()).toEqual([
      [0, '0.99'],
      [1, '0.01'],
    ])
  })
})

test('A and AAAA are decided again when an override ends on either family of their site', () => {
  const { service, health } = fixture({ a: ['!U', '!U v6'], b: ['U', 'U v6'] }, NEAREST)
  for (const ends of [
    [4000, 5000],
    [5000, 4000],
  ]) {
    const changesAt = Float64Array.of(...ends, 1000, 1000)
    for (const family of ['ipv4', 'ipv6'] as const) {
      expect(decide(service, family, placedAt(0, 1), { ...health, changesAt }).validUntil).toBe(4000)
    }
  }
})

test('AAAA depends on what could change A, also while IPv6 is decided separately', () => {
  const [, ipv6] = ask({ a: ['D/40', 'U v6'], b: ['D/40'] })
  expect(ipv6).toMatchObject({ ttl: 40, dependsOnClient: true })
})

test('A depends on the client if a nested service decides IPv6 by client', () => {
  const { service, health } = fixture({ a: ['U', 'U v6'], b: ['U v6'] }, { steps: [{ kind: 'nearest' }] })
  const pool = { site: 0, siteName: 'all', endpoints: [], nested: { service, weight: 1 } }
  const outer: Service = { ...service, name: 'outer', missingFamily: 'same_site', pools: [pool] }
  expect(decide(outer, 'ipv4', placedAt(0, 1), health).dependsOnClient).toBe(true)
})

test('the explanation shows that IPv6 follows, and why a site was passed over', () => {
  const [, ipv6] = ask({ a: ['U'], b: ['U', 'U v6'] })
  expect(ipv6!.trace.map(({ text }) => text)).toContain(
    'IPv6 follows IPv4 to the same site (missing_family: same_site); no IPv6 address at a',
  )
  expect(ipv6!.leftOut.map(({ reason }) => reason)).toEqual(['it is in tier 2; tier 1 (a) serves'])
  const [ipv4] = ask({ a: ['U', 'D v6'], b: ['U', 'U v6'] })
  expect(ipv4!.leftOut.map(({ reason }) => reason)).toEqual(['the IPv6 of a fails, and another site has both families'])
})

test('A and AAAA lead to different sites only if no site has both families up', async () => {
  const fixtures = fc
    .constantFrom<Step['kind'][]>(['nearest'], ['failover'], ['nearest', 'consistent'])
    .chain(anyFixture)
  await fc.assert(
    fc.property(fixtures, anyClient, ({ service: any, health: table }, client) => {
      // Without ramps, because clients that wait for a site are answered as if it were down.
      const health = mapHealth(table, (cell) => (cell.limit?.percent > 0 ? { ...cell, limit: undefined } : cell))
      const service: Service = { ...any, missingFamily: 'same_site', minAnswers: 1, panic: 0 }
      const [ipv4, ipv6] = (['ipv4', 'ipv6'] as const).map((family) => decide(service, family, client, health))
      const sites = [ipv4, ipv6].map((decision) => new Set(siteOfEachBucket(decision!).replaceAll('-', '').split(' ')))
      const together = new Set([...sites[0]!, ...sites[1]!].filter((site) => site !== ''))
      if (ipv4!.basis !== 'up' || ipv4!.variants.length > 1 || together.size < 2) return
      const hasBoth = service.pools.some(({ site }) => {
        const only = { ...service, pools: service.pools.filter((pool) => pool.site === site), steps: [] }
        return (['ipv4', 'ipv6'] as const).every((family) => {
          const { basis, variants } = decide({ ...only, missingFamily: 'next_site' }, family, client, health)
          return basis === 'up' && variants.length > 0
        })
      })
      expect(hasBoth).toBe(false)
    }),
    { numRuns: 300 },
  )
})

/** The site of the first address, for each bucket of clients; `-` for none. */
function siteOfEachBucket({ variants, buckets }: Decision): string {
  const sites = variants.map(({ endpoints: [first] }) => first?.id.split('/')[1] ?? '-')
  return buckets === undefined ? sites.join(' ') : [...buckets].map((number) => sites[number]).join(' ')
}

test('the TTL of AAAA counts a site that fills up only that family, and no farther one', () => {
  const { service, health } = fixture(
    { a: ['U/40', 'U/40', 'U/40 v6'], b: ['U/40', 'U/7 v6'], c: ['U/3', 'U/3 v6'] },
    { steps: [{ kind: 'nearest' }], missingFamily: 'same_site', answers: 2, minAnswers: 2, ttl: { min: 1, max: 60 } },
  )
  const [a, aaaa] = ['ipv4', 'ipv6'].map((family) => decide(service, family, placedAt(0, 1), health))
  expect([served(a), a.ttl]).toEqual([['a1', 'a2'], 40])
  expect([served(aaaa), aaaa.ttl]).toEqual([['a3', 'b2'], 7])
  health.changesAt[4] = 5000
  expect(decide(service, 'ipv6', placedAt(0, 1), health).validUntil).toBe(5000)
})

test('the TTL of AAAA counts a farther site if the site that fills it up shares its clients', () => {
  const { service, health } = fixture(
    { a: ['U/40', 'U/40', 'U/40 v6'], b: ['U/40', 'U/40 v6'], c: ['D/7', 'U/40 v6'] },
    { ...NEAREST, answers: 2, minAnswers: 2, ttl: { min: 1, max: 60 } },
  )
  const ttl = () => decide(service, 'ipv6', placedAt(0, 1, 2), health).ttl
  expect(ttl()).toBe(40)
  markEndpoint(health, 3, { isSharing: true })
  expect(ttl()).toBe(7)
})

test('the TTL of AAAA counts the last resort, as that of A does', () => {
  const all = fixture(
    { a: ['D/40', 'D/40 v6'], sorry: ['U/7', 'U/7 v6'] },
    { missingFamily: 'same_site', ttl: { min: 1, max: 60 } },
  )
  const [own, sorry] = all.service.pools
  const nested = { service: { ...all.service, name: 'sorry', pools: [sorry] }, weight: 0 }
  const service = { ...all.service, pools: [own, { ...sorry, site: -1, endpoints: [], nested, isLastResort: true }] }
  expect(['ipv4', 'ipv6'].map((family) => decide(service, family, placedAt(0), all.health).ttl)).toEqual([7, 7])
  all.health.changesAt[3] = 5000
  expect(decide(service, 'ipv6', placedAt(0), all.health).validUntil).toBe(5000)
})

test("an AAAA answer of another site has the shortest TTL if the client's rule ends soon", () => {
  const { service, health } = fixture(
    { a: ['U', 'D v6'], b: ['D', 'U v6'] },
    { steps: [{ kind: 'nearest' }], missingFamily: 'same_site', ttl: { min: 5, max: 60 } },
  )
  const decision = decide(service, 'ipv6', { ...placedAt(0, 1), endsSoon: true }, health)
  expect([served(decision), decision.ttl]).toEqual([['b2'], 5])
})
