import { TargetState } from '@windrose/health'
import fc from 'fast-check'
import { readServerBody } from '../../replication/entries/server-body.ts'
import { TestServer } from '../../testing/fleet.ts'
import { RecentSamples } from './recent-samples.ts'

const index = new TestServer('a', []).fleet.endpointIndex
const { endpoint } = index.configuration.endpoints[0]
const { id, check } = index.targets[index.endpoints[0].counting[0]]

/** What is read after these reports of one process, one interval apart. */
function readAfter(...reports) {
  const samples = new RecentSamples()
  const states = new Uint8Array(index.targets.length).fill(TargetState.up)
  for (const [i, report] of reports.entries())
    samples.update(index, [{ vantage: 'a', states, unreliable: [], ...report }], i * check.intervalMs)
  const { byVantage, isFailing } = samples.read(index, [endpoint], () => false)
  return { ...byVantage.get('a'), isFailing }
}
const counts = (...count) => ({ sampled: { [id]: count } })

test.each([
  ['a target that nobody mentions', 1, 0, [{}, {}]],
  ['counts that begin', 2, 1, [{}, counts(2, 1)]],
  ['counts that grow', 5, 2, [counts(20, 7), counts(25, 9)]],
  ['counts that begin again', 1, 1, [counts(20, 7), counts(1, 1)]],
  ['the old counts and verdict of a process that is first heard', 0, 0, [{ ...counts(5, 4), unreliable: [id] }]],
  ['old counts that have only now found room in the beat', 1, 0, [{}, counts(40, 20)]],
  ['a counted probe without counts', 1, 1, [{}, { counted: { failed: [id] } }]],
  ['a new verdict without counts', 8, 3, [{}, { early: { [id]: 40 } }]],
  ['an old verdict without counts', 1, 0, [{}, { early: { [id]: 40 } }, { unreliable: [id] }]],
])('%s: %d samples and %d failures are added', (_, count, failures, reports) => {
  expect(readAfter(...reports)).toMatchObject({ count, failures })
})

test('a target stops failing half a minute after its last failure, although its counts stay', () => {
  const after = (ms) => readAfter({}, ...Array(1 + ms / check.intervalMs).fill(counts(2, 1))).isFailing
  expect([after(30_000), after(40_000)]).toEqual([true, false])
})

test('whatever a process sends as its counts, the share is between 0 and 1', async () => {
  const count = fc.oneof(fc.jsonValue(), fc.tuple(fc.nat(20), fc.nat(20)), fc.tuple(fc.double(), fc.double()))
  await fc.assert(
    fc.property(fc.array(count), (all) => {
      const { share } = readAfter({}, ...all.map((sampled) => readServerBody({ sampled: { [id]: sampled } })))
      return share >= 0 && share <= 1 + 1e-9
    }),
  )
})

/** So many of three vantages have just seen the target fail. */
function failingAt(vantages) {
  const samples = new RecentSamples()
  const states = new Uint8Array(index.targets.length).fill(TargetState.up)
  const reports = [0, 1, 2].map((i) => ({ key: `${i}`, vantage: `${i}`, states, unreliable: [] }))
  samples.update(index, reports, 0)
  samples.update(
    index,
    reports.map((report, i) => ({ ...report, ...(i < vantages && counts(1, 1)) })),
    1000,
  )
  return samples
}

test('neither one bad link nor a small part of the weight makes endpoints count as failing', () => {
  const heavy = { ...index.configuration.endpoints[1].endpoint, weight: 9 }
  const fails = (vantages, ...more) => failingAt(vantages).read(index, [endpoint, ...more], () => false).isFailing
  expect([fails(2), fails(1), fails(3, heavy)]).toEqual([true, false, false])
})

test('a failing check does not count if the endpoint is clean by its other checks', () => {
  const both = { ...index, endpoints: [{ counting: [0, 1] }] }
  expect([false, true].map((isClean) => failingAt(3).read(both, [endpoint], () => isClean).isFailing)).toEqual([
    true,
    false,
  ])
})
