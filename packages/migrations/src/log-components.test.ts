import { earlierLogFields } from './log-components.ts'

test.each([
  ['endpoint_down', { component: 'health' }],
  ['override_made', { component: 'control' }],
  ['override_expired', { component: 'health' }],
  ['stopped', {}],
  [undefined, {}],
])('a line with the event %s gets the fields %j', (event, fields) => {
  expect(earlierLogFields({ event })).toEqual(fields)
})
