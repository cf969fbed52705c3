import { type Override, overrideOwner, readOverrideTarget } from '@windrose/overrides'
import { formatOverrideTarget } from '@windrose/text'
import type { AddressedConfiguration } from './address-layout.ts'
import { FollowedOverrides, followOverrides } from './followed-overrides.ts'

/**
 * The addresses by `service/site`. A service that is written `name=steered` has that steered name, and `name@team` that team.
 * A source lists the addresses that begin with `pod`.
 */
type Pools = Record<string, readonly (number | string)[]>

function configure(pools: Pools): AddressedConfiguration {
  const all = Object.entries(pools).map(([key, addresses]) => {
    const [, name, steered, team, site] = /^([^=@/]+)(?:=([^@/]+))?(?:@([^/]+))?\/(.+)$/.exec(key)!
    return { name, steered, team, site, addresses }
  })
  const groups = [...Map.groupBy(all, ({ name }) => name).values()]
  return {
    sites: [...new Set(all.map(({ site }) => site))].map((name) => ({ name })),
    services: groups.map((some, index) => ({
      name: some[0].name,
      index,
      pools: some.map(({ site }) => ({ siteName: site })),
    })),
    steeredNames: groups.map(([{ steered }]) => steered),
    endpoints: all.flatMap(({ name, site, addresses }) =>
      addresses.map((host) => ({
        endpoint: { id: `${name}/${site}/${host}`, label: `${host}`, ...(/^pod/.test(host) && { source: 'k8s' }) },
      })),
    ),
    teams: ['shop', 'mail'].map((name) => ({
      name,
      services: all.flatMap((entry) => (entry.team === name ? entry.name : [])),
    })),
    templates: [],
    hosts: [],
  }
}

function overrideOf(text: string, { sites, services, endpoints }: AddressedConfiguration, more = {}): Override {
  const names = (some) => some.map(({ name }) => name)
  const known = { sites: names(sites), services: names(services), teams: ['shop'], teamOf: () => 'shop' }
  const { target } = readOverrideTarget(text, { ...known, endpoints: endpoints.map(({ endpoint }) => endpoint.id) })
  return { id: text, target, action: 'drain', reason: '', author: 'al', createdAt: 0, ...more }
}

const formatAll = (shown: readonly Override[]): string =>
  shown.map(({ target }) => formatOverrideTarget(target)).join(' ')

/** The targets after each change. A server that restarts, and a plan, must find the same as one that reloads. */
function follow(text: string, first: Pools, changes: readonly Pools[], more = {}): readonly string[] {
  let before = configure(first)
  const made = overrideOf(text, before, more)
  const server = new FollowedOverrides(before)
  server.update([made], [], [])
  return changes.map(configure).map((after) => {
    const restarted = new FollowedOverrides(after)
    restarted.update([made], [], [JSON.parse(JSON.stringify(server.notes ?? null))])
    const planned = followOverrides(server.show(made), before, after)
    server.adopt(after)
    server.update([made], [], [])
    before = after
    expect([restarted.show(made), planned]).toEqual([server.show(made), server.show(made)])
    return formatAll(server.show(made))
  })
}

const DB = { 'db/fra': [1, 2], 'db/iad': [3] }
const range = (from: number, length: number): number[] => Array.from({ length }, (_, i) => from + i)

test.each([
  ['db/fra', 'a renamed service', { 'sql/fra': [1, 2], 'sql/iad': [3] }, 'sql/fra'],
  ['db/fra', 'a renamed site', { 'db/muc': [1, 2], 'db/iad': [3] }, 'db/muc'],
  ['db/fra/2', 'a rename of both', { 'sql/muc': [1, 2], 'sql/iad': [3] }, 'sql/muc/2'],
  ['db', 'a rename of both', { 'sql/muc': [1, 2], 'sql/iad': [3] }, 'service:sql'],
  ['fra', 'a rename of both', { 'sql/muc': [1, 2], 'sql/iad': [3] }, 'site:muc'],
  ['*/fra', 'a renamed site', { 'db/muc': [1, 2], 'db/iad': [3] }, '*/muc'],
  ['db/fra', 'a rename that also changes addresses', { 'sql/fra': [2, 4, 5], 'sql/iad': [3] }, 'sql/fra'],
  ['db/fra', 'a rename whose old name is used again', { 'old/fra': [1, 2], 'db/fra': [7] }, 'db/fra old/fra'],
  ['fra', 'a split', { 'db/fra1': [1], 'db/fra2': [2], 'db/iad': [3] }, 'site:fra1 site:fra2'],
  ['fra', 'a merge under a new name', { 'db/eu': [1, 2, 3] }, 'db/eu/1 db/eu/2'],
])('a drain of %s follows %s, and the way back', (text, _, pools, expected) => {
  const made = formatAll([overrideOf(text, configure(DB))])
  expect(follow(text, DB, [pools, DB])).toEqual([expected, made])
})

