import { PoolAnswers } from './pool-answers.ts'

const pool = (service, site, answers) => ({ service, site, answers })

/** A pool gets 10 answers a second from 100 s to 220 s, and is counted at every beat until `seconds`. */
function countUntil(seconds) {
  const answers = new PoolAnswers()
  for (let second = 0; second <= seconds; second += 2)
    answers.take({ pools: [pool('web', 'fra', 10 * Math.max(0, Math.min(second, 220) - 100))] }, second * 1000)
  return (from, to) => answers.between('web/fra', from * 1000, to * 1000)
}

test('answers are known by the beat for 40 seconds, by the half minute for ten minutes, and then no longer', () => {
  expect(countUntil(130)(100, 103)).toBe(30)
  expect([countUntil(600)(100, 103), countUntil(600)(120, 180)]).toEqual([20, 600])
  expect(countUntil(900)(120, 180)).toBe(0)
})

test.each([
  ['another service', [pool('api', 'fra', 500), pool('web', 'fra', 30)]],
  ['another site', [pool('web', 'ams', 500), pool('web', 'fra', 30)]],
])('a pool keeps its count when a reload swaps it with that of %s', (_, pools) => {
  const answers = new PoolAnswers()
  answers.take({ pools: [pool('web', 'fra', 10), { ...pools[0], answers: 0 }] }, 0)
  answers.take({ pools }, 2000)
  expect([answers.between('web/fra', 0, 2000), answers.between('db/fra', 0, 2000)]).toEqual([20, 0])
})

test('counts from before the clock was set back are dropped', () => {
  const answers = new PoolAnswers()
  for (const [at, count] of [
    [9000, 10],
    [1000, 20],
    [3000, 40],
  ])
    answers.take({ pools: [pool('web', 'fra', count)] }, at)
  expect(answers.between('web/fra', 0, 9000)).toBe(20)
})
