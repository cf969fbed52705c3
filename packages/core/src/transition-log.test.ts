import { type Transition, TransitionLog } from './transition-log.ts'

const turn = (endpoint: string, at: number): Transition => ({ endpoint, from: 'up', to: 'down', at, reason: 'x' })

test('only the latest transitions are kept, all are counted, and sequence numbers grow even if the clock is set back', () => {
  const log = new TransitionLog(3)
  const followed: number[] = []
  log.follow(({ sequence }) => followed.push(sequence))
  for (const [name, at] of [
    ['a', 10],
    ['b', 20],
    ['c', 20],
    ['d', 5],
    ['e', 30],
  ] as const)
    log.add(turn(name, at))
  expect(log.count).toBe(5)
  expect(followed).toEqual([10, 20, 21, 22, 30])
  expect(log.latest(10).map(({ endpoint, sequence }) => `${sequence}${endpoint}`)).toEqual(['30e', '22d', '21c'])
  expect(log.latest(2).map(({ sequence }) => sequence)).toEqual([30, 22])
  expect(log.after(21, 10).map(({ sequence }) => sequence)).toEqual([22, 30])
  expect(log.after(0, 1).map(({ sequence }) => sequence)).toEqual([21])
  expect(log.after(30, 10)).toEqual([])
})
