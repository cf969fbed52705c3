import { userName } from '@windrose/terminal'
import { originOf } from '../apply/refuse-undoing.ts'
import { askPlan } from './ask-plan.ts'

const FILE = '/nowhere/gslb.yaml'

test.each([
  ['is made with the same token from the same file', { author: 'ci' }, { user: 'ci' }, 'none'],
  ["is made by the same login with the server's token", { author: userName() }, { user: 'administrator' }, 'none'],
  ["is a colleague's", { author: 'ann' }, { user: 'ci' }, undefined],
  ['is made with the same login and another token', { author: userName() }, { user: 'ci' }, undefined],
  ['is from another file', { author: 'ci', origin: originOf('/elsewhere/gslb.yaml') }, { user: 'ci' }, undefined],
])(
  'a plan is compared with the latest change only if its result counts: the change %s',
  async (_, made, session, since) => {
    const fleet = { head: 'r1', lost: [], rollouts: [{ id: 'r1', phase: 'done', origin: originOf(FILE), ...made }] }
    const responses = { 'GET /api/v1/rollouts': fleet, 'GET /api/v1/session': session, 'POST /api/v1/plan': {} }
    const call = jest.fn(async (route) => responses[route])
    await askPlan({ call }, FILE, { revision: { files: {} } })
    expect(call.mock.lastCall.slice(0, 2)).toEqual(['POST /api/v1/plan', { revision: { files: {} }, since }])
  },
)
