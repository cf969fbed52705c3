import { upgradeSourceList } from '@windrose/migrations'
import { readTerms } from './list-terms.ts'

test('a stored list whose writer marked no lapses gets only what is left of its lease by the time of day', () => {
  const list = {
    service: 'web',
    source: 'a',
    author: 'ci',
    endpoints: [{ address: '192.0.2.1' }],
    at: 1000,
    expiresAt: 61_000,
  }
  const leaseAt = (saved, wallMs) => readTerms(upgradeSourceList(saved), undefined, wallMs).leaseMs
  expect([leaseAt(list, 31_000), leaseAt(list, 71_000)]).toEqual([30_000, -10_000])
  expect(leaseAt({ ...list, writtenAt: 1000 }, 71_000)).toBe(60_000)
})
