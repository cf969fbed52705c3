import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { openFixture, startAgain } from '../testing/server.ts'
import { STATE_FILE } from './open-fleet.ts'

test('during a takeover only the old server writes the state file, so a failed takeover loses no drain', async () => {
  const old = await openFixture()
  const file = join(old.stateDir, STATE_FILE)
  await old.fleet.save()
  const { state } = old.fleet
  old.lifecycle.leave()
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
