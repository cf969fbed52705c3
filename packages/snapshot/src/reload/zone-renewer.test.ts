import { TestClock } from '../../../system/src/testing/test-clock.ts'
import type { Compiled, Compiler } from '../compile/compiled.ts'
import { FileSource } from '../file-source.ts'
import { CompileQueue } from './compile-queue.ts'
import { LoadStatus } from './load-status.ts'
import { ZoneRenewer } from './zone-renewer.ts'

const HOUR_MS = 3_600_000

// 40 days are more than one timer can wait.
test.each([0.5, 1.5, 40 * 24])('the zones are signed again when a key date %d hours ahead comes', async (hours) => {
  const clock = new TestClock(0)
  const changeAt = hours * HOUR_MS
  const renewed = { keys: { changeAt: Number.POSITIVE_INFINITY }, summaries: [] }
  const zones = jest.fn(async () => renewed)
  const first = { configuration: {}, contents: new Map(), keys: { changeAt } } as unknown as Compiled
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
