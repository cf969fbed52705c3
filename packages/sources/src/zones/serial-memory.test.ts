import { type NumberedContent, serialFor } from '@windrose/snapshot'
import { type HeardSerials, SERIAL_PATIENCE_MS, SerialMemory, watchLosses } from './serial-memory.ts'

const NOW = 1_800_000_000
const at = (hash: string, serial: number): NumberedContent => ({ hash, serial })
const living = (hash: string, serial: number) => ({ hash, serial, isAlive: true })
const lost = (hash: string, serial: number) => ({ hash, serial, isAlive: false })
const moment = (livedMs: number) => ({ seconds: NOW + livedMs / 1000, livedMs })
const QUIET: HeardSerials = { reports: [], isInformed: true, isClockWrong: false }
const OWN = at('b', 7)

/** Whether the content gets a new serial when the server has heard these things in turn, and the last one for a while. */
function isRenumbered(
  heard: Partial<HeardSerials>[],
  { isDoubted = false, forMs = SERIAL_PATIENCE_MS, own = OWN } = {},
): boolean {
  const memory = new SerialMemory({ own, others: [] })
  if (isDoubted) memory.doubtBefore(0)
  for (const news of heard) memory.observe(own, { ...QUIET, ...news }, moment(0))
  memory.observe(own, { ...QUIET, ...heard.at(-1) }, moment(forMs))
  return serialFor(own.hash, memory.known(moment(forMs))[0], NOW + 100) === NOW + 100
}

test.each<[string, Partial<HeardSerials>[], boolean]>([
  ['a lost server gave out a greater one', [{ reports: [lost('c', 9)] }], true],
  ['that server has left the stores', [{ reports: [living('c', 9)] }, {}], true],
  ['that server is back from a backup', [{ reports: [living('c', 9)] }, { reports: [living('b', 7)] }], true],
  ['an earlier release took it for this content', [{ reports: [living('c', 7)] }, { reports: [living('b', 7)] }], true],
  ['another server has it for content with a lower hash', [{ reports: [living('a', 7)] }], true],
  ['another server has it for content with a higher hash', [{ reports: [living('c', 7)] }], false],
  ['a living server has newer content', [{ reports: [living('c', 8), lost('d', 9)] }], false],
  ['a lost server gave out a lower one', [{ reports: [lost('c', 6)] }], false],
  ['this server cannot know who is alive', [{ reports: [lost('c', 9)], isInformed: false }], false],
  ['the greater one is from a clock far ahead', [{ reports: [lost('c', NOW + 40 * 86_400)] }], false],
])('if %s, unchanged content gets a new serial or not', (_, heard, expected) => {
  expect(isRenumbered(heard)).toBe(expected)
})

test('a server that is missed for a moment does not cost a serial', () => {
  expect(isRenumbered([{ reports: [lost('c', 9)] }], { forMs: SERIAL_PATIENCE_MS - 1 })).toBe(false)
})

test('a serial that may be from a backup is renewed, but not by a wrong clock, for older content, or if it is new', () => {
  expect(isRenumbered([{}], { isDoubted: true })).toBe(true)
  expect(isRenumbered([{ isClockWrong: true }], { isDoubted: true })).toBe(false)
  expect(isRenumbered([{ reports: [living('c', 8)] }], { isDoubted: true })).toBe(false)
  expect(isRenumbered([{}], { isDoubted: true, own: at('b', NOW) })).toBe(false)
})

test('a server is given up once, a day after it was last heard', () => {
  const hasGivenUp = watchLosses()
  const hours = [0, 1, 24, 25, 50].map((hour) => hasGivenUp(hour <= 1 ? ['a', 'b'] : ['a'], hour * 3_600_000))
  expect(hours).toEqual([false, false, false, true, false])
})

test('after a clock that was far ahead, the next serial is the time again', () => {
  const memory = new SerialMemory({ own: at('a', NOW + 40 * 86_400), others: [] })
  expect(serialFor('a', memory.known(moment(0))[0], NOW)).toBe(NOW)
})

/** Three servers that hear each other half a second late. Returns what they serve after each half second. */
function play(seconds: number, contentOf: (server: number, second: number) => string): NumberedContent[][] {
  const memories = [0, 1, 2].map(() => new SerialMemory({ own: OWN, others: [] }))
  const steps = [[OWN, OWN, OWN]]
  for (let ms = 0; ms < seconds * 1000; ms += 500) {
    const last = steps.at(-1)!
    const now = moment(ms)
    const next = memories.map((memory, i) => {
      const reports = last.flatMap((report, j) => (i === j ? [] : { ...report, isAlive: true }))
      memory.observe(last[i]!, { ...QUIET, reports }, now)
      const hash = contentOf(i, Math.floor(ms / 1000))
      return at(hash, serialFor(hash, memory.known(now)[0], now.seconds))
    })
    steps.push(next)
  }
  return steps
}

test('servers with different contents come to rest, and the greatest serial has one content', () => {
  const steps = play(300, (server) => `content ${server}`)
  expect(steps.at(-1)).toEqual(steps[30])
  expect(steps.at(-1)!.filter(({ serial }) => serial > NOW)).toHaveLength(1)
})

test('serials keep to the clock under a change every second, also if servers lag', () => {
  const steps = play(600, (server, second) => `content ${Math.max(0, second - 2 * server)}`)
  expect(steps.at(-1)!.map(({ serial }) => serial - NOW)).toEqual([599, 597, 595])
})
