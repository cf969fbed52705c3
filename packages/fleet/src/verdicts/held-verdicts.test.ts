import { markUnready, TargetState } from '@windrose/health'
import { HeldVerdicts } from './held-verdicts.ts'

const memoryOf = (id) => ({ verdict: id.startsWith('up') ? TargetState.up : TargetState.down })
const endpointsOf = (targets) =>
  Object.entries(targets).map(([id, target], index) => ({ id, index, rule: { kind: 'check', target } }))

/** The endpoints of one service are given as `{ id: target }`, and their ids say their verdicts. */
function heldAfter(before, after, held = new HeldVerdicts()) {
  const endpoints = endpointsOf(after)
  const configuration = { endpoints: endpoints.map(() => ({ servedBy: [0] })) }
  held.begin()
  held.compare({ endpoints, configuration }, endpointsOf(before), new Map(), memoryOf)
  return endpoints.flatMap((endpoint) => held.find(endpoint, memoryOf)?.id ?? [])
}

test('endpoints with a changed check are held until the end, and new or unchanged ones are not', () => {
  const held = new HeldVerdicts()
  const after = { up: 'new', down: 'new', upSame: 'old', upNew: 'new' }
  expect(heldAfter({ up: 'old', down: 'old', upSame: 'old' }, after, held)).toEqual(['up', 'down'])
  expect(held.end(endpointsOf(after)).map(({ id }) => id)).toEqual(['up', 'down'])
  expect(held.find(endpointsOf(after)[0], memoryOf)).toBeUndefined()
})

test('a repaired check counts at once if the service has nothing else up', () => {
  expect(heldAfter({ up: 'old', down: 'old' }, { down: 'new' })).toEqual([])
})

test('a held endpoint goes down when its source reports it as not ready, and can return', () => {
  const held = new HeldVerdicts()
  expect(heldAfter({ up: 'old' }, { up: 'new' }, held)).toEqual(['up'])
  const [endpoint] = endpointsOf({ up: 'new' })
  expect(held.find({ ...endpoint, rule: markUnready(endpoint.rule, 'not ready') }, memoryOf)).toBeUndefined()
  expect(held.find(endpoint, memoryOf)).toBeUndefined()
})
