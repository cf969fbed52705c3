import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { limitHeapGrowth } from './heap-growth.ts'

test.each([
  ['a short first compilation changes no flag until the start is over', 100, [], [50]],
  ['a long first compilation limits the growth of heaps while it runs', 500, [30, 50], [30, 50]],
])('%s, and later ones set the limit at once', async (_, ms, early, late) => {
  const clock = new TestClock()
  const percents = []
  const begin = limitHeapGrowth(clock, (flag) => percents.push(Number(flag.split('=')[1])))
  const end = begin()
  await clock.advance(ms)
  end()
  await clock.advance(1000)
  expect(percents).toEqual(early)
  await clock.advance(1000)
  begin()()
  expect(percents).toEqual([...late, 30, 50])
})
