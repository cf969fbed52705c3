import { passTogether, TestServer } from '../../../../fleet/src/testing/fleet.ts'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { lossBodies } from './fleet.ts'

test('it is unknown whether the loss of all stores is survived while a source is failing', async () => {
  const memory = new SharedMemory()
  const [one, two] = [new TestServer('ams', [memory]), new TestServer('ord', [memory])]
  for (const server of [one, two]) server.see('up', 'up')
  await passTogether(12, one, two)
  const { fleet } = one
  const loss = () => lossBodies({ fleet, self: { vantage: 'ams', name: 'ams' }, stores: [memory] }).at(-1)
  expect(loss()).toEqual({ of: 'all stores', missing: [] })
  fleet.problems.set('source_failing', [{ level: 'warn', subject: 'web/fra/file', message: 'the servers disagree' }])
  expect(loss().unknown).toContain('a source is failing')
})
