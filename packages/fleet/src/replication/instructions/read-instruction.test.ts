import { isChallenge, isOverride } from './read-instruction.ts'

test.each([
  ['site', true],
  ['constructor', false],
  [{ toString: 1 }, false],
  [null, false],
])('an override of a target of kind %j counts: %j', (kind, counts) => {
  const override = { id: 'a', target: { kind, site: 'fra' }, action: 'drain', reason: '', author: '', createdAt: 0 }
  expect(isOverride(override)).toBe(counts)
})

test.each([
  [8.64e15, true],
  [1e300, false],
])('an override or a challenge at the time %d counts: %j', (createdAt, counts) => {
  const override = {
    id: 'a',
    target: { kind: 'site', site: 'fra' },
    action: 'drain',
    reason: '',
    author: '',
    createdAt,
  }
  expect(isOverride(override)).toBe(counts)
  expect(isChallenge({ id: 'a', name: 'b', value: 'c', author: '', createdAt, expiresAt: 0 })).toBe(counts)
})
