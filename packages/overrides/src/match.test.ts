import type { OverrideTarget } from '@windrose/text'
import { matchGlob } from '@windrose/text'
import fc from 'fast-check'
import { findUnmatched, matchesOverride, matchOverrides, rankOverrides } from './match.ts'
import type { Override } from './override.ts'
import { readOverrideTarget } from './target.ts'

const known = {
  sites: ['fra', 'iad', 'web2'],
  services: ['web', 'web2', 'api'],
  teams: ['shop'],
  teamOf: (service) => (service === 'web' ? 'shop' : undefined),
  endpoints: ['web/fra/192.0.2.10', 'web/fra/2001:db8::10', 'web/iad/198.51.100.10', 'api/fra/cdn.example.net.'],
}

function targetOf(text: string): OverrideTarget {
  const read = readOverrideTarget(text, known)
  if ('problem' in read) throw new Error(read.problem)
  return read.target
}

let count = 0
function override(text: string, change: Partial<Override> = {}): Override {
  count++
  return {
    id: `o${count}`,
    target: targetOf(text),
    action: 'down',
    reason: '',
    author: '',
    createdAt: count,
    ...change,
  }
}

describe('a pattern', () => {
  test.each([
    ['fra', 'fra', true],
    ['fra', 'fra1', false],
    ['fra', 'xfra', false],
    ['fra*', 'fra', true],
    ['fra*', 'fra12', true],
    ['*', '', true],
    ['f*a', 'fa', true],
    ['f*a', 'f', false],
    ['aa*aa', 'aaa', false],
    ['*b*b*', 'b', false],
    ['*b*b*', 'xbxbx', true],
    ['a*b*c', 'abbc', true],
    ['a*b*c', 'acb', false],
    ['192.0.2.*', '192.0.2.10', true],
    ['192.0.2.*', '192x0x2x10', false],
  ])('%s against %s: %s', (pattern, text, fits) => expect(matchGlob(pattern, text)).toBe(fits))

  test('a pattern matches the same texts as the equivalent regular expression', async () => {
    const texts = fc.string({ unit: fc.constantFrom('a', 'b', '*'), maxLength: 8 })
    const plain = fc.string({ unit: fc.constantFrom('a', 'b'), maxLength: 8 })
    await fc.assert(
      fc.property(texts, plain, (pattern, text) => {
        expect(matchGlob(pattern, text)).toBe(new RegExp(`^${pattern.replaceAll('*', '.*')}$`).test(text))
      }),
    )
  })
})

describe('an override applies to', () => {
  test.each([
    ['fra', 'web/fra/192.0.2.10', true],
    ['fra', 'web/iad/198.51.100.10', false],
    ['web', 'web/iad/198.51.100.10', true],
    ['web', 'api/fra/cdn.example.net.', false],
    ['web/fra', 'web/fra/192.0.2.10', true],
    ['web/fra', 'api/fra/cdn.example.net.', false],
    ['*/fra', 'api/fra/cdn.example.net.', true],
    ['web/fra/192.0.2.10', 'web/fra/192.0.2.10', true],
    ['web/fra/192.0.2.10', 'web/fra/2001:db8::10', false],
    ['web/fra/2001:*', 'web/fra/2001:db8::10', true],
    ['*/*/192.0.2.10', 'web/fra/192.0.2.10', true],
  ])('%s includes %s: %s', (text, endpoint, spoken) => {
    expect(matchesOverride(targetOf(text), endpoint)).toBe(spoken)
  })
})

describe('among several overrides', () => {
  const endpoint = 'web/fra/192.0.2.10'
  test.each([
    [['fra', 'web'], 'web'],
    [['web', 'fra'], 'web'],
    [['web/fra', 'web'], 'web/fra'],
    [['web/fra/192.0.2.10', 'web/fra', 'web', 'fra'], 'web/fra/192.0.2.10'],
    [['iad', 'api'], undefined],
  ])('among overrides of %j, %s applies', (texts, winner) => {
    const overrides = texts.map((text) => override(text))
    const expected = winner === undefined ? undefined : overrides[texts.indexOf(winner)]
    expect(rankOverrides(overrides, 0)(endpoint)).toBe(expected)
    expect(rankOverrides(overrides.toReversed(), 0)(endpoint)).toBe(expected)
  })

  test('the next override applies from the millisecond in which one expires', () => {
    const lasting = override('web/fra', { action: 'drain' })
    const passing = override('web/fra', { action: 'down', expiresAt: 1000 })
    expect(rankOverrides([lasting, passing], 999)(endpoint)).toBe(passing)
    expect(rankOverrides([lasting, passing], 1000)(endpoint)).toBe(lasting)
  })

  test('of several overrides on the same target the strongest decides, whichever was made last: down, then drain, then up', () => {
    const [down, drain, up] = (['down', 'drain', 'up'] as const).map((action, i) =>
      override('web/fra', { id: `${i}`, action, createdAt: -i }),
    )
    expect(rankOverrides([up!, drain!, down!], 0)(endpoint)).toBe(down)
    expect(rankOverrides([up!, drain!], 0)(endpoint)).toBe(drain)
  })

  test('a drain does not hide a wider down, but a narrower up does', () => {
    const down = override('fra')
    const up = override('web/fra', { action: 'up' })
    const drain = override(endpoint, { action: 'drain' })
    expect(rankOverrides([drain, down], 0)(endpoint)).toBe(down)
    expect(rankOverrides([up, down], 0)(endpoint)).toBe(up)
    expect(rankOverrides([drain, up, down], 0)(endpoint)).toBe(drain)
  })

  test('finds overrides that match no endpoint, and no others', () => {
    const lost = { ...override('web/fra'), id: 'lost', target: { kind: 'site', site: 'old*' } } as const
    expect(findUnmatched([override('fra'), lost], known.endpoints)).toEqual([lost])
  })
})

