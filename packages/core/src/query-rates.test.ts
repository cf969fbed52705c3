import type { Answering, ThreadStatus } from '@windrose/answering'
import { COUNTER_CELLS, Counter } from '@windrose/nameserver'
import { QueryRateMeter } from './query-rates.ts'

test('answered and lost queries a second are means of the last minute, without what was counted before the first look', () => {
  const counters = new Float64Array(COUNTER_CELLS)
  const thread = { counters, kernelDrops: 5000, sendFailures: 0 }
  let seconds = 100
  const answeringBy = (name: Answering['transport']['name']): Pick<Answering, 'threads' | 'transport'> => ({
    threads: () => [thread as unknown as ThreadStatus],
    transport: { name, reason: '', countsDrops: name !== 'dgram' },
  })
  let answering: ReturnType<typeof answeringBy> | undefined
  const meter = new QueryRateMeter(
    () => answering,
    () => seconds * 1000,
  )
  const pass = (time: number, answered: number, refused: number, lost: number) => {
    seconds += time
    counters[Counter.rcodes]! += answered
    counters[Counter.rcodes + 5]! += refused
    thread.kernelDrops += lost
    return meter.read()
  }
  expect(meter.read()).toEqual({ answered: 0, lost: 0 })
  answering = answeringBy('mmsg')
  expect(meter.read()).toEqual({ answered: 0, lost: 0 })
  expect(pass(2, 150, 50, 0)).toEqual({ answered: 100, lost: 0 })
  expect(pass(2, 0, 0, 40)).toEqual({ answered: 50, lost: 10 })
  // A response that could not be sent is lost.
  thread.sendFailures += 40
  expect(pass(0, 40, 0, 0)).toEqual({ answered: 50, lost: 20 })
  for (let i = 0; i < 30; i++) pass(2, 20, 0, 0)
  expect(pass(2, 20, 0, 0)).toEqual({ answered: 10, lost: 0 })
  answering = answeringBy('dgram')
  expect(meter.read()).toEqual({ answered: 10, lost: null })
})
