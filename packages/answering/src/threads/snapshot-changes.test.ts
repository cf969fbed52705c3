import type { Snapshot } from '@windrose/nameserver'
import { changesBetween, shortenChanges, withChanges } from './snapshot-changes.ts'

const service = (index: number, name: string) => ({ index, name })
const snapshot = (parts: object): Snapshot => parts as unknown as Snapshot
const web = service(0, 'web')
const api = service(1, 'api')
const zones = { names: 100_000 }
const before = snapshot({ zones, maps: ['one'], services: [web, api] })

test('only the changed service is copied, and zones and maps stay the same objects', () => {
  const after = snapshot({ ...before, services: [web, service(1, 'other')] })
  const changes = changesBetween(before, after)
  expect(changes).toEqual({ parts: {}, services: [service(1, 'other')], count: 2 })
  expect(withChanges(before, changes)).toEqual(after)
  expect(withChanges(before, changes).zones).toBe(zones)
})

test.each([
  ['other maps', { maps: ['two'] }],
  ['fewer services', { services: [web] }],
  ['more services and other zones', { zones: {}, services: [web, api, service(2, 'new')] }],
])('a snapshot with %s comes out as it went in', (_, parts) => {
  const after = snapshot({ ...before, ...parts })
  expect(withChanges(before, changesBetween(before, after))).toEqual(after)
})

test('a thread drops the signing keys when no zone is signed any more', () => {
  const signed = snapshot({ ...before, signing: { signers: [] } })
  expect(withChanges(signed, changesBetween(signed, before)).signing).toBeUndefined()
})

test.each([
  ['abd', 'abcd', 'c'],
  ['abcd', 'ad', ''],
  ['abcd', 'xbyd', 'xby'],
  ['', 'a', 'a'],
])('of a pool that changes from "%s" to "%s", only "%s" is copied', (from, to, copied) => {
  const of = (endpoints: string, name = 'web') =>
    snapshot({ services: [{ index: 0, name, pools: [{ endpoints: ['z'] }, { endpoints: [...endpoints] }] }] })
  const changes = shortenChanges(of(from), changesBetween(of(from), of(to)))
  expect(changes).toMatchObject({ services: [], splices: [{ pool: 1, endpoints: [...copied] }] })
  expect(withChanges(of(from), changes)).toEqual(of(to))
  expect(shortenChanges(of(from), changesBetween(of(from), of(to, 'other'))).services).toHaveLength(1)
})
