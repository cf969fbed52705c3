import { TargetState } from '@windrose/health'
import { contactWith } from '../../../fleet/src/testing/contact.ts'
import { TestServer } from '../../../fleet/src/testing/fleet.ts'
import { findEvidence, findIsolatedPlaces } from './evidence.ts'

const { endpointIndex } = new TestServer('ns1', []).fleet
const INCIDENT = { site: 'fra', services: [{ service: 'web' }] }

/** A fleet that calls web at fra down. `seen` has the result of each place that votes; the `lost` places do not. */
function fleetOf(seen, lost = [], common = 'down') {
  const [position] = endpointIndex.endpoints[0].counting
  const rowOf = (state) => Uint8Array.of(TargetState.up, TargetState.up).with(position, TargetState[state])
  return {
    endpointIndex,
    verdicts: { memoryOf: () => ({ verdict: TargetState.down }) },
    votes: {
      global: rowOf(common),
      vantages: new Map(Object.entries(seen).map(([place, state]) => [place, rowOf(state)])),
    },
    contact: contactWith(
      'a',
      [...Object.keys(seen), ...lost].map((vantage) => ({ vantage })),
    ),
  }
}

test.each([
  ['most places see', { a: 'down', b: 'down', c: 'up' }, [], [], false],
  ['half of the places see, while the others are lost,', { b: 'down', a: 'down' }, ['c', 'd'], ['a', 'b'], false],
  ['one place sees, and another does not,', { a: 'down', b: 'up' }, [], ['a'], true],
  ['one place sees, and another cannot check,', { a: 'down', b: 'none' }, [], ['a'], false],
])('a failure that %s has this evidence', (_, seen, lost, seenFrom, isDisputed) => {
  expect(findEvidence(fleetOf(seen, lost), INCIDENT)).toEqual({ seenFrom, isDisputed })
})

test('there is no evidence for a verdict that has outlasted its votes, or in the failures of other services', () => {
  expect(findEvidence(fleetOf({ a: 'none' }, [], 'none'), INCIDENT)).toBeUndefined()
  expect(findEvidence(fleetOf({ a: 'down' }), { ...INCIDENT, services: [{ service: 'api' }] })).toBeUndefined()
})

test('the places that vote are isolated if they are half of all or fewer', () => {
  const isolatedBeside = (...lost) => findIsolatedPlaces(fleetOf({ b: 'up', a: 'up' }, lost))
  expect([isolatedBeside('c'), isolatedBeside('a', 'c', 'c'), isolatedBeside('c', 'd')]).toEqual([[], [], ['a', 'b']])
})
