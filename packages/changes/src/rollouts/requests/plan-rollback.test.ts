import { mergeLedgers } from '../ledger.ts'
import { nextRollout } from '../step-rollouts.ts'
import { planRollback } from './plan-rollback.ts'

function add(ledger, id, facts) {
  const asked = { id, kind: 'apply', content: id, author: 'ann', first: 'ns1', at: 1 }
  return mergeLedgers(ledger, [{ ...nextRollout(ledger, asked), ...facts }])
}

const ONE = add([], 'a', { doneAt: 1 })
const TWO = add(ONE, 'b', { doneAt: 2 })
const APPLYING = add(TWO, 'c')
const ROLLING_BACK = add(TWO, 'c', { kind: 'rollback', content: 'a' })
const ABORTED = add(TWO, 'c', { aborted: { by: 'ns1', why: '', at: 3 } })
const SPLIT = mergeLedgers(TWO, add(ONE, 'x', { doneAt: 2 }))

test.each([
  ['returns to the parent of the head', TWO, {}, { action: 'begin', parent: 'b', earlier: { id: 'a' } }],
  ['of the first apply does not read the files again', ONE, {}, { earlier: undefined, rereads: false }],
  ['to the files reads them again', TWO, { to: 'files' }, { earlier: undefined, rereads: true }],
  ['ends a running apply', APPLYING, {}, { action: 'abort', rollout: { id: 'c' } }],
  ['to an earlier revision ends a running apply first', APPLYING, { to: 'a' }, { aborts: { id: 'c' } }],
  ['joins a running rollback', ROLLING_BACK, {}, { action: 'report' }],
  ['to the head ends a running rollback', ROLLING_BACK, { to: 'b' }, { action: 'abort' }],
  ['of an apply that has ended by itself keeps the head', ABORTED, { running: 'c' }, { action: 'report' }],
  ['to the head settles a split', SPLIT, { to: 'b' }, { action: 'begin' }],
  ['to the head is refused without a split', TWO, { to: 'b' }, { status: 409 }],
  ['is refused if the head has changed', TWO, { parent: 'a' }, { status: 409 }],
  ['does not end an apply that its caller has not seen', APPLYING, { running: null }, { status: 409 }],
  ['of an unknown rollout is refused', TWO, { running: 'z' }, { status: 404 }],
  ['to an aborted rollout is refused', ABORTED, { to: 'c' }, { status: 404 }],
])('a rollback %s', (_, ledger, request, plan) => {
  expect(planRollback(ledger, request)).toMatchObject(plan)
})

const SHOP = add(ONE, 's', { doneAt: 2, team: 'shop', previous: null, heads: { '': 'a' } })
const SHOP_APPLYING = add(SHOP, 't', { team: 'shop', previous: 's', heads: { '': 'a' } })

test.each([
  ['goes to its previous files', SHOP, {}, { action: 'begin', parent: 's', earlier: undefined, rereads: false }],
  ['ends its running apply', SHOP_APPLYING, {}, { action: 'abort', rollout: { id: 't' } }],
  ['is refused before it has applied', ONE, {}, { action: 'refuse', status: 409 }],
  ["cannot go to the servers' own files", SHOP, { to: 'files' }, { status: 404 }],
  ["cannot go to the platform's rollout", SHOP, { to: 'a' }, { status: 404 }],
])('the rollback of a team %s', (_, ledger, request, plan) => {
  expect(planRollback(ledger, { team: 'shop', ...request })).toMatchObject(plan)
})

test.each([
  [[], {}, `nothing to roll back: the fleet is at each server's local configuration; "windrose reload" reads it again`],
  [
    add([], 'f', { doneAt: 1, content: null }),
    { to: 'f' },
    expect.stringContaining("each server's local configuration"),
  ],
  [TWO, { to: 'b' }, 'nothing to roll back: the fleet is at the revision of rollout b'],
])('a rollback to what is in force says what that is (%#)', (ledger, request, message) => {
  expect(planRollback(ledger, request).message).toEqual(message)
})

test.each([
  ["is refused if it means a team's rollout", SHOP, { parent: 's', running: null }, { status: 409 }],
  ["is refused if it means a team's running rollout", SHOP_APPLYING, { parent: 's', running: 't' }, { status: 404 }],
  ['begins if it names its own head', SHOP, { parent: 'a' }, { action: 'begin', parent: 'a' }],
  ['begins if it names where to go', SHOP, { parent: 's', to: 'files' }, { action: 'begin', parent: 'a' }],
  ['ends its own running apply', add(SHOP, 'b'), { parent: 's', running: 'b' }, { action: 'abort' }],
])("after a team's apply, the rollback of the platform %s", (_, ledger, request, plan) => {
  expect(planRollback(ledger, request)).toMatchObject(plan)
})
