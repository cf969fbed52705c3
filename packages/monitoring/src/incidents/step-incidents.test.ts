import type { Incident } from './incident.ts'
import { type AvoidedPool, type IncidentInputs, stepIncidents } from './step-incidents.ts'

const T = Date.parse('2026-12-17T11:12:14Z')
const SELF = 'fra/ns1'

const pool = (site: string, service = 'web', more: Partial<AvoidedPool> = {}): AvoidedPool => {
  return {
    service,
    site,
    isKeptOut: false,
    firstFailureAt: T - 10_000,
    cause: { reason: 'timeout' },
    ttlMs: 15_000,
    ...more,
  }
}

/** One step after this many seconds, with the given data. */
type Step = readonly [seconds: number, inputs: Partial<Omit<IncidentInputs, 'at'>>]

function play(steps: readonly Step[]): readonly Incident[] {
  return steps.reduce<readonly Incident[]>((known, [seconds, inputs]) => {
    const at = T + seconds * 1000
    const servers = [{ server: SELF, answersChangedAt: at }]
    const nothing = {
      avoided: [],
      full: [],
      moves: new Map(),
      stateOf: () => 'up',
      lacksContact: false,
    }
    return stepIncidents(known, { at, servers, ...nothing, ...inputs })
  }, [])
}

const after = (seconds: number): number => T + seconds * 1000
const FRA = { avoided: [pool('fra')] }

test('a site whose endpoints become unknown is not up again', () => {
  const steps: Step[] = [
    [0, FRA],
    [10, { stateOf: () => 'unknown' }],
  ]
  expect(play(steps)).toMatchObject([{ upAt: undefined }])
  expect(play([...steps, [20, {}]])).toMatchObject([{ upAt: after(20) }])
})

test('a pool that loses its last endpoint within a minute was down from the start', () => {
  const partial = { avoided: [pool('fra', 'web', { isPartial: true })] }
  const down = {
    avoided: [pool('fra', 'web', { isPartial: false, failure: 'down', began: { earliest: T, latest: T } })],
  }
  const fallAt = (seconds: number) =>
    play([
      [0, partial],
      [seconds, down],
    ]).map(({ worseAt, services }) => [worseAt, services[0]!.partialUntil])
  expect([fallAt(5), fallAt(90)]).toEqual([[[T, undefined]], [[after(90), after(90)]]])
})

test('a server that is cut off and has no other votes begins and ends no incident', () => {
  expect(
    play([
      [0, FRA],
      [10, { lacksContact: true, avoided: [pool('iad')] }],
    ]),
  ).toMatchObject([{ site: 'fra', upAt: undefined }])
})

test('a site that goes down and comes back is one incident, from its first failure to its return', () => {
  const [incident, ...others] = play([
    [-2, {}],
    [0, FRA],
    [2, FRA],
    [60, {}],
    [62, {}],
  ])
  expect(others).toEqual([])
  expect(incident).toEqual({
    id: 'fra-20261217T111214Z',
    site: 'fra',
    reason: 'timeout',
    services: [expect.objectContaining({ service: 'web', moved: undefined })],
    firstFailureAt: after(-10),
    downAt: T,
    worseAt: T,
    cachesExpireAt: after(15),
    servers: [{ server: SELF, answersChangedAt: T }],
    full: [],
    upAt: after(60),
    isRemoved: false,
  })
})

test('services that fail one after the other at a site are one incident; other sites and later failures are not', () => {
  const both = { avoided: [pool('fra'), pool('fra', 'api', { ttlMs: 60_000 })] }
  const incidents = play([
    [0, FRA],
    [3, both],
    [9, { avoided: [...both.avoided, pool('iad')] }],
    [12, { avoided: [pool('fra', 'api', { ttlMs: 60_000 })] }],
    [20, {}],
    [30, FRA],
  ])
  expect(incidents.map(({ site, services, upAt }) => [site, services.length, upAt])).toEqual([
    ['fra', 1, undefined],
    ['iad', 1, after(12)],
    ['fra', 2, after(20)],
  ])
  // The last answer that led to api at fra was given when api failed.
  expect(incidents[2]!.cachesExpireAt).toBe(after(63))
})

test('an incident becomes worse when more services fail over a minute later', () => {
  const joinAfter = (seconds: number) =>
    play([
      [0, FRA],
      [seconds, { avoided: [pool('fra'), pool('fra', 'api')] }],
      [seconds + 5, { avoided: [pool('fra'), pool('fra', 'api'), pool('fra', 'db')] }],
    ])[0]!
  expect(joinAfter(30).worseAt).toBe(T)
  expect(joinAfter(600).worseAt).toBe(after(600))
})

test('a drained site starts no incident when it goes down, and a drain of a site that is down ends no incident', () => {
  const drained = { avoided: [pool('fra', 'web', { isKeptOut: true })] }
  expect(
    play([
      [0, drained],
      [5, drained],
    ]),
  ).toEqual([])
  expect(
    play([
      [0, FRA],
      [5, drained],
    ]),
  ).toMatchObject([{ upAt: undefined }])
})

