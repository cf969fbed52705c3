import { existsSync, rmSync } from 'node:fs'
import { CONFIG, openFixture, startAgain } from '@windrose/server/testing/server'
import { BEAT_MS, realClock } from '@windrose/system'
import { SharedMemory } from '../../store/src/testing/memory-store.ts'
import { STATE_FILE } from './open-fleet.ts'

test('during a takeover only the old server writes the state file, so a failed takeover loses no drain', async () => {
  const old = await openFixture()
  const file = old.stateFile(STATE_FILE).path
  await old.fleet.save()
  const { state } = old.fleet
  old.lifecycle.leave()
  // A write of the start may still be under way.
  await old.fleet.save()
  rmSync(file)
  const successor = startAgain(old, state)
  await Promise.all([old.fleet.save(), successor.fleet.save()])
  expect(existsSync(file)).toBe(false)
  successor.lifecycle.ownsState.set(true)
  await successor.fleet.save()
  expect(existsSync(file)).toBe(true)
  await successor.lifecycle.stop()
  await old.close()
})

test.each([
  ['is a problem if it is a clone', false],
  ['is no problem during a takeover', true],
])('a second process with the state of a running server %s', async (_, isTakeover) => {
  let now = 0
  const clock = { ...realClock, every: () => () => undefined, monotonicMs: () => now }
  const old = await openFixture(CONFIG, { memory: new SharedMemory(), clock })
  await old.fleet.save()
  const host = { ...old.host, process: { ...old.host.process, startedAt: old.host.process.startedAt + 1000 } }
  const second = startAgain({ ...old, host }, isTakeover ? old.fleet.state : undefined)
  for (; now < 15 * BEAT_MS; now += BEAT_MS) for (const { fleet } of [old, second]) await fleet.beat()
  const reports = [old, second].map(({ fleet }) => fleet.problems.all.some(({ kind }) => kind === 'name_in_use'))
  await second.lifecycle.stop()
  await old.close()
  expect(reports).toEqual([false, !isTakeover])
})
