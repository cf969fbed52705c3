import { spawnSync } from 'node:child_process'
import { TRIGGERS } from './triggers.ts'

// triggers.test.ts shows that the same histories break no promise without the faults.
test.each(Object.keys(TRIGGERS))('the judges find each planted fault of the history %s', (name) => {
  const args = ['scripts/simulate-fleet.mjs', '--built', '--planted', '--history', name]
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(stdout + stderr).toMatch(/^([1-9]\d*) of \1 planted faults were found$/m)
})
