import { openFixture } from '@windrose/server/testing/server'
import { Arrivals } from './arrivals.ts'

let server: Awaited<ReturnType<typeof openFixture>>
beforeEach(async () => {
  server = await openFixture()
})
afterEach(() => server.close())

function receive(queries, gapS, pauseS) {
  const arrivals = new Arrivals(server)
  for (let i = 0; i < queries; i++) {
    arrivals.step(gapS * 1000)
    arrivals.add()
  }
  arrivals.step(pauseS * 1000)
  return arrivals
}

const after = (queries, gapS, pauseS) => receive(queries, gapS, pauseS).haveStopped

test.each([
  [100, 0, 59, false],
  [100, 0, 60, true],
  [100, 60, 2900, false],
  [100, 60, 3000, true],
  [49, 0, 86_400, false],
])(
  'after %i queries that were %i s apart, a pause of %i s means that they have stopped: %s',
  (queries, gapS, pauseS, expected) => {
    expect(after(queries, gapS, pauseS)).toBe(expected)
  },
)

test('a server that had queries before its restart misses them', async () => {
  after(50, 0, 5)
  await server.lifecycle.stop()
  expect([after(0, 0, 59), after(0, 0, 60)]).toEqual([false, true])
})

test('queries that come in bursts have stopped only after three of their usual pauses', () => {
  const arrivals = new Arrivals(server)
  const pause = (queries) => {
    for (let i = 0; i < queries; i++) arrivals.add()
    arrivals.step(300_000)
    return arrivals.haveStopped
  }
  pause(60)
  expect([60, 60, 0, 0].map(pause)).toEqual([false, false, false, true])
})

test.each([
  [0, 0, 0, false],
  [1, 0, 59, true],
  [1, 0, 60, false],
  [3, 100, 299, true],
  [3, 100, 300, false],
])(
  'after %i queries that were %i s apart and a pause of %i s, they are coming: %s',
  (queries, gapS, pauseS, expected) => {
    expect(receive(queries, gapS, pauseS).areComing).toBe(expected)
  },
)
