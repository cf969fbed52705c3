import type { Compiled, Compiler } from './compile/compiled.ts'
import { FileSource } from './file-source.ts'

const HOUR_MS = 3_600_000

beforeEach(() => jest.useFakeTimers({ now: 0 }))
afterEach(() => jest.useRealTimers())

// Polling the geo databases is not the subject here, and would take most of the time.
jest.mock('@windrose/system/watch-files', () => ({ watchFiles: () => () => undefined }))

// 40 days are more than one timer can wait.
test.each([0.5, 1.5, 40 * 24])('the zones are signed again when a key date %d hours ahead comes', async (hours) => {
  const changeAt = hours * HOUR_MS
  const renewed = { keys: { changeAt: Number.POSITIVE_INFINITY }, summaries: [] }
  const zones = jest.fn(async () => renewed)
  const log = { info: jest.fn(), warn: jest.fn(), error: jest.fn() }
  const files = new FileSource(
    {
      compiler: { zones } as unknown as Compiler,
      file: '',
      listen: undefined,
      yieldCpu: jest.fn(),
      log,
      now: Date.now,
    },
    { configuration: {}, geography: { databases: [] }, keys: { changeAt } } as unknown as Compiled,
  )
  await jest.advanceTimersByTimeAsync(changeAt - 1)
  expect(zones).not.toHaveBeenCalled()
  await jest.advanceTimersByTimeAsync(2000)
  expect(zones).toHaveBeenCalledTimes(1)
  expect(files.current.keys).toBe(renewed.keys)
  await files.stop()
})
