import { explainPush, stateOfPush } from './push.ts'
import { TargetState } from './target-state.ts'

const push = (status, reason = '') => ({ status, reason, takenAt: 500_000 })

test.each([
  ['has never pushed', undefined, 0, 'none', 'no push yet'],
  ['has pushed "ok"', push('ok'), 59_999, 'up', 'pushed ok'],
  ['has pushed a warning', push('warning', 'disk 90 % full'), 0, 'up', 'disk 90 % full'],
  ['has pushed "critical"', push('critical'), 0, 'down', 'pushed critical'],
  ['has been silent for its ttl', push('ok', 'fine'), 60_000, 'down', 'no push within 60 s'],
])('a target that %s has this state and reason', (_, last, ageMs, state, reason) => {
  const asked = [last, 60_000, 500_000 + ageMs]
  expect([stateOfPush(...asked), explainPush(...asked)]).toEqual([TargetState[state], reason])
})
