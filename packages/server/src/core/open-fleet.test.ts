import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { indexEndpoints } from '@windrose/fleet'
import { createGeneration } from '@windrose/snapshot'
import { makeStateDir } from '../host/state-dir/state-dir.ts'
import { openFixture } from '../testing/server.ts'
import { openFleet, STATE_FILE } from './open-fleet.ts'
import { TransitionLog } from './transition-log.ts'

test('during a takeover only the old server writes the state file, so a failed takeover loses no drain', async () => {
  const { served, fleet: old, log, close } = await openFixture()
  const { configuration } = served.current.compiled
  makeStateDir(configuration.stateDir)
  const file = join(configuration.stateDir, STATE_FILE)
  const { compiled, table } = createGeneration(served.current.compiled)
  const endpointIndex = indexEndpoints(compiled.configuration, table)
  const successor = openFleet(configuration, old.state, endpointIndex, log, {}, new TransitionLog())
  await successor.fleet.save()
  expect(existsSync(file)).toBe(false)
  successor.own()
  await successor.fleet.save()
  expect(existsSync(file)).toBe(true)
  await successor.stop()
  await close()
})
