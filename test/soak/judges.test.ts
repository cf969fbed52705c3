import type { Message } from './ageing-fleet.ts'
import { judgeAnswer } from './clients.ts'
import { findClosed, findUnshown, findUntold } from './neglect.ts'
import { compareUses } from './resources.ts'
import { passes, Scorecard } from './scorecard.ts'

const ticket = (kind: string, subject: string, text: string): Message => ({
  status: 'down',
  severity: 'ticket',
  kind,
  subject,
  text,
})
const resolved = (message: Message): Message => ({ ...message, status: 'up' })

const ALERTS = [
  ticket('witness_lost', 'syd/agent', 'agent syd/agent lost'),
  ticket('endpoint_stays_down', '', 'wiki/fra/192.0.2.31 is down'),
  ticket('site_down', 'sin', 'site sin is down for wiki'),
]

test.each(ALERTS)('the soak fails if the alert $kind is missing, or was resolved in between', (alert) => {
  expect(findClosed([...ALERTS, resolved({ ...alert, subject: 'another' })])).toEqual([])
  expect(findClosed(ALERTS.filter((candidate) => candidate !== alert))).toEqual([
    expect.stringContaining('nobody was told'),
  ])
  expect(findClosed([...ALERTS, resolved(alert), alert])).toEqual([expect.stringContaining('was resolved')])
})

test.each(['problems', 'notes', 'incidents'])(
  'the soak fails if one server no longer has a fault in its %s',
  (list) => {
    const status = { problems: [ALERTS[0]], notes: [ALERTS[1]], incidents: [{ services: [{ service: 'wiki' }] }] }
    expect(findUnshown([status, { ...status, [list]: [] }] as never)).toEqual([expect.stringContaining('of ns2 lacks')])
  },
)

test('the soak fails if a credential ends without an open ticket that names it', () => {
  const told = ticket('credential_expires', '', 'token grafana expires')
  expect(findUntold([], 84, 98)).toEqual([])
  expect(findUntold([told], 98, 112)).toEqual([])
  expect(findUntold([told, resolved(told)], 98, 112)).toEqual(['grafana ends on day 100 without a ticket'])
  expect(findUntold([told], 0, 364)).toHaveLength(2)
})

test('the soak fails on a wrong address, an empty answer and an error', () => {
  const answer = 'status: NOERROR\nwww.gslb.example.com.\t30\tIN\tA\t192.0.2.10\n'
  expect(judgeAnswer(answer, ['192.0.2.10'])).toEqual([])
  expect(judgeAnswer(answer, ['198.51.100.10'])).toEqual(['192.0.2.10'])
  expect(judgeAnswer('status: NOERROR', ['192.0.2.10'])).toEqual(['NOERROR without an address'])
  expect(judgeAnswer('status: SERVFAIL', [])).toEqual(['SERVFAIL without an address'])
})

test.each(Object.entries({ 'resident MB': 60, threads: 0, descriptors: 2, 'metric series': 0, 'MB of main heap': 4 }))(
  'the soak fails if %s grow by more than %i, or cannot be measured',
  (kind, max) => {
    const judge = (growth: number) =>
      compareUses(3, { ns1: { [kind]: 10 } }, { ns1: { [kind]: 10 + growth } }).every(passes)
    expect([max, max + 1, Number.NaN].map(judge)).toEqual([true, false, false])
  },
)

test('the soak waits for a late result, and counts a lasting fault once', async () => {
  const patient = new Scorecard(() => undefined)
  const impatient = new Scorecard(() => undefined, 0)
  const looks = [['late'], []]
  await patient.addLasting('answers', () => looks.shift()!)
  expect(patient.figures.every(passes)).toBe(true)
  for (let i = 0; i < 2; i++) await impatient.addLasting('noise', () => ['lasting'])
  expect(impatient.figures.filter((figure) => !passes(figure))).toMatchObject([{ value: 1 }])
})
