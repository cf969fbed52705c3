import { chooseDrains } from './choose-drains.ts'

const TEAMS = { ci: 'shop', ann: 'shop' }

test.each([
  ['ci', 'sre ann ci windrose', 'ci'],
  ['ci', 'sre ann windrose', 'ann'],
  ['ci', 'sre windrose', 'sre'],
  ['ci', 'windrose', 'windrose'],
  ['limited', 'sre limited', 'limited'],
  [undefined, 'sre ci windrose', 'sre ci'],
  [undefined, 'windrose', 'windrose'],
])('undrain by %s chooses, of the drains of %s, those of %s', (caller, authors, chosen) => {
  const of = (author) => author && { author, team: TEAMS[author], action: 'drain', kind: 'pool' }
  expect(chooseDrains(authors.split(' ').map(of), of(caller))).toEqual(chosen.split(' ').map(of))
})

test('undrain spares a hold that a merge of pools has turned into the drain of an endpoint', () => {
  const [hold, drain] = ['windrose', 'sre'].map((author) => ({ author, action: 'drain', kind: 'endpoint' }))
  expect(chooseDrains([hold, drain], undefined)).toEqual([drain])
})

test('a partial drain by a user named windrose is no hold, so undrain ends it and spares the hold', () => {
  const hold = { author: 'windrose', action: 'drain', kind: 'pool' }
  const partial = { ...hold, share: 0.25 }
  expect(chooseDrains([hold, partial], undefined)).toEqual([partial])
})
