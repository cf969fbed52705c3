import { incidentAt, second } from '../../../api/src/testing/incident.ts'
import { userImpact } from './user-impact.ts'

const rows = (now: number, full = false): readonly string[] =>
  userImpact(
    incidentAt('fra', full ? { full: [{ site: 'iad', since: second(50), until: null }] } : {}),
    [],
    Date.parse(second(now)),
  ).map(({ name, verdict, detail }) => `${name}: ${verdict} ${detail}`.trim())

test('an incident is described by its effect on users, then by the reaction of DNS', () => {
  expect(rows(30)).toEqual([
    'Errors: For 26 s now. Up to 25.3 % of client networks',
    'Farther: For 16 s now. 25.3 % of client networks',
    'DNS: Reacted in 10 s, caches expire in 14 s',
  ])
  expect(rows(434, true)).toEqual([
    'Errors: Over after 40 s. Up to 25.3 % of client networks',
    'Farther: For 7 min now. 25.3 % of client networks',
    'iad full: For 6 min now.',
    'DNS: Reacted in 10 s, caches expired after 40 s',
  ])
})

test('a site that was full several times has one row with a bar for each time', () => {
  const full = [50, 60, 70].map((at) => ({ site: 'iad', since: second(at), until: second(at + 2) }))
  const row = userImpact(incidentAt('fra', { full }), [], Date.parse(second(90))).find(
    ({ name }) => name === 'iad full',
  )
  expect([row?.bars.length, row?.verdict]).toEqual([3, 'Over after 6 s.'])
})
