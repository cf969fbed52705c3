import { causeOfSwitch } from './cause-of-switch.ts'

const done = { id: 'a', parent: null, author: 'shop-ci', team: 'shop', doneAt: 1 }
const tried = { id: 'b', parent: 'a', author: 'pay-ci', team: 'pay' }

test.each([
  ['a running rollout', tried, undefined, ['pay-ci', 'pay', 'apply']],
  ['an undo', done, tried, ['pay-ci', 'pay', 'undo']],
  ['a late server', done, undefined, ['rollout', undefined, 'catch-up']],
  ['a late undo', { ...done, id: 'c' }, tried, ['rollout', undefined, 'catch-up']],
])('the switch of %s names nobody for the changes of another', (_, wanted, undone, expected) => {
  const { by, ofTeam, rollout } = causeOfSwitch(wanted, undone)
  expect([by, ofTeam, rollout.step]).toEqual(expected)
})
