import { at, recordAt } from '../../testing/incident-records.ts'
import { countTraffic } from './count-traffic.ts'
import { PoolAnswers } from './pool-answers.ts'

/** The pool gets 10 answers a second until `until`. It fails between 100 s and 104 s, and has its verdict at 130 s. */
function count(until, more) {
  const { incident } = recordAt('ns1', { began: [100, 104], left: 130 })
  Object.assign(incident.services[0].outages[0], more)
  const pools = new PoolAnswers()
  const countedTo = new Map()
  let traffic = []
  for (let second = 0; second <= 1000; second += 2) {
    pools.take({ pools: [{ service: 'web', site: 'fra', answers: 10 * Math.min(second, until) }] }, at(second))
    if (second >= 130) traffic = countTraffic(traffic, incident, { pools, countedTo, at: at(second) })
  }
  return traffic[0].answers
}

test.each([
  ['until its verdict, if its clients move', 130, {}, 280],
  ['until now, if they have no other', 1000, {}, 8980],
  ['until its verdict, if its healthy endpoints go on serving', 1000, { isDown: false }, 280],
  ['until its recovery', 1000, { ended: { earliest: at(202), latest: at(210) } }, 1000],
])('the answers with a failed pool count from its failure %s', (_, until, more, answers) => {
  expect(count(until, more)).toBe(answers)
})
