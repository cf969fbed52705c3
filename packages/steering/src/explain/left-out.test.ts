import fc from 'fast-check'
import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { LeftOut } from '../decision.ts'
import { cellVerdict, isDrained, Verdict } from '../health/endpoint-health.ts'
import { healthOf } from '../health/health-table.ts'
import type { Endpoint, Family, Service, Step } from '../service.ts'
import { anyComposition } from '../testing/compositions.ts'
import { anyClient, type Fixture, fixture, placedAt } from '../testing/fixtures.ts'

const anyQuestion = fc.record({
  fixture: anyComposition,
  family: fc.constantFrom<Family>('ipv4', 'ipv6'),
  client: anyClient,
})

/** All endpoints of a family in a service and its nested services, each once. */
function endpointsOf(service: Service, family: Family): Set<Endpoint> {
  return new Set(
    service.pools.flatMap(({ endpoints, nested }) => [
      ...endpoints.filter(({ kind }) => kind === family || kind === 'name'),
      ...(nested === undefined ? [] : endpointsOf(nested.service, family)),
    ]),
  )
}

test('every endpoint of the family is either in an answer or left out, exactly once, and the reason is true', async () => {
  await fc.assert(
    fc.property(anyQuestion, ({ fixture: { service, health, shares }, family, client }) => {
      const { variants, leftOut } = decide(service, family, client, health, shares)
      const answered = new Set(variants.flatMap(({ endpoints }) => endpoints.map(({ index }) => index)))
      const linesOf = [...answered, ...leftOut.map(({ endpoint }) => endpoint.index)].sort((a, b) => a - b)
      const all = [...endpointsOf(service, family)].map(({ index }) => index).sort((a, b) => a - b)
      expect(linesOf).toEqual(all)
      const isTrue = ({ endpoint, reason }: LeftOut): boolean =>
        isReason(reason.replace(/^(service-\d+: )+/, ''), endpoint, healthOf(health, endpoint.index, client.view))
      expect(leftOut.filter((omitted) => !isTrue(omitted))).toEqual([])
    }),
    { numRuns: 1500 },
  )
})

/** Whether this reason fits the health of the endpoint. */
function isReason(reason: string, { standby }: Endpoint, cell): boolean {
  const verdict = cellVerdict(cell)
  if (reason === 'weight 0') return true
  if (/^(forced )?down/.test(reason) && verdict !== Verdict.down) return false
  if (/^(forced )?unknown/.test(reason) && verdict !== Verdict.unknown) return false
  if (reason.startsWith('forced') && !cell.isForced) return false
  if (reason.startsWith('drained') && !isDrained(cell)) return false
  if (reason.startsWith('on standby') && standby !== true) return false
  if (/^too little/.test(reason) && verdict !== Verdict.up) return false
  // An endpoint that is up and could serve is never left out because of its verdict.
  return !/^(forced )?up/.test(reason)
}

/** `p1: down`, in the order of the file. */
function linesOf({ service, health }: Fixture, client = UNPLACED, family: Family = 'ipv4'): string[] {
  return decide(service, family, client, health).leftOut.map(
    ({ endpoint, stage, reason }) => `${endpoint.label} ${stage}: ${reason}`,
  )
}

const NEAREST: readonly Step[] = [{ kind: 'nearest' }]

test.each([
  ['D', 'down'],
  ['!D', 'forced-down'],
  ['~U', 'drained'],
  ['~D', 'drained'],
  ['?', undefined],
  ['D w0', undefined],
])('the endpoint %s is left out with the state %s', (text, state) => {
  const { service, health } = fixture({ a: [text, 'U'] }, { panic: 0 })
  expect(decide(service, 'ipv4', UNPLACED, health).leftOut.map((omitted) => omitted.state)).toEqual([state])
})

