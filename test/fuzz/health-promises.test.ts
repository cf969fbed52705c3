import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { SINGLE_COUNT } from '../../packages/simulator/src/subjects/health/histories.ts'
import { WRITTEN } from '../../packages/simulator/src/subjects/health/written.ts'

/**
 * Holds whole fleets to the promises of health and of notices. `npm run fuzz -- --histories COUNT --seed NUMBER` plays more
 * histories; each failure prints its steps, and how to replay them.
 */
const COUNT = Number(process.env['FUZZ_HISTORIES'] ?? 45)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)
/** The slow suite runs this file at a low priority. */
const LIMIT_MS = 1_800_000 + COUNT * 10_000

/** In a process of its own, where the simulator is several times as fast as in a test. */
async function expectNoBreach(set: string, seed: number, count: number): Promise<void> {
  const args = ['scripts/simulate-fleet.mjs', '--built', '--set', set, '--seed', `${seed}`, '--count', `${count}`]
  const output = await new Promise((resolve) =>
    execFile(process.execPath, args, { cwd: join(__dirname, '../..') }, (_, stdout, stderr) =>
      resolve(stdout + stderr),
    ),
  )
  expect(output).toContain(`: 0 of ${count} histories broke a promise`)
}

test(
  'every promise holds during any single fault, after its repair, and after restarts',
  () => expectNoBreach('single', SEED, Math.min(COUNT, SINGLE_COUNT)),
  LIMIT_MS,
)

test(
  `every promise holds when ${Object.keys(WRITTEN).join('; when ')}`,
  () => expectNoBreach('written', 0, Object.keys(WRITTEN).length),
  LIMIT_MS,
)

test(
  'no history with two or three faults at the same time breaks a promise',
  () => expectNoBreach('several', SEED, Math.ceil(COUNT / 3)),
  LIMIT_MS,
)