test('an incident ends when its own services are back, even if an operator keeps others out of the site', () => {
  const kept = pool('fra', 'db', { isKeptOut: true })
  const [incident] = play([
    [0, { avoided: [pool('fra'), kept] }],
    [5, { avoided: [pool('fra'), kept] }],
    [9, { avoided: [kept] }],
  ])
  expect(incident).toMatchObject({ services: [{ service: 'web' }], upAt: after(9) })
})

test('caches are clear when the answers of the server that changed last have expired', () => {
  const seen = (changed: number | undefined) => {
    const other = { server: 'iad/ns2', answersChangedAt: changed === undefined ? undefined : after(changed) }
    return { ...FRA, servers: [{ server: SELF, answersChangedAt: T }, other] }
  }
  const [incident] = play([
    [0, seen(undefined)],
    [2, seen(1.5)],
    [4, seen(undefined)],
    [6, seen(5)],
  ])
  expect(incident!.servers).toEqual([
    { server: SELF, answersChangedAt: T },
    { server: 'iad/ns2', answersChangedAt: after(1.5) },
  ])
  expect(incident!.cachesExpireAt).toBe(after(16.5))
  // This server has not noticed yet, so its users still get the site.
  expect(play([[0, seen(undefined)]])[0]!.servers[1]).toEqual({ server: 'iad/ns2', answersChangedAt: undefined })
})

test('an incident keeps its moved clients and full sites after it is over', () => {
  const moves = new Map([
    [
      'web',
      {
        moves: [
          { from: 'fra', to: 'iad', share: 0.21 },
          { from: 'sin', to: 'iad', share: 0.1 },
          { from: 'fra', to: null, share: 0.04 },
        ],
        weighted: { by: 'queries', units: 900, moves: [{ from: 'fra', to: 'iad', share: 0.6 }] },
      },
    ],
  ])
  const [incident] = play([
    [0, FRA],
    [1, { ...FRA, moves }],
    [9, { ...FRA, moves, full: [{ site: 'iad', since: after(7) }] }],
    [60, { moves: new Map() }],
  ])
  expect(incident!.services[0]!.weighted).toEqual({ by: 'queries', units: 900, moved: [{ to: 'iad', share: 0.6 }] })
  expect(incident!.services[0]!.moved).toEqual([
    { to: 'iad', share: 0.21 },
    { to: null, share: 0.04 },
  ])
  expect(incident!.full).toEqual([{ site: 'iad', since: after(7), until: after(60) }])
})

test('moves that are computed only after a short outage belong to it, unless they are older', () => {
  const began = { earliest: T, latest: T }
  const down = { avoided: [pool('fra', 'web', { failure: 'down', began, reach: 0, unserved: [] })] }
  const destinationsOf = (at: number) => {
    const weighted = { by: 'networks', units: 9, moves: [{ from: 'fra', to: 'iad', share: 1 }] }
    const [incident] = play([
      [0, down],
      [7, { recoveryOf: () => ({ earliest: after(5), latest: after(7) }) }],
      [9, { moves: new Map([['web', { at, moves: [], weighted }]]) }],
    ])
    return incident!.services[0]!.destinations
  }
  expect(destinationsOf(after(1))).toMatchObject([{ from: T, to: after(7), moved: [{ to: 'iad' }] }])
  expect([destinationsOf(after(-1)), destinationsOf(after(8))]).toEqual([undefined, undefined])
})

test('a site that fails while the moves are computed is not called down for the time before', () => {
  const down = (site, at) =>
    pool(site, 'web', { failure: 'down', began: { earliest: at, latest: at }, reach: 0, unserved: [] })
  const weighted = { by: 'networks', units: 9, moves: [{ from: 'fra', to: 'iad', share: 1 }] }
  const movedAt = (at: number) =>
    play([
      [0, { avoided: [down('fra', T)] }],
      [
        22,
        { avoided: [down('fra', T), down('iad', after(20))], moves: new Map([['web', { at, moves: [], weighted }]]) },
      ],
    ]).find(({ site }) => site === 'fra')!.services[0]!.destinations![0]!.moved
  expect([movedAt(after(1)), movedAt(after(21))]).toEqual([
    [{ to: 'iad', share: 1 }],
    [{ to: 'iad', share: 1, isDown: true }],
  ])
})

test('a step without a change returns the same list', () => {
  const known = play([[0, FRA]])
  const servers = [{ server: SELF, answersChangedAt: after(2) }]
  const inputs = { at: after(2), servers, full: [], moves: new Map(), stateOf: () => 'up' }
  expect(stepIncidents(known, { ...inputs, ...FRA })).toBe(known)
})

test('a server that returns during a later outage ends the first when another server saw its end', () => {
  const failed = (seconds) => ({
    avoided: [pool('fra', 'web', { failure: 'down', began: { latest: after(seconds) } })],
  })
  const findMissedEnd = ({ resumedAt }) => resumedAt && after(300)
  const incidents = play([
    [0, failed(0)],
    [9000, { ...failed(9000), hasMissed: true }],
    [9002, { ...failed(9000), findMissedEnd }],
  ])
  expect(incidents.map(({ upAt, services: [{ outages }] }) => [upAt, outages[0].ended])).toEqual([
    [undefined, undefined],
    [after(300), { earliest: T, latest: after(300) }],
  ])
})