describe('what is left out', () => {
  test.each<[string, string]>([
    ['D', 'a1 eligible: down'],
    ['!D', 'a1 eligible: forced down'],
    ['~U', 'a1 eligible: drained, up'],
    ['?', 'a1 eligible: unknown'],
    ['+U', 'a1 eligible: on standby, up'],
    ['U w0', 'a1 eligible: weight 0'],
  ])('the endpoint %s in a pool that serves is left out: %s', (text, expected) => {
    expect(linesOf(fixture({ a: [text, 'U'] }, { panic: 0 }))).toEqual([expected])
  })

  test('endpoints of another family are not listed as left out', () => {
    expect(linesOf(fixture({ a: ['U v6', 'U'] }))).toEqual([])
  })

  test('lists pools of later tiers, and pools with too little up', () => {
    const pools = fixture({ a: ['U', 'D', 'D'], b: ['U'], c: ['U', 'D'] }, { steps: NEAREST, movesAllBelowPanic: true })
    expect(linesOf(pools, placedAt(0, 1, 2))).toEqual([
      'a1 panic: its pool is below the panic threshold (up)',
      'a2 eligible: down',
      'a3 eligible: down',
      'c1 tier: it is in tier 3; tier 2 (b) serves',
      'c2 eligible: down',
    ])
  })

  test('lists everything outside a fence', () => {
    const areas = [
      { label: 'default', tiers: [], fence: false },
      { label: 'country:DE', tiers: [[0]], fence: true },
    ]
    const fenced = fixture({ a: ['D'], b: ['U'] }, { steps: [{ kind: 'geo', table: 0, areas }] })
    expect(linesOf(fenced, { ...UNPLACED, areas: [1] })).toEqual([
      'b1 tier: it is outside the fence of the area country:DE',
    ])
  })

  test('lists everything if nothing may be answered', () => {
    expect(linesOf(fixture({ a: ['D'], b: ['!D'] }, { onAllDown: 'nodata' }))).toEqual([
      'a1 tier: on_all_down is nodata',
      'b1 eligible: forced down',
    ])
  })

  test('lists a member of a group if a heavier one has all its buckets', () => {
    const pools = { a: ['U w100000000 g1', 'U w1 g1'] }
    expect(linesOf(fixture(pools, { answers: 1 }))).toEqual([])
    const grouped = fixture(pools, { answers: 1, steps: [{ kind: 'consistent' }] })
    expect(linesOf(grouped)).toEqual([
      expect.stringMatching(
        /^a2 answers: every answer already has an endpoint of its group \(distinct_by\): web\/a\/a1$/,
      ),
    ])
  })
})

test.each(['U', 'D', '!D', '~U', '+U', '?', 'U g1'])(
  'the explanation of a large pool with endpoints like "%s" takes linear work',
  (text) => {
    // Steps are counted instead of timed: each read of an endpoint's field, and each item that a search or copy of a list meets.
    const stepsFor = (count) => {
      const made = fixture(
        { fra: Array.from({ length: count }, (_, i) => (i % 2 ? text : 'U')), iad: ['U'] },
        { answers: 8 },
      )
      let steps = 0
      const counted = (endpoint) => new Proxy(endpoint, { get: (target, key) => ++steps && target[key] })
      const pools = made.service.pools.map((pool) => ({ ...pool, endpoints: pool.endpoints.map(counted) }))
      const originals = ['includes', 'indexOf', Symbol.iterator].map((key) => [key, Array.prototype[key]])
      for (const [key, original] of originals) {
        Array.prototype[key] = function (value, from) {
          steps += this.length
          return original.call(this, value, from)
        }
      }
      try {
        const { trace, leftOut } = decide({ ...made.service, pools }, 'ipv4', UNPLACED, made.health)
        return trace.length > 0 && leftOut.length > 0 ? steps : Number.NaN
      } finally {
        for (const [key, original] of originals) Array.prototype[key] = original
      }
    }
    expect(stepsFor(4000) / stepsFor(1000)).toBeLessThan(6)
  },
)

test('the trace lists 64 addresses of an answer, and counts the rest', () => {
  const { service, health } = fixture({ fra: Array.from({ length: 100 }, () => 'U') })
  const { text } = decide(service, 'ipv4', UNPLACED, health).trace.find(({ stage }) => stage === 'answers')!
  expect(text).toMatch(/ %(?: fra\d+){64} and 36 more,/)
})
