import { userName } from '@windrose/terminal'
import { askPlan } from './ask-plan.ts'
import { originOf } from './refuse-undoing.ts'

const FILE = '/nowhere/gslb.yaml'

test.each([
  ['skips a change by the same token from the same file', { author: 'ci' }, { user: 'ci' }, 'after:r1'],
  [
    "skips a change by the same login with the server's token",
    { author: userName() },
    { user: 'administrator' },
    'after:r1',
  ],
  ["covers a colleague's change", { author: 'ann' }, { user: 'ci' }, undefined],
  ['covers a change by the same login with another token', { author: userName() }, { user: 'ci' }, undefined],
  [
    'covers a change from another file',
    { author: 'ci', origin: originOf('/elsewhere/gslb.yaml') },
    { user: 'ci' },
    undefined,
  ],
])('the search for what a plan undoes %s', async (_, made, session, since) => {
  const fleet = { head: 'r1', lost: [], rollouts: [{ id: 'r1', phase: 'done', origin: originOf(FILE), ...made }] }
  const responses = { 'GET /api/v1/rollouts': fleet, 'GET /api/v1/session': session, 'POST /api/v1/plan': {} }
  const call = jest.fn(async (route) => responses[route])
  await askPlan({ call }, FILE, { revision: { files: {} } })
  expect(call.mock.lastCall.slice(0, 2)).toEqual(['POST /api/v1/plan', { revision: { files: {} }, since }])
})
