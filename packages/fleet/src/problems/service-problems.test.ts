import { DOWN, setHealth, UNPLACED, UP } from '@windrose/steering'
import { fixture, table } from '@windrose/steering/testing/fixtures'
import { ServiceProblems } from './service-problems.ts'

const areas = [
  { label: 'default', fence: false, tiers: [] },
  { label: 'country:DE', fence: true, tiers: [[0]] },
]
const FENCED = { steps: [{ kind: 'geo', table: 0, areas }, { kind: 'nearest' }] }
const GERMANY = { ...UNPLACED, areas: [1] }

function indexOf({ service, health }, classes = [UNPLACED, GERMANY]) {
  return { configuration: { services: [service] }, table: { health, epochs: new Int32Array(1) }, maps: [{ classes }] }
}

function messagesOf(endpointIndex, isCut = false) {
  const problems = new ServiceProblems()
  problems.update(endpointIndex, isCut, 0)
  return [...problems.all.values()].flat().map(({ level, message }) => `${level}: ${message}`)
}

const FENCE = 'error: service web in country:DE has no healthy endpoints: its fence allows only fra'

test.each([
  ['an endpoint that flaps and is up', ['F'], ['U'], []],
  ['an endpoint that is not probed yet', ['?'], ['U'], []],
  ['a fence without IPv6', ['U'], ['U', 'U v6'], []],
  ['a dead fence', ['L'], ['U'], [FENCE]],
  ['an empty fence', [], ['U'], [FENCE]],
  ['a fence with only a spare address', ['N'], ['U'], [FENCE]],
  ['a fence that is forced down', ['!D'], ['U'], [FENCE]],
  ['a fence without IPv4', ['U v6'], ['U'], [FENCE.replace('web', 'web over IPv4')]],
  ['a drained fence', ['~U'], ['U'], [FENCE.replace('error', 'warn').replace('no healthy', 'only drained')]],
  ['a dead service', ['D', 'D v6'], ['D'], ['error: service web has no healthy endpoints, answering fra anyway']],
  [
    'a dead family',
    ['U', 'D v6'],
    ['U'],
    ['error: service web over IPv6 has no healthy endpoints, answering fra anyway'],
  ],
])('the problems of %s name exactly the clients without a healthy address', (_, fra, iad, messages) => {
  expect(messagesOf(indexOf(fixture({ fra, iad }, FENCED)))).toEqual(messages)
})

function nested(pools, more) {
  const { service, health } = fixture(pools, FENCED)
  const [fra, iad] = service.pools
  const inner = { ...service, name: 'inner', steps: [], pools: [fra] }
  const pool = { ...fra, endpoints: [], nested: { service: inner, weight: more ? 0 : 1 }, ...more }
  return indexOf({ service: { ...service, pools: [pool, iad] }, health })
}

test('a fence is dead if the service in its pool is', () => {
  expect(messagesOf(nested({ fra: ['D'], iad: ['U'] }))).toEqual([FENCE])
})

test('a service is unhealthy while on_all_down answers for it', () => {
  expect(messagesOf(nested({ fra: ['U'], iad: ['D'] }, { isLastResort: true }))).toEqual([
    'error: service web has no healthy endpoints, answering with the service of on_all_down',
  ])
})

test('clients are named by their vantage if only its view has no healthy endpoint', () => {
  const { service } = fixture({ fra: ['U'] })
  const health = table([UP, DOWN], 1)
  expect(messagesOf(indexOf({ service, health }, [UNPLACED, { ...UNPLACED, view: 1 }]))).toEqual([
    'error: service web as seen from vantage-1 has no healthy endpoints, answering fra anyway',
  ])
})

test('a server that is cut off does not report a service that it has never reached', () => {
  const endpointIndex = indexOf(fixture({ fra: ['N'] }))
  expect([messagesOf(endpointIndex).length, messagesOf(endpointIndex, true).length]).toEqual([1, 0])
})

test.each([
  ['a spare address beside a dead one', ['L', 'N']],
  ['only a spare address', ['N']],
])('a server that is cut off keeps the error of a service with %s', (_, fra) => {
  const problems = new ServiceProblems()
  const endpointIndex = indexOf(fixture({ fra }))
  problems.update(endpointIndex, false, 0)
  problems.update(endpointIndex, true, 10_000)
  endpointIndex.table.epochs[0]++
  problems.update(endpointIndex, true, 11_000)
  expect(problems.all.get('service_unhealthy')).toMatchObject([
    { message: 'service web has no healthy endpoints, answering fra anyway', afterMs: 0 },
  ])
})

test.each([
  ['of another pool', ['N'], ['U', 'D']],
  ['that is forced down', ['N', '!D'], ['U']],
  ['of the other family', ['N', 'D v6'], ['U']],
])(
  'a server that is cut off does not take an endpoint that it has never reached for dead because of one %s',
  (_, fra, iad) => {
    expect(messagesOf(indexOf(fixture({ fra, iad }, FENCED)), true).join()).not.toMatch(
      /web (over IPv4 )?in country:DE/,
    )
  },
)

test('a service is read again only when its epoch has moved', () => {
  const problems = new ServiceProblems()
  const endpointIndex = indexOf(fixture({ fra: ['U'] }))
  problems.update(endpointIndex, false)
  setHealth(endpointIndex.table.health, 0, DOWN)
  expect(problems.update(endpointIndex, false)).toBe(false)
  endpointIndex.table.epochs[0]++
  expect(problems.update(endpointIndex, false)).toBe(true)
  expect(problems.all.get('service_unhealthy')).toMatchObject([{ subject: 'web', afterMs: 0 }])
})

test('clients that follow IPv4 to a site without IPv6 are served, unlike those that get a dead IPv6 address', () => {
  const count = (fra) => messagesOf(indexOf(fixture({ fra, iad: ['U'] }, { missingFamily: 'same_site' }))).length
  expect([count(['D', 'D v6']), count(['U', 'D v6'])]).toEqual([0, 1])
})

test('a dead service names no site if its clients get different ones', () => {
  const classes = [0, 1].map((site) => ({ ...UNPLACED, sites: [site] }))
  const dead = fixture({ fra: ['D'], iad: ['D'] }, { steps: [{ kind: 'nearest' }] })
  expect(messagesOf(indexOf(dead, classes))).toEqual(['error: service web has no healthy endpoints, answering anyway'])
})

test('the error about a family with only a spare address waits for first verdicts, but not after an outage', () => {
  const waitsOf = (...states) => {
    const problems = new ServiceProblems()
    const endpointIndex = indexOf(fixture({ fra: states[0] }))
    for (const [step, fra] of states.entries()) {
      endpointIndex.table.health.cells.set(fixture({ fra }).health.cells)
      endpointIndex.table.epochs[0]++
      problems.update(endpointIndex, false, step * 3000)
    }
    return problems.all.get('service_unhealthy').map(({ subject, afterMs }) => [subject, afterMs])
  }
  expect(waitsOf(['U', 'N v6'], ['U', 'N v6'])).toEqual([['web over IPv6', 5000]])
  expect(waitsOf(['D', 'D v6'], ['U', 'N v6'])).toEqual([['web over IPv6', 0]])
  expect(waitsOf(['N', 'N v6'], ['N', 'N v6'], ['U', 'N v6'])).toEqual([['web over IPv6', 0]])
  expect(waitsOf(['D', 'D v6'], ['U', 'U v6'], ['U', 'N v6'])).toEqual([['web over IPv6', 5000]])
})
