import { UNPLACED } from '../client-map.ts'
import { decide } from '../decide.ts'
import type { Stage } from '../decision.ts'
import { type Fixture, fixture, placedAt } from '../testing/fixtures.ts'

function linesOf({ service, health }: Fixture, stage: Stage, client = UNPLACED): string[] {
  return decide(service, 'ipv4', client, health)
    .trace.filter((line) => line.stage === stage)
    .map((line) => line.text)
}

test('the trace explains a failed site at every stage, from the client to the TTL', () => {
  const { service, health } = fixture(
    { fra: ['D/12', 'U', 'D', 'U v6'], iad: ['U w3', 'U'], sin: ['U v6'] },
    { steps: [{ kind: 'nearest' }], answers: 1, ttl: { max: 30, min: 15 }, movesAllBelowPanic: true },
  )
  const { trace } = decide(service, 'ipv4', { rule: 2, view: 0, sites: [0, 1], areas: [] }, health)
  expect(trace.map((line) => `${line.stage}: ${line.text}`)).toEqual([
    'client: health is judged by all vantages together',
    "client: listed in geo.networks; sites: fra, iad, then the configuration's order",
    'candidates: fra: fra1, fra2, fra3',
    'candidates: iad: iad1, iad2',
    'candidates: sin: no IPv4 endpoint',
    'eligible: fra: 1 of 3 up',
    'eligible: fra: fra1, fra3 dropped: down',
    'eligible: iad: 2 of 2 up',
    'panic: fra has 1 of 3 up (weight 1 of 3 < 0.5): it is skipped while another pool has enough',
    'tier: nearest: 1. fra; 2. iad',
    'tier: tier 1 is skipped: fra below the panic threshold',
    'tier: tier 2 (iad) serves: it is the first with enough endpoints up',
    'spill: no load is moved to another site',
    expect.stringMatching(
      /^order: by hash: iad(1 \(weight 3\), iad2 \(weight 1\)|2 \(weight 1\), iad1 \(weight 3\)); picked at random by weight$/,
    ),
    expect.stringMatching(/^answers: 1 of 2 \(answers: 1\): (75 % iad1, 25 % iad2|25 % iad2, 75 % iad1)$/),
    "ttl: 15 s: fra1 could change in 12 s; the service's ttl is 15 to 30 s",
    'ttl: other clients may get a different answer',
  ])
})

