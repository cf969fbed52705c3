import { EMAIL } from './email.ts'

test.each([
  ['down', 'New: site iad is down for git.', '[windrose ticket] site iad is down for git.'],
  [
    'down',
    'New, seen from ord only: site fra is down.',
    '[windrose ticket] New, seen from ord only: site fra is down.',
  ],
  ['up', 'Resolved: site fra is up again. iad is down.', '[windrose resolved] site fra is up again. iad is down.'],
  ['down', 'TEST: ann is testing.', '[windrose ticket] TEST: ann is testing.'],
])('the subject of a mail begins with its news: %s, %s', (status, text, subject) => {
  expect(EMAIL.compose({ status, severity: 'ticket', kind: 'test', text, incident: {} }, {})).toMatchObject([
    { subject },
  ])
})
