import { join } from 'node:path'
import { formatProblems } from '@windrose/system'
import { readConfiguration } from './read-configuration.ts'

test('the configuration of the demo is valid, without warnings', async () => {
  const { configuration, problems } = await readConfiguration(join(__dirname, '../../cli/demo/windrose.yaml'))
  expect(formatProblems(problems)).toBe('')
  expect(configuration?.services.map(({ name, clientMap }) => [name, clientMap])).toEqual([
    ['web', 0],
    ['canary', -1],
    ['api', -1],
  ])
  expect(configuration?.endpoints).toHaveLength(14)
  expect(configuration?.probeTargets).toHaveLength(8)
})