const WEB_AND_API = { avoided: [pool('fra'), pool('fra', 'api')] }

test('only a service that fails over a minute after the first has a time at which it joined', () => {
  const joinedAfter = (seconds) =>
    play([
      [0, FRA],
      [seconds, WEB_AND_API],
    ])[0].services.map(({ joinedAt }) => joinedAt)
  expect([joinedAfter(60), joinedAfter(61)]).toEqual([
    [undefined, undefined],
    [undefined, after(61)],
  ])
})

test.each([
  ['up', undefined],
  ['removed', 'removed'],
  ['forced', 'forced'],
  ['emptied', 'emptied'],
])('a service whose pool is %s is over while the incident lasts for another, and may fail again', (state, overAs) => {
  const steps: Step[] = [
    [0, WEB_AND_API],
    [10, { ...FRA, stateOf: (service) => (service === 'api' ? state : 'up') }],
  ]
  const statesOf = (...more) => play([...steps, ...more])[0].services.map((service) => [service.now, service.overAs])
  expect(statesOf()).toEqual([
    [undefined, undefined],
    ['over', overAs],
  ])
  expect(statesOf([20, WEB_AND_API])[1]).toEqual([undefined, undefined])
})

test('a pool that has stayed empty does not keep an incident open when it gets endpoints without a verdict', () => {
  const [incident] = play([
    [0, WEB_AND_API],
    [10, { ...FRA, stateOf: () => 'emptied' }],
    [20, { stateOf: (service) => (service === 'api' ? 'unknown' : 'up') }],
  ])
  expect([incident.upAt, incident.services.map(({ endedAs }) => endedAs)]).toEqual([after(20), [undefined, 'emptied']])
})

test('a site counts as removed only if all its failed services have lost it', () => {
  const endWith = (stateOf) =>
    play([
      [0, WEB_AND_API],
      [10, { stateOf }],
    ])[0].isRemoved
  expect([endWith(() => 'removed'), endWith((service) => (service === 'api' ? 'removed' : 'up'))]).toEqual([
    true,
    false,
  ])
})

test('an incident has the reason and the time of the pool that failed first', () => {
  const avoided = [
    pool('fra'),
    pool('fra', 'api', { firstFailureAt: after(-30), cause: { reason: 'refused' } }),
    pool('fra', 'db'),
  ]
  expect(play([[0, { avoided }]])).toMatchObject([{ reason: 'refused', firstFailureAt: after(-30) }])
})

test('an incident takes the reason of another place when that arrives, and keeps it', () => {
  const steps = ['seen by iad/ns2', 'status 503', 'timeout'].map((reason, i) => [
    i,
    { avoided: [pool('fra', 'web', { failure: 'down', cause: { reason, awaitsReason: i === 0 } })] },
  ])
  expect(play(steps)[0].reason).toBe('status 503')
})

test('a site that fails twice in one second has two ids', () => {
  const ids = play([
    [0, FRA],
    [0.1, {}],
    [0.2, FRA],
  ]).map(({ id }) => id)
  expect(ids).toEqual(['fra-20261217T111215Z', 'fra-20261217T111214Z'])
})

test('a pool that was down and has some endpoints up again is better, until it loses them', () => {
  const stepsOf = (...partials) => partials.map((isPartial, i) => [i, { avoided: [pool('fra', 'web', { isPartial })] }])
  const nowAfter = (...partials) => play(stepsOf(...partials))[0].services[0].now
  expect([nowAfter(false, true), nowAfter(false, true, false), nowAfter(true, true)]).toEqual([
    'partial',
    undefined,
    undefined,
  ])
})

test('a server that changes its answers long before this one counts as ten seconds earlier', () => {
  const servers = [{ server: 'iad/ns2', answersChangedAt: after(-3600) }]
  expect(play([[0, { ...FRA, servers }]])[0].servers).toEqual([{ server: 'iad/ns2', answersChangedAt: after(-10) }])
})

test('a site that is full twice during an incident is listed twice, and one that stays full once', () => {
  const full = (...sites) => ({ ...FRA, full: sites.map(([site, seconds]) => ({ site, since: after(seconds) })) })
  const [incident] = play([
    [0, full(['iad', 0], ['ams', 0])],
    [10, full(['ams', 0])],
    [20, full(['ams', 0], ['iad', 18])],
  ])
  expect(incident.full).toEqual([
    { site: 'iad', since: T, until: after(10) },
    { site: 'ams', since: T, until: undefined },
    { site: 'iad', since: after(18), until: undefined },
  ])
})

test('an incident whose end was missed loses the services that joined it after that end', () => {
  const incidents = play([
    [0, FRA],
    [9000, WEB_AND_API],
    [9002, { findMissedEnd: () => after(300) }],
  ])
  expect(incidents).toMatchObject([{ upAt: after(300), services: [{ service: 'web' }] }])
})