describe('the trace shows', () => {
  test.each([
    ['!U', 'kept: forced up'],
    ['!D', 'dropped: forced down'],
    ['~U', 'dropped: drained, up'],
    ['~D', 'dropped: drained, down'],
    ['?', 'dropped: unknown'],
    ['F', 'dropped: flapping (up now)'],
    ['L', 'dropped: flapping (down now)'],
    ['U w0', 'dropped: weight 0'],
  ])('the trace of the endpoint %s says: %s', (text, remark) => {
    expect(linesOf(fixture({ fra: [text, 'U'] }), 'eligible')).toContain(`fra: fra1 ${remark}`)
  })

  test.each([
    ['all is well', { fra: ['U'] }, 'no pool has less than 0.5 of its weight up'],
    ['nothing is up', { fra: ['D'] }, 'fra has no endpoint up: it counts as failed'],
    [
      'nothing is known',
      { fra: ['?'] },
      'fra has no endpoint up, but not all are down: it ranks below every pool with an endpoint up',
    ],
    ['nothing has ever passed', { fra: ['N'] }, 'fra has only endpoints that have failed every probe: it ranks last'],
    ['all is drained', { fra: ['~U'] }, 'fra has no endpoint in service: all are drained, forced down or on standby'],
  ] as [string, Record<string, string[]>, string][])('the trace shows that %s', (_, pools, text) => {
    expect(linesOf(fixture(pools), 'panic')).toEqual([text])
  })

  test.each([
    [
      'panic',
      ['U', 'D', 'D'],
      'tier 1 (fra) serves: all tiers are below the panic threshold; it is the first with an endpoint up',
    ],
    ['unknown', ['?'], 'tier 1 (fra) serves: nothing is up; it is the first with endpoints in an unknown state'],
    ['drained', ['~U'], 'tier 1 (fra) serves: nothing else is healthy; it is the first with healthy drained endpoints'],
    [
      'flapping',
      ['F'],
      'tier 1 (fra) serves: nothing is steadily up; it is the first with flapping endpoints that are up now',
    ],
    ['never-up', ['N'], 'tier 1 (fra) serves: no endpoint has ever been up; failing open'],
    ['all-down', ['D'], 'tier 1 (fra) serves: everything is down; failing open'],
    ['none', ['!D'], 'no tier may serve: every candidate is forced down'],
  ])('the trace shows why a tier serves on the basis %s', (_, fra, text) => {
    expect(linesOf(fixture({ fra }), 'tier')[1]).toBe(text)
  })

  test('the trace shows what on_all_down did', () => {
    const dead = fixture({ fra: ['D'] }, { onAllDown: 'servfail' })
    expect(linesOf(dead, 'tier')).toContain('on_all_down is servfail: nothing is answered')
    expect(linesOf(dead, 'answers')).toEqual(['none: the answer is SERVFAIL'])
  })

  test('the trace does not call the location unknown if the policy has no use for it', () => {
    const placed = fixture({ fra: ['U'], iad: ['U'] })
    const [, line] = linesOf({ ...placed, service: { ...placed.service, clientMap: -1 } }, 'client', UNPLACED)
    expect(line).toBe("the policy does not use the location; sites: the configuration's order")
  })

  test.each([
    ['a rule', { rule: 3, view: 0, sites: [], areas: [] }, "listed in geo.networks; sites: the configuration's order"],
    ['the database', placedAt(1, 8), "located by the geo database; sites: iad, site 8, then the configuration's order"],
    ['nothing', UNPLACED, "location unknown: area default; sites: the configuration's order"],
  ])('the trace shows that the client was placed by %s', (_, client, text) => {
    expect(linesOf(fixture({ fra: ['U'], iad: ['U'] }), 'client', client)[1]).toBe(text)
  })

  test('only the first eight items of a long list', () => {
    const many = fixture({ fra: Array<string>(20).fill('U') }, { answers: 2 })
    expect(linesOf(many, 'candidates')[0]).toBe('fra: fra1, fra2, fra3, fra4, fra5, fra6, fra7, fra8 and 12 more')
  })

  test('the trace shows that a name stands alone', () => {
    expect(linesOf(fixture({ fra: ['U'] }, { answers: Number.POSITIVE_INFINITY }), 'answers')).toEqual([
      '1 of 1 (answers: all): 100 % fra1',
    ])
    expect(linesOf(fixture({ fra: ['U cname'] }, { answers: 2 }), 'answers')).toEqual([
      '1 of 1 (a CNAME is answered alone): 100 % fra1',
    ])
  })

  test('the trace shows which vantage applies to the client', () => {
    const { service, health } = fixture({ fra: ['U'] })
    const views = { ...health, cells: Uint32Array.from([...health.cells, ...health.cells]), vantages: ['eu-west'] }
    const viewOf = (view: number) => linesOf({ service, health: views }, 'client', { ...UNPLACED, view })[0]
    expect(viewOf(1)).toBe('health is judged as vantage eu-west sees it')
    expect(viewOf(2)).toBe(
      'health is judged by all vantages together, because the vantage of this client has no view of its own',
    )
  })
})

test.each([
  [Number.POSITIVE_INFINITY, ['resolvers may shuffle an answer; clients then use 50 % fra2, 50 % fra1']],
  [1, []],
])('with %d answers, the trace says of weights behind a resolver: %j', (answers, lines) => {
  expect(linesOf(fixture({ fra: ['U w95', 'U w5'] }, { answers }), 'answers').slice(1)).toEqual(lines)
  expect(linesOf(fixture({ fra: ['U', 'U'] }, { answers }), 'answers').slice(1)).toEqual([])
})
