import { passTogether, TestServer } from '../../../fleet/src/testing/fleet.ts'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { describeSender } from './sender.ts'

test.each([
  [[], [0, 1, 2]],
  [['a'], [2, 0, 1]],
  [
    ['a', 'b'],
    [1, 2, 0],
  ],
  [
    ['a', 'b', 'c'],
    [0, 1, 2],
  ],
])('if the servers %j of three fail their connectivity test, the ranks are %j', async (failing, ranks) => {
  const memory = new SharedMemory()
  const names = ['a', 'b', 'c']
  const servers = names.map((name) => Object.assign(new TestServer(name, [memory]), { isCut: failing.includes(name) }))
  await passTogether(10, ...servers)
  expect(servers.map(({ fleet }, i) => describeSender(fleet, `${names[i]}/${names[i]}`).rank)).toEqual(ranks)
})