const HOLD = { author: 'windrose' }

describe.each([
  ['get a successor', { 'db/fra': [9], 'db/iad': [1, 2, 3] }, 'db/fra db/iad/1 db/iad/2'],
  ['replace those that were there', { 'db/fra': [9], 'db/iad': [1, 2] }, 'db/fra db/iad'],
  ['leave an empty pool', { 'db/fra': [], 'db/iad': [1, 2] }, 'db/fra db/iad'],
  ['are all that is left', { 'db/iad': [1, 2] }, 'db/iad'],
  ['join those that were there', { 'db/iad': [1, 2, 3] }, 'db/iad/1 db/iad/2'],
  ['are swapped with those that were there', { 'db/fra': [3], 'db/iad': [1, 2] }, 'db/iad'],
])('when addresses move to a site that was there before, and %s', (_, pools, held) => {
  test.each(['site:fra', 'db/fra', '*/fra', 'db/fra/1'])('a drain or a forced "down" of %s stays', (text) => {
    for (const action of ['drain', 'down'])
      expect(follow(text, DB, [pools, pools, DB], { action })).toEqual([text, text, text])
  })

  test('a hold covers each address that may have the old data', () => {
    expect(follow('db/fra', DB, [pools, pools], HOLD)).toEqual([held, held])
  })
})

test('a hold follows a swap and a merge back', () => {
  for (const pools of [{ 'db/fra': [3], 'db/iad': [1, 2] }, { 'db/iad': [1, 2, 3] }])
    expect(follow('db/fra', DB, [pools, DB], HOLD).at(-1)).toBe('db/fra')
})

test('a drain follows a start with other names and a state file without notes', () => {
  const made = overrideOf('db/fra', configure(DB))
  const server = new FollowedOverrides(configure({ 'sql/fra': [1] }), ['db/fra/1'])
  server.update([made], [], [])
  expect(formatAll(server.show(made))).toBe('sql/fra')
})

test('a configuration that is too large to note moves a drain only if its name is gone', () => {
  const rest = { 'web/iad': range(100, 33_000) }
  const changes = [
    { ...rest, 'db/fra': [9], 'db/iad': [1, 2] },
    { ...rest, 'db/muc': [9], 'db/iad': [1, 2] },
  ]
  expect(follow('db/fra', { ...rest, ...DB }, changes)).toEqual(['db/fra', 'db/muc'])
})

const BIG = { 'web/fra': range(0, 33), 'web/iad': range(100, 40) }
const TWO = { 'web/fra': [1, 2], 'web/iad': [3, 4] }
const each = (pool: string, addresses: readonly number[]): string =>
  addresses.map((host) => `${pool}/${host}`).join(' ')

test.each([
  ['fra', 'a large site is removed but for one address', BIG, { 'web/eu': [0, ...range(100, 40)] }, 'web/eu/0'],
  [
    'fra',
    'a large site joins a small one',
    { ...BIG, 'web/iad': [99] },
    { 'web/eu': [...range(0, 33), 99] },
    each('web/eu', range(0, 33)),
  ],
  ['fra', 'its site is replaced but for one address', TWO, { 'web/muc': [8, 9], 'web/eu': [1, 3, 4] }, 'web/eu/1'],
  ['web/fra', 'a merge comes with a new pool', TWO, { 'web/eu': [1, 2, 3, 4], 'blog/eu': [7] }, 'web/eu/1 web/eu/2'],
  ['fra', 'two sites merge under a new name', TWO, { 'web/eu': [1, 2, 3, 4], 'web/syd': [7] }, 'web/eu/1 web/eu/2'],
])('a drain of %s spares the addresses that served when %s', (text, _, first, pools, expected) => {
  expect(follow(text, first, [pools])).toEqual([expected])
})

test('a drain spares the addresses that served under its old name when its own come back there', () => {
  const away = [{ 'old/fra': [1, 2] }, { 'old/fra': [1, 2], 'db/fra': [7] }]
  expect(follow('db/fra', DB, [...away, { 'db/fra': [1, 2, 7] }]).at(-1)).toBe('db/fra/1 db/fra/2')
  const made = overrideOf('db/fra', configure(DB))
  const server = new FollowedOverrides(configure(DB))
  for (const pools of [DB, ...away, { 'db/fra': [7] }, { 'db/fra': [1, 7] }]) {
    server.adopt(configure(pools))
    server.update([made], [], [])
  }
  expect(formatAll(server.show(made))).toBe('db/fra/1')
})