describe('the target of an override', () => {
  test.each<[string, OverrideTarget]>([
    ['fra', { kind: 'site', site: 'fra' }],
    ['api', { kind: 'service', service: 'api' }],
    ['f*', { kind: 'site', site: 'f*' }],
    ['a*', { kind: 'service', service: 'a*' }],
    ['site:web2', { kind: 'site', site: 'web2' }],
    ['service:web2', { kind: 'service', service: 'web2' }],
    ['web/fra', { kind: 'pool', service: 'web', site: 'fra' }],
    ['*/fra', { kind: 'pool', service: '*', site: 'fra' }],
    ['web/fra/2001:db8::10', { kind: 'endpoint', service: 'web', site: 'fra', endpoint: '2001:db8::10' }],
    ['*/*/192.0.2.10', { kind: 'endpoint', service: '*', site: '*', endpoint: '192.0.2.10' }],
  ])('the override target %s is accepted', (text, target) => {
    const read = readOverrideTarget(text, known)
    expect(read).toMatchObject({ target })
  })

  test.each([
    ['fre', 'no site or service is named "fre"; did you mean "fra"?'],
    ['afr', 'no site or service is named "afr"; expected one of fra, iad, web2, web, web2, api'],
    ['web2', '"web2" matches both a site and a service; write site:web2 or service:web2'],
    ['w*', '"w*" matches both a site and a service; write site:w* or service:w*'],
    ['x*', '"x*" matches no site and no service; write site:x* or service:x*'],
    ['site:ida', 'no site is named "ida"; did you mean "iad"?'],
    ['service:wbe', 'no service is named "wbe"; did you mean "web"?'],
    ['wep/fra', 'no service is named "wep"; did you mean "web"?'],
    ['web/fro', 'no site is named "fro"; did you mean "fra"?'],
    ['api/iad', 'service "api" has no pool at site "iad"; it has fra'],
    ['api/iad/192.0.2.10', 'service "api" has no pool at site "iad"; it has fra'],
    ['web2/fra', 'service "web2" has no pool at site "fra"; it has none'],
    ['web/fra/192.0.2.11', 'pool "web/fra" has no endpoint "192.0.2.11"; did you mean "192.0.2.10"?'],
    ['web/', '"web/" has an empty part; write a site, a service, service/site or service/site/endpoint'],
    ['', '"" has an empty part; write a site, a service, service/site or service/site/endpoint'],
    ['web/fra/', '"web/fra/" has an empty part; write a site, a service, service/site or service/site/endpoint'],
  ])('the override target %s is refused with a suggestion', (text, problem) => {
    expect(readOverrideTarget(text, known)).toEqual({ problem })
  })

  test('a pool that is another service stands for that service, at any depth; a service of services names its pools', () => {
    const nested = new Map([
      ['outer/eu', 'web'],
      ['outer/fra', 'api'],
      ['top/all', 'outer'],
      ['top/fra', 'outer/fra'],
      ['top/iad', 'web/iad'],
    ])
    const all = { ...known, services: [...known.services, 'outer', 'top'], nested }
    expect(readOverrideTarget('outer/fra', all)).toEqual({
      target: { kind: 'service', service: 'api' },
      warning: 'outer/fra is the service "api": this holds wherever api is used',
    })
    expect(readOverrideTarget('outer/eu', all)).toMatchObject({ target: { kind: 'service', service: 'web' } })
    expect(readOverrideTarget('top/fra', all)).toMatchObject({ target: { kind: 'service', service: 'api' } })
    expect(readOverrideTarget('top/iad', all)).toMatchObject({ target: { kind: 'pool', service: 'web', site: 'iad' } })
    const problem = 'service "outer" consists of other services; name one of its pools: outer/eu, outer/fra'
    for (const text of ['outer', 'service:outer', 'top/all']) expect(readOverrideTarget(text, all)).toEqual({ problem })
    expect(readOverrideTarget('outer/eu/192.0.2.10', all)).toEqual({
      problem: '"outer/eu/192.0.2.10" is in the service "web"; write web/fra/192.0.2.10',
    })
    expect(readOverrideTarget('top/iad/192.0.2.10', all)).toEqual({
      problem: '"top/iad/192.0.2.10" is in the service "web"; write web/iad/ADDRESS',
    })
  })

  test.each([
    ['site:x*', 'site:x* matches no endpoint now'],
    ['site:iad2*', 'site:iad2* matches no endpoint now'],
    ['web/x*', 'web/x* matches no endpoint now'],
    ['web/fra/10.*', 'web/fra/10.* matches no endpoint now'],
  ])('a pattern %s that matches nothing is accepted with a warning', (text, warning) => {
    const read = readOverrideTarget(text, known)
    expect(read).toEqual({ target: expect.anything(), warning })
  })

  test.each(['fra', 'web', 'f*', 'web/fra/192.*'])('%s matches an endpoint and gives no warning', (text) => {
    expect(readOverrideTarget(text, known)).not.toHaveProperty('warning')
  })
})

