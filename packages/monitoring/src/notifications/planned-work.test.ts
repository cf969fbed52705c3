import { ExpectedOutages } from '../../../fleet/src/problems/expected-outages.ts'
import { findPlannedWork } from './planned-work.ts'

const LISTENERS = [
  { vantage: 'fra', addresses: ['192.0.2.53', '2001:db8::53'] },
  { vantage: 'iad', addresses: ['198.51.100.53'] },
]
const problem = (kind, subject, more) => ({ kind, subject, level: 'warn', since: 0, ...more })

function findExcused(problems, drain = {}, vantage = 'iad') {
  const fleet = {
    vantage,
    outages: new ExpectedOutages(() => [{ target: { kind: 'site', site: 'fra' }, action: 'drain', ...drain }]),
    endpointIndex: { configuration: { sites: [{ name: 'fra' }, { name: 'iad' }] } },
    roster: { members: [{ kind: 'server', vantage: vantage === 'iad' ? 'fra' : 'iad' }] },
    problems: { all: problems },
  }
  return [...findPlannedWork(fleet, LISTENERS)]
}

test('the drain of a site excuses the loss of its members, name servers and stores, and nothing else', () => {
  const own = [
    problem('witness_lost', 'fra/ns1'),
    problem('name_server_unreachable', '192.0.2.53'),
    problem('stores_lost', 'rediss://[2001:db8::53]:6379', { since: 600_000 }),
    problem('stores_lost', 'rediss://redis.fra.example', { since: 600_000 }),
    problem('stores_lost', 'rediss://10.0.0.1', { since: 5000 }),
  ]
  const others = [
    problem('witness_lost', 'iad/agent'),
    problem('name_server_unreachable', '198.51.100.53'),
    problem('stores_lost', 'rediss://198.51.100.53:6379'),
    problem('stores_lost', 'rediss://10.0.0.2', { since: 600_000 }),
    problem('stores_lost', 'rediss://192.0.2.53:6379', { level: 'error' }),
    problem('clock_wrong', 'fra/ns1'),
  ]
  expect(findExcused([...own, ...others])).toEqual(own)
})

test.each([
  { percent: 99 },
  { drill: true },
  { alerts: {} },
  { target: { kind: 'pool', service: 'web', site: 'fra' } },
])('a drain with %j excuses nothing', (drain) =>
  expect(findExcused([problem('witness_lost', 'fra/ns1')], drain)).toEqual([]),
)

test('a server in the drained site reports the loss of others, unless it has lost its own network', () => {
  const lost = problem('witness_lost', 'iad/ns2')
  expect(findExcused([lost], {}, 'fra')).toEqual([])
  expect(findExcused([lost, problem('stores_lost', 'rediss://198.51.100.53', { level: 'error' })], {}, 'fra')).toEqual(
    [],
  )
  expect(findExcused([lost, problem('cut_off', '')], {}, 'fra')).toHaveLength(2)
})