test('a drain takes a renamed pool with its new addresses, whatever else is removed', () => {
  expect(follow('web/fra', TWO, [{ 'www/fra': [1, 2, 9] }])).toEqual(['www/fra'])
})

test.each([
  ['another pool is removed', { 'web/fra': [1, 2, 'pod1'], 'old/fra': [7] }, { 'www/fra': [1, 2] }],
  ['a source lists most', { 'web/fra': ['pod', 1, ...range(0, 200).map((i) => `pod${i}`)] }, { 'www/fra': [1] }],
])('configured addresses beside those of a source follow a rename when %s', (_, first, pools) => {
  expect(follow('web/fra', first, [pools])).toEqual(['www/fra'])
})

test.each(['pod1', 7])(
  'configured addresses beside those of a source follow a rename although the old name has %s',
  (address) => {
    const changes = [{ 'www/fra': [1], 'web/fra': [address] }]
    expect(follow('web/fra', { 'web/fra': [1, 'pod1'] }, changes)).toEqual(['web/fra www/fra'])
  },
)

describe('the drain of a pool of a source', () => {
  const API = { 'api/fra': ['pod5'] }
  /** Each change is a new configuration, but the last one is a new list of the source. */
  function register(...changes: readonly Pools[]): string {
    const first = configure({ ...API, 'web/fra': ['pod1', 'pod2'], 'old/fra': [7] })
    const made = overrideOf('web/fra', first)
    const server = new FollowedOverrides(first)
    server.update([made], [], [])
    for (const [i, after] of changes.map(configure).entries()) {
      server.adopt(after, i < changes.length - 1 ? undefined : [...after.endpoints.keys()])
      server.passTime(0)
      server.update([made], [], [])
    }
    return formatAll(server.show(made))
  }

  test('follows when its addresses register under the new name', () => {
    expect(register({ ...API, 'www/fra': [] }, { ...API, 'www/fra': ['pod1', 'pod3'] })).toBe('www/fra')
  })

  test.each([
    ['that was there before', [API, { ...API, 'blog/fra': [9] }, { 'api/fra': ['pod5', 'pod1'], 'blog/fra': [9] }]],
    ['that came later', [API, { ...API, 'blog/fra': [] }, { ...API, 'blog/fra': ['pod1'] }]],
    [
      'beside its new name',
      [
        { ...API, 'www/fra': [] },
        { 'api/fra': ['pod5', 'pod1'], 'www/fra': [] },
      ],
    ],
  ])('does not follow an address that is used again in a pool %s', (_, changes) => {
    expect(register(...changes)).toBe('web/fra')
  })

  test('spares the addresses that have served in the pool that replaced it', () => {
    const changes = [[], ['pod8'], ['pod8', 'pod1']].map((pods) => ({ 'blog/fra': pods }))
    expect(register(...changes)).toBe('blog/fra/pod1')
  })
})

test('500 drains among 1,000 services are all noted', () => {
  const pools = range(0, 3000).map((i) => [`s${i % 1000}/site${Math.floor(i / 1000)}`, [2 * i, 2 * i + 1]])
  const configuration = configure(Object.fromEntries(pools))
  const drain = overrideOf('s0/site0', configuration)
  const server = new FollowedOverrides(configuration)
  server.update(
    range(0, 500).map((i) => ({ ...drain, id: `d${i}`, target: { ...drain.target, service: `s${i}` } })),
    [],
    [],
  )
  expect(Object.keys(server.notes.trails)).toHaveLength(500)
  expect(JSON.stringify(server.notes).length).toBeLessThan(128 * 1024)
})

test('a hold whose addresses join another pool stays a hold, and names that pool', () => {
  const before = configure(TWO)
  const after = configure({ 'web/iad': [1, 3, 4] })
  const shown = followOverrides([overrideOf('web/fra', before, { author: 'windrose' })], before, after)
  expect(shown.map((drain) => [formatAll([drain]), overrideOwner(drain), drain.reason.split(': ').at(-1)])).toEqual([
    ['web/iad/1', 'hold', 'windrose failback web/iad'],
  ])
})

test('a forced "down" follows two renames in a row, and a forced "up" none', () => {
  const changes = [{ 'sql/fra': [1] }, { 'sql/fra': [1, 8] }, { 'sql/fra': [8] }, { 'pg/muc': [8] }]
  expect(follow('db/fra', { 'db/fra': [1] }, changes, { action: 'down' }).at(-1)).toBe('pg/muc')
  expect(follow('db/fra', { 'db/fra': [1] }, changes, { action: 'up' }).at(-1)).toBe('db/fra')
})

test('a drain stays with a pool that gets other addresses, or gives one away', () => {
  const changes = [
    { 'db/fra': [1], 'db/iad': [2, 3] },
    { 'db/fra': [9], 'db/iad': [2, 3] },
  ]
  expect(follow('db/fra', DB, changes)).toEqual(['db/fra', 'db/fra'])
})