test('looking up the overrides of an endpoint finds the same ones as trying each', async () => {
  const service = fc.constantFrom('web', 'api', 'w*')
  const site = fc.constantFrom('fra', 'web', '*')
  const endpoint = fc.constantFrom('192.0.2.1', 'cdn.', 'cdn./192.0.2.1', '*1')
  const target = fc.oneof(
    fc.record({ kind: fc.constant('site'), site }),
    fc.record({ kind: fc.constant('team'), team: fc.constantFrom('shop', 'pay'), site }),
    fc.record({ kind: fc.constant('service'), service }),
    fc.record({ kind: fc.constant('pool'), service, site }),
    fc.record({ kind: fc.constant('endpoint'), service, site, endpoint }),
  )
  await fc.assert(
    fc.property(fc.array(target), fc.tuple(service, site, endpoint), (targets, parts) => {
      const overrides = targets.map((named) => override('fra', { target: named }))
      const id = parts.join('/')
      expect(matchOverrides(overrides, known.teamOf)(id)).toEqual(
        overrides.filter((candidate) => matchesOverride(candidate.target, id, known.teamOf)),
      )
    }),
    { numRuns: 400 },
  )
})

test.each(['web/fra', 'web/fra/192.0.2.10'])(
  'a drain of %s does not hide that manual failback holds the pool',
  (text) => {
    const drain = override(text, { action: 'drain', id: 'a' })
    const hold = override('web/fra', { action: 'drain', author: 'windrose' })
    expect(rankOverrides([drain, hold], 0)('web/fra/192.0.2.10')).toBe(hold)
  },
)

test("no overrides of a team give an endpoint more traffic than the platform's allow", async () => {
  const targets = fc.constantFrom('fra', 'team:shop/fra', 'web', 'web/fra', 'web/fra/192.0.2.10')
  const kinds = fc.constantFrom(
    { action: 'up' },
    { action: 'down' },
    { action: 'drain' },
    { action: 'drain', percent: 25 },
  )
  const by = (author) =>
    fc.array(
      fc.tuple(targets, kinds).map(([text, kind]) => override(text, { ...kind, author })),
      { maxLength: 3 },
    )
  const keptOut = (overrides) => {
    const { action = 'up', percent = 100 } = rankOverrides(overrides, 0, known.teamOf)('web/fra/192.0.2.10') ?? {}
    return { up: 0, drain: percent, down: 101 }[action]
  }
  await fc.assert(
    fc.property(by('sre'), by('ci (team shop)'), (platform, team) => {
      expect(keptOut([...platform, ...team])).toBeGreaterThanOrEqual(keptOut(platform))
    }),
    { numRuns: 1000 },
  )
})

test.each([
  [undefined, undefined, 'sre'],
  [25, 25, 'sre'],
  [25, undefined, 'ci (team shop)'],
])(
  "of the platform's drain with the percentage %s and a team's narrower one with %s, that of %s applies",
  (wide, narrow, author) => {
    const platform = override('fra', { action: 'drain', percent: wide, author: 'sre' })
    const team = override('web/fra', { action: 'drain', percent: narrow, author: 'ci (team shop)' })
    expect(rankOverrides([team, platform], 0)('web/fra/192.0.2.10').author).toBe(author)
  },
)
