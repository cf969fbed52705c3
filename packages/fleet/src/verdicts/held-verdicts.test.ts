import { markUnready, TargetState } from '@windrose/health'
import { findHeld, putOnTrial } from './held-verdicts.ts'

const recordOf = ({ id }) => ({ memory: { verdict: id.startsWith('up') ? TargetState.up : TargetState.down } })
const endpointsOf = (targets) =>
  Object.entries(targets).map(([id, target], index) => ({ id, index, rule: { kind: 'check', target } }))

/** The endpoints of one service are given as `{ id: target }`, and their ids say their verdicts. */
function heldAfter(before, after) {
  const endpoints = endpointsOf(after)
  const configuration = { endpoints: endpoints.map(() => ({ servedBy: [0] })) }
  const rows = endpoints.map(recordOf)
  putOnTrial({ endpoints, configuration }, endpointsOf(before), new Map(), rows)
  return endpoints.flatMap((endpoint, row) => findHeld(endpoint, rows[row])?.id ?? [])
}

test('endpoints with a changed check are held, and new or unchanged ones are not', () => {
  const after = { up: 'new', down: 'new', upSame: 'old', upNew: 'new' }
  expect(heldAfter({ up: 'old', down: 'old', upSame: 'old' }, after)).toEqual(['up', 'down'])
})

test('a repaired check counts at once if the service has nothing else up', () => {
  expect(heldAfter({ up: 'old', down: 'old' }, { down: 'new' })).toEqual([])
})

test('a held endpoint goes down when its source reports it as not ready, and can return', () => {
  const [endpoint] = endpointsOf({ up: 'new' })
  const record = { ...recordOf(endpoint), isOnTrial: true }
  expect(findHeld(endpoint, record)).toBeDefined()
  expect(findHeld({ ...endpoint, rule: markUnready(endpoint.rule, 'not ready') }, record)).toBeUndefined()
  expect(findHeld(endpoint, record)).toBeUndefined()
})