test('a drain does not follow addresses that were removed into a service that gets them later', () => {
  expect(follow('db/fra', DB, [{ 'db/iad': [3] }, { 'db/iad': [3], 'new/fra': [1, 2] }])).toEqual(['db/fra', 'db/fra'])
})

test('a drain that has followed a service does not return to another one with the old name when its own is removed', () => {
  const changes = [{ 'old/fra': [1, 2] }, { 'old/fra': [1, 2], 'db/fra': [7] }, { 'db/fra': [7] }]
  expect(follow('db/fra', DB, changes)).toEqual(['old/fra', 'old/fra', 'old/fra'])
})

test.each([
  ['is renamed', { 'www=w/fra': [1], 'api=a/fra': [1] }, 'www/fra'],
  ['is renamed with its steered name', { 'www=x/fra': [1], 'api=a/fra': [1] }, 'www/fra'],
  ['is removed', { 'api=a/fra': [1] }, 'web/fra'],
  ['is removed while the site is renamed', { 'api=a/muc': [1] }, 'web/fra'],
  ['has its site renamed', { 'web=w/muc': [1], 'api=a/muc': [1] }, 'web/muc'],
  ['is renamed together with the other', { 'rest=a/fra': [1], 'www=w/fra': [1] }, 'www/fra'],
  ['is removed while the other is renamed', { 'rest=a/fra': [1] }, 'web/fra'],
])('a drain does not reach another service behind the same ingress when its own %s', (_, pools, expected) => {
  expect(follow('web/fra', { 'web=w/fra': [1], 'api=a/fra': [1] }, [pools])).toEqual([expected])
})

test('a drain finds its service among a thousand behind one ingress', () => {
  const crowd = Object.fromEntries(range(0, 1000).map((i) => [`s${i}=n${i}/fra`, [1]]))
  expect(follow('web/fra', { ...crowd, 'web=w/fra': [1] }, [{ ...crowd, 'www=w/fra': [1] }, crowd])).toEqual([
    'www/fra',
    'www/fra',
  ])
})

test("a team's drain follows only to services of that team", () => {
  const first = { 'web@shop/fra': [1] }
  const more = { author: 'ci (team shop)' }
  expect(follow('web/fra', first, [{ 'www@shop/fra': [1] }], more)).toEqual(['www/fra'])
  expect(follow('web/fra', first, [{ 'www@mail/fra': [1] }], more)).toEqual(['web/fra'])
  expect(follow('web/fra', first, [{ 'www/fra': [1] }], more)).toEqual(['web/fra'])
  expect(follow('team:shop/fra', first, [{ 'web@shop/muc': [1] }], more)).toEqual(['team:shop/muc'])
})

test('the drain of a site with 5,000 endpoints is noted in eight octets for each, and follows', () => {
  const at = (site: string): Pools => ({ [`web/${site}`]: range(0, 5000), 'web/iad': [9999] })
  const server = new FollowedOverrides(configure(at('fra')))
  server.update([overrideOf('fra', configure(at('fra')))], [], [])
  expect(JSON.stringify(server.notes).length).toBeLessThan(8 * 5000 + 1024)
  expect(follow('fra', at('fra'), [at('muc')])).toEqual(['site:muc'])
})

test('5,000 drains of single endpoints all follow, and leave room in the notes for a hold', () => {
  const at = (site: string): AddressedConfiguration => configure({ [`web/${site}`]: range(0, 5000) })
  const hold = overrideOf('web/fra', at('fra'), { author: 'windrose' })
  const drains = range(0, 5000).map((i) => ({
    ...hold,
    id: `alert-${i}`,
    target: { ...hold.target, kind: 'endpoint', endpoint: `${i}` },
  }))
  const server = new FollowedOverrides(at('fra'))
  server.update(drains, [], [])
  server.update([...drains, hold], [], [])
  server.adopt(at('muc'))
  server.update([...drains, hold], [], [])
  expect(drains.every((drain) => server.show(drain)[0].target.site === 'muc')).toBe(true)
  expect(JSON.stringify(server.notes).length).toBeLessThan(300_000)
  expect(Object.keys(server.notes.trails)).toContain(hold.id)
})

test('the next version of the drain of alerts stands where the last one stood', () => {
  const first = overrideOf('db/fra', configure(DB))
  const next = { ...first, id: 'next', alerts: { replaces: [first.id] } }
  const server = new FollowedOverrides(configure(DB))
  server.update([first], [], [])
  server.adopt(configure({ 'sql/fra': [1, 2] }))
  server.update([first], [], [])
  server.update([next], [], [])
  expect(formatAll(server.show(next))).toBe('sql/fra')
})
