import { readAddress, readPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { explainOrder } from '../client-maps/explain-order.ts'
import { locate } from '../places/locate.ts'
import { compileMap, findClass } from '../testing/areas.ts'
import { makeDatabase } from '../testing/mmdb.ts'
import { Learner } from './learn.ts'
import { formatLearnt, groupRows, readLearnt } from './learnt-map.ts'
import { placeClient } from './place-client.ts'

const SITES = [
  { name: 'fnc', index: 0, latitude: 37.5, longitude: -122, bias: 0 },
  { name: 'sin', index: 1, latitude: 1.3, longitude: 103.8, bias: 0 },
]
const BEIJING = { country_code: 'CN', latitude: 40, longitude: 116 }
const DATABASES = [
  makeDatabase({ '1.0.0.0/8': BEIJING, '2400::/16': BEIJING, '2.0.0.0/8': { ...BEIJING, country_code: 'MN' } }),
  makeDatabase({ '1.1.0.0/16': { autonomous_system_number: 4134 }, '2.1.0.0/16': { autonomous_system_number: 4134 } }),
]

/** `visits` give each of some networks its round trips to both sites. */
function learn(...visits: readonly (readonly [networks: readonly string[], fnc: number, sin: number])[]) {
  const learner = new Learner(SITES, true, (network) => placeClient(network, locate(DATABASES, network)))
  for (const [networks, ...times] of visits) {
    for (const network of networks)
      for (const [i, ms] of times.entries()) learner.add(readAddress(network)!, SITES[i]!.name, ms)
  }
  return learner.learn()
}

/** One address in each of `count` /20s of AS4134, or with `step` 1 in each /24. */
const networks = (count: number, step = 16, first = 0) =>
  Array.from({ length: count }, (_, i) => `1.1.${first + i * step}.7`)

function serve(rows, now = 0, more = {}) {
  const learnt = { hash: 'h', until: 1000, groups: groupRows(rows, ['fnc', 'sin']) }
  const spec = { sites: SITES, preferred: 2, rules: [], isAlongCables: true, learnt, ...more }
  const map = compileMap(DATABASES, spec, now)
  const ask = (text: string) => {
    const { number, length } = findClass(map, readAddress(text)!)
    return `${SITES[map.classes[number]!.sites[0]!]!.name}/${length}`
  }
  return { spec, ask }
}

test('a provider whose networks measure the far site as faster moves there, in its country only, until the map is too old', () => {
  const { rows, trial } = learn([networks(16), 150, 230])
  expect(rows.map(({ group, votes }) => `${group} ${votes}`)).toEqual(['AS4134/CN 16', 'AS4134/CN 16'])
  expect(trial.gainMs).toBe(80)
  const { ask, spec } = serve(rows)
  expect(['1.1.250.1', '1.0.0.1', '2.1.0.1'].map(ask)).toEqual(['fnc/16', 'sin/16', 'sin/8'])
  expect(serve(rows, 1000).ask('1.1.250.1')).toMatch(/^sin/)
  const address = readAddress('1.1.250.1')!
  const { learnt } = explainOrder(spec, [0, 1], { address, located: locate(DATABASES, address) }, 0)
  expect(learnt).toEqual({ group: 'AS4134/CN', site: 0, nearest: 1, fasterMs: expect.closeTo(80, 0), votes: 16 })
})

test('geo.networks win over what was learnt', () => {
  const rules = [{ prefix: readPrefix('1.1.5.0/24')!.prefix, sites: [1], comment: '' }]
  expect(serve(learn([networks(16), 150, 230]).rows, 0, { rules }).ask('1.1.5.1')).toBe('sin/24')
})

test('a /20 or /40 with nine networks decides against its provider', () => {
  const ipv6 = Array.from({ length: 9 }, (_, i) => `2400:1:${i}::1`)
  const { ask } = serve(learn([networks(14, 16, 32), 150, 230], [networks(9, 1), 150, 60], [ipv6, 150, 230]).rows)
  expect(['1.1.15.1', '1.1.16.1', '2400:1:ff::1'].map(ask)).toEqual(['sin/20', 'fnc/20', 'fnc/40'])
})

test('eight networks are no group, however many samples they send', () => {
  expect(learn(...Array(100).fill([networks(8), 150, 230])).rows).toEqual([])
})

test('a minority of liars moves nobody, however much it sends', () => {
  const { rows } = learn([networks(9), 150, 60], ...Array(100).fill([networks(7, 16, 1), 1, 900]))
  expect(serve(rows).ask('1.1.250.1')).toMatch(/^sin/)
})

test('slow last miles do not hide a difference between two sites', () => {
  // Five networks have a late sample of sin. By the medians of each site alone, it would seem 50 ms slower.
  const visits = networks(15).map(
    (network, i) => [[network], 150 + 20 * i, 100 + 20 * i + (i > 2 && i < 8 ? 900 : 0)] as const,
  )
  expect(serve(learn(...visits).rows).ask('1.1.0.1')).toMatch(/^sin/)
})

test('a client moves only if the other site wins by 5 ms and a tenth of the guess', () => {
  expect(
    [145, 135].map((fnc) =>
      serve(learn([networks(16), fnc, 150]).rows)
        .ask('1.1.0.1')
        .slice(0, 3),
    ),
  ).toEqual(['sin', 'fnc'])
})

test('the file of a map reads as it was written, and any other text gives a map or a line', async () => {
  const anyRow = fc.record({
    group: fc.constantFrom('AS1/DE', '1.2.16.0/20', '2400:1:100::/40'),
    site: fc.constantFrom('fra', 'us-east.1'),
    ms: fc.integer({ min: -9999, max: 9999 }).map((tenths) => tenths / 10),
    votes: fc.integer({ min: 9, max: 1e6 }),
  })
  await fc.assert(
    fc.property(fc.array(anyRow), fc.nat(), fc.string(), (rows, at, noise) => {
      const text = formatLearnt(rows, 1000)
      expect(readLearnt(text)).toEqual({ madeAt: 1000, rows })
      const read = readLearnt(text.slice(0, at % text.length) + noise)
      expect('rows' in read || read.line > 0).toBe(true)
    }),
  )
})

test.each([
  ['a single network', '1.2.3.0/24,fra,1,9', 3],
  ['a group of eight', 'AS1/DE,fra,1,8', 3],
  ['a correction that is no number', 'AS1/DE,fra,1,9\nAS1/DE,iad,x,9', 4],
  ['too many rows', 'AS1/DE,fra,1,9\n'.repeat(500_001), 3],
])('a map with %s is refused', (_, rows, line) => {
  expect(readLearnt(formatLearnt([], 0) + rows)).toMatchObject({ line })
})
