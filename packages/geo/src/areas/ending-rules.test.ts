import { readAddress, readPrefix } from '@windrose/ip'
import { type MapSpec, mapSpecKey, nextPhaseAt } from '../map-spec.ts'
import { compileMap, findClass } from '../testing/areas.ts'
import { makeDatabase } from '../testing/mmdb.ts'
import { matchRule } from './match-area.ts'

const { prefix } = readPrefix('8.8.0.0/16')!
const spec: MapSpec = {
  sites: [{ index: 0, latitude: 50, longitude: 8, bias: 0 }],
  preferred: 3,
  rules: [{ prefix, sites: [1], comment: '', endsSoonFrom: 700, until: 1000 }],
}
const databases = [makeDatabase({ '8.0.0.0/8': { latitude: 50, longitude: 8 } })]

test.each([
  [699, { rule: 0, sites: [1] }, 16],
  [700, { rule: 0, sites: [1], endsSoon: true }, 16],
  [999, { rule: 0, sites: [1], endsSoon: true }, 16],
  // The network is treated like its surroundings again, and so is the scope.
  [1000, { rule: -1, sites: [0] }, 8],
])('a network placed by hand until 1000 is at %i what its time says', (now, expected, length) => {
  const map = compileMap(databases, spec, now)
  const found = findClass(map, readAddress('8.8.1.1')!)
  expect([map.classes[found.number], found.length]).toEqual([{ view: 0, areas: [], ...expected }, length])
  expect(matchRule(spec.rules, readAddress('8.8.1.1')!, now)).toBe(now < 1000 ? 0 : undefined)
})

test('the client map changes with each phase of a rule', () => {
  const keys = [0, 699, 700, 999, 1000, 2000].map((now) => mapSpecKey(spec, now))
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 0, 2, 2, 4, 4])
  expect([0, 700, 1000].map((now) => nextPhaseAt(spec.rules, now))).toEqual([700, 1000, Number.POSITIVE_INFINITY])
})
