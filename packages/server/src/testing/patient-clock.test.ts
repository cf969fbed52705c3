import { pbkdf2 } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { PatientClock } from './patient-clock.ts'

/** Files and zlib wait for the threads that this work occupies. */
function occupyThreads() {
  for (let i = 0; i < 4; i++) pbkdf2('', '', 100_000, 64, 'sha512', () => undefined)
}

test.each([
  ['a file is read', () => readFile(__filename)],
  ['something is compressed', (clock) => clock.compression.gzip(Buffer.of(1))],
])('no time passes while %s, even for one who sleeps', async (_, work) => {
  const clock = new PatientClock()
  occupyThreads()
  const endedAt = work(clock).then(clock.monotonicMs)
  await clock.sleep(1000)
  expect([await endedAt, clock.monotonicMs()]).toEqual([0, 1000])
})

describe('a wait that outlives its test', () => {
  let outcome: Promise<unknown>
  afterAll(() => expect(outcome).resolves.toMatch(/^the test has ended/))

  test('ends with an error', async () => {
    outcome = new PatientClock().until(() => false).catch(({ message }) => message)
    await sleep(1)
  })
})
