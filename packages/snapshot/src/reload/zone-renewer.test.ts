import { Value } from '@windrose/system'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import type { Compiled, Compiler } from '../compile/compiled.ts'
import { FileSource } from '../file-source.ts'
import { CompileQueue } from './compile-queue.ts'
import { LoadStatus } from './load-status.ts'
import { COPIES_REST_MS, followCopies, ZoneRenewer } from './zone-renewer.ts'

const HOUR_MS = 3_600_000

// 40 days are more than one timer can wait.
test.each([0.5, 1.5, 40 * 24])('the zones are signed again when a key date %d hours ahead comes', async (hours) => {
  const clock = new TestClock(0)
  const changeAt = hours * HOUR_MS
  const renewed = { keys: { changeAt: Number.POSITIVE_INFINITY }, summaries: [] }
  const zones = jest.fn(async () => renewed)
  const first = { configuration: {}, contents: new Map(), kept: {}, keys: { changeAt } } as unknown as Compiled
  const files = new FileSource({ compiler: { zones } as unknown as Compiler, file: '', listen: undefined }, first)
  new ZoneRenewer({
    files,
    queue: new CompileQueue(jest.fn()),
    status: new LoadStatus(files, { failure: undefined }, clock.wallMs),
    log: { info: jest.fn(), warn: jest.fn(), error: jest.fn() },
    clock,
  })
  await clock.advance(changeAt - 1)
  expect(zones).not.toHaveBeenCalled()
  await clock.advance(2000)
  expect(zones).toHaveBeenCalledTimes(1)
  expect(files.current.keys).toBe(renewed.keys)
})

test('a hundred changes a second renew the copies once in five seconds, and an urgent one at once', async () => {
  const clock = new TestClock()
  const copy = { used: new Map([['addresses web', '']]) }
  const served = Object.assign(new Value({ compiled: { copies: [copy] } }), { runTimeRecords: new Map() })
  const urgent = new Value(0)
  const renew = jest.fn()
  followCopies(clock, served, [urgent], renew)
  served.runTimeRecords = new Map([['addresses web', [Uint8Array.of(192, 0, 2, 1)]]])
  for (let i = 0; i < 100; i++) {
    served.set({ ...served.current })
    await clock.advance(10)
  }
  expect(renew).toHaveBeenCalledTimes(1)
  urgent.set(1)
  expect(renew).toHaveBeenCalledTimes(2)
  await clock.advance(10 * COPIES_REST_MS)
  expect(renew).toHaveBeenCalledTimes(3)
})
