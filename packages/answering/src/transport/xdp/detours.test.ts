import { readAddress } from '@windrose/ip'
import { Detour, DetourWatch } from './detours.ts'

function detour(count: number, client = '203.0.113.7'): Buffer {
  const value = Buffer.alloc(Detour.octets)
  value.set(readAddress(client)!, Detour.address)
  value.writeUInt32LE(client.includes(':') ? 6 : 4, Detour.family)
  value.writeUInt32LE(count, Detour.count)
  return value
}

test('detours are reported if they are more than a tenth of the queries, and not those of a predecessor', () => {
  const watch = new DetourWatch()
  expect(watch.note(0, [detour(5000), detour(0)])).toBeUndefined()
  expect(watch.note(90, [detour(5010), detour(0)])).toBeUndefined()
  expect(watch.note(90, [detour(5011), detour(0)])).toEqual({
    problem: expect.stringContaining('"ip route get 203.0.113.7"'),
    isPartial: true,
  })
})

test('a report names the commonest reason, and ends ten seconds after the last detour', () => {
  const watch = new DetourWatch()
  watch.note(7, [detour(0), detour(0)])
  const reports = Array.from({ length: 11 }, () => watch.note(7, [detour(1), detour(3, '2001:db8::2')]))
  const report = { problem: expect.stringMatching(/checksums, the latest from 2001:db8::2;/), isPartial: false }
  expect(reports).toEqual([...Array(10).fill(report), undefined])
})

test('two stray packets on an idle server are not reported, and three are', () => {
  const watch = new DetourWatch()
  const reports = [0, 1, 2, 3].map((count) => watch.note(0, [detour(0), detour(count)]) !== undefined)
  expect(reports).toEqual([false, false, false, true])
})

test('counts that wrap around are no detours', () => {
  const watch = new DetourWatch()
  watch.note(2 ** 31 - 50, [detour(2 ** 32 - 1), detour(0)])
  expect(watch.note(-(2 ** 31) + 50, [detour(4), detour(0)])).toBeUndefined()
})
