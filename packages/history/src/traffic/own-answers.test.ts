import { Rtype } from '@windrose/dns'
import { clientMapFingerprint } from './class-counts.ts'
import { weighAskers } from './own-answers.ts'

const MAP = { key: 'map', classes: [{ sites: [0] }, { sites: [1] }, { sites: [2] }] }
const GROUPS = [MAP.classes.slice(0, 2), MAP.classes.slice(2)].flatMap((classes) =>
  ['ipv4', 'ipv6'].map((family) => ({ classes, family })),
)
const byClass = { map: clientMapFingerprint(MAP), classes: [...[5, 4, 1].entries()] }

test('clients weigh as much as their classes and their family have asked', () => {
  const byType = {
    classes: [
      [Rtype.A, 3],
      [Rtype.AAAA, 1],
    ],
  }
  expect(weighAskers(GROUPS, MAP, { byClass, byType })).toEqual([27, 9, 3, 1])
})

test('counts that are missing, or belong to another client map, make no difference between clients', () => {
  expect(weighAskers(GROUPS, MAP, { byClass })).toEqual([9, 9, 1, 1])
  expect(weighAskers(GROUPS, MAP, { byClass: { ...byClass, map: 'other' } })).toEqual([1, 1, 1, 1])
})
