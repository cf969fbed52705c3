import { flawOfWatcher } from './large-sites.ts'

test('a run does not count if a program fell behind with its probes', () => {
  expect(flawOfWatcher('HAProxy', { dueShare: 0.99 })).toBeUndefined()
  expect(flawOfWatcher('HAProxy', { dueShare: 0.3 })).toMatch('only 30 % of the due probes from HAProxy')
})
