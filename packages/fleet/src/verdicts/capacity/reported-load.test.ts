import { answerRateFor, learnLoad, NOTHING_REPORTED, type ReportedLoad } from './reported-load.ts'

/** Runs this many steps of five seconds, with the answers and the figure that `at` returns for each. */
function learn(
  steps: number,
  at: (step: number) => { answers: number; figure?: number },
  before: ReportedLoad = NOTHING_REPORTED,
): ReportedLoad {
  let known = before
  for (let step = 0; step < steps; step++) {
    const { answers, figure } = at(step)
    const reading = figure === undefined ? { problem: 'no header X-Load' } : { figure }
    known = learnLoad(known, reading, { answers, most: 1000, elapsedMs: 5000 })
  }
  return known
}

const steady = learn(240, () => ({ answers: 100, figure: 300 }))

test('a limit in the unit of the site is converted to answers per second', () => {
  expect(answerRateFor(600, steady)).toBeCloseTo(200, 6)
})

test('a site that never reported, or is idle, has no known limit', () => {
  expect(
    answerRateFor(
      600,
      learn(20, () => ({ answers: 100 })),
    ),
  ).toBeUndefined()
  expect(
    answerRateFor(
      600,
      learn(20, () => ({ answers: 100, figure: 5 })),
    ),
  ).toBeUndefined()
})

test('a site where answers begin to cause twice the load gets a lower limit within a minute', () => {
  const dear = learn(12, () => ({ answers: 100, figure: 600 }), steady)
  expect(answerRateFor(600, dear)).toBeLessThan(107)
})

test('a site is not overfilled when its figures are two minutes late', () => {
  const late = learn(24, () => ({ answers: 200, figure: 300 }), steady)
  expect(answerRateFor(600, late)).toBeLessThan(215)
})

test('long sessions do not make a site look more expensive when it gets no new clients', () => {
  const left = learn(24, (step) => ({ answers: 50, figure: 300 * 0.99 ** step }), steady)
  expect(answerRateFor(600, left)).toBeGreaterThan(160)
})

test('the last figure is used for five minutes, then the load is unknown', () => {
  expect(
    answerRateFor(
      600,
      learn(60, () => ({ answers: 100 }), steady),
    ),
  ).toBeCloseTo(200, 6)
  expect(
    answerRateFor(
      600,
      learn(61, () => ({ answers: 100 }), steady),
    ),
  ).toBeUndefined()
})
