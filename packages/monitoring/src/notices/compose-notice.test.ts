import { movedTo } from '../../../messages/src/testing/incident.ts'
import type { Incident } from '../incidents/incident.ts'
import { composeNotice } from './compose-notice.ts'
import { MICROSOFT_TEAMS, SLACK } from './formats/chats.ts'

const DOWN_AT = Date.parse('2026-03-01T10:00:00Z')
const INCIDENT: Incident = {
  id: 'fra-1',
  site: 'fra',
  services: [{ service: 'web', ...movedTo([{ to: 'iad', share: 0.25 }]) }],
  reason: 'status 500 <b>',
  firstFailureAt: DOWN_AT - 10_000,
  downAt: DOWN_AT,
  worseAt: DOWN_AT,
  servers: [],
  cachesExpireAt: DOWN_AT + 30_000,
  full: [],
  upAt: undefined,
  isRemoved: false,
}
const ENDED = { ...INCIDENT, upAt: DOWN_AT + 420_000 }
const WELL = 'All users reach a healthy site.'
const HARMS = [{ kind: 'down', service: 'web', clients: 'web', isNew: true }]
const compose = (incident: Incident, heading: string, seenFrom: string[] = []) =>
  composeNotice(
    { kind: 'site_down', subject: 'fra', incident },
    {
      seenFrom,
      link: 'https://ns1.example.com:8053/#now',
      harms: HARMS,
      headline: () => ({ heading, isHurt: heading !== WELL }),
      respondsWithErrors: () => false,
      titleOf: String,
    },
  )
const DOWN = compose(INCIDENT, 'Users of api may get errors.')
const UP = compose(ENDED, WELL)

test('a notice names the site that is down or up again, whatever the heading of the dashboard is', () => {
  expect(DOWN.text).toBe(
    'Users of api may get errors. New: site fra is down for web: status 500 <b>; 25 % of the client networks of web go to iad.',
  )
  expect(UP.text).toBe('All users reach a healthy site. Resolved: site fra is up again for web, after 7 min.')
})

test('a notice of missing health data calls the site by its title, and has its name as the subject', () => {
  const context = {
    seenFrom: [],
    link: '',
    harms: HARMS,
    headline: () => ({ heading: WELL }),
    titleOf: () => 'Frankfurt',
  }
  const [began, ended] = [INCIDENT, ENDED].map((incident) =>
    composeNotice({ kind: 'endpoints_unconfirmed', subject: 'fra', incident, findings: [{}] }, context),
  )
  expect(began).toMatchObject({ subject: 'fra', text: 'New: site Frankfurt lacks health data: status 500 <b>.' })
  expect(ended).toMatchObject({ subject: 'fra', text: `${WELL} Resolved: site Frankfurt has health data again.` })
})

test('a notice of a dead site that was removed from the configuration does not claim that it is up again', () => {
  const services = ENDED.services.map((service) => ({ ...service, endedAs: 'removed' }))
  const { text } = compose({ ...ENDED, services, isRemoved: true }, WELL)
  expect(text).toMatch(/: site fra was removed from the configuration of web, after 7 min\.$/)
})

test('a notice of a minority of the places names them, and claims nothing about all users', () => {
  expect(compose(ENDED, WELL, ['iad']).text).toBe(
    'Resolved, seen from iad only: site fra is up again for web, after 7 min.',
  )
})

test('the end of one incident does not begin with the bad news of another', () => {
  expect(compose(ENDED, 'shop has no healthy address.').text).toMatch(/^Resolved: .* shop has no healthy address\.$/)
})

test('Slack gets an escaped text with a link', () => {
  expect(SLACK.compose(DOWN)[0]).toEqual({
    text: expect.stringMatching(/status 500 &lt;b&gt;; .* <https:\/\/.*#now\|windrose>$/),
  })
})

test.each([
  ['Slack', SLACK.compose],
  ['Teams', MICROSOFT_TEAMS.compose],
])('%s is told where the remedy is, even after a long text, but not in a resolution or a test', (_, print) => {
  expect(JSON.stringify(print({ ...DOWN, text: 'long '.repeat(2000) }))).toContain(
    'What to do: see site_down in docs/how-to/troubleshooting.md.',
  )
  expect(JSON.stringify([UP, { ...DOWN, kind: 'test' }].map(print))).not.toContain('What to do')
})
