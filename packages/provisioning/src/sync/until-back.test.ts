import { baselineOf } from '../remote/inspect-machine.ts'
import { listFaults, untilBack } from './until-back.ts'

const SERVER = { kind: 'server', name: 'ns1', vantage: 'fra', addresses: [{ address: '192.0.2.53' }] }
const AGENT = { kind: 'agent', name: 'agent', vantage: 'sin' }
const WELL = {
  waitingFor: [],
  problems: [],
  stores: [{ store: 'a', up: true }],
  agents: [{ ...AGENT, state: 'voting' }],
}
const ill = (kind, more = {}) => ({ ...WELL, problems: [{ kind, subject: 'x', message: 'ill', ...more }] })
const OWN = ill('state_not_saved')
const OF_SERVICE = ill('service_unhealthy', { about: { services: ['x'] } })
const NO_STORE = { ...WELL, stores: [{ store: 'a', up: false }] }

test.each([
  ['a server that is as before', true, SERVER, OWN, OWN, WELL],
  ['a server that does not respond', false, SERVER, WELL, undefined, WELL],
  ['a server that is not ready', false, SERVER, WELL, { ...WELL, waitingFor: ['x'] }, WELL],
  ['a server with a new problem that another has too', false, SERVER, WELL, OWN, OWN],
  ['a server that alone sees a service fail', false, SERVER, WELL, OF_SERVICE, WELL],
  ['a server that sees a service fail as another does', true, SERVER, WELL, OF_SERVICE, OF_SERVICE],
  ['a server whose parent zone lags behind', true, SERVER, WELL, ill('delegation'), WELL],
  ['a server that has lost a store', false, SERVER, WELL, NO_STORE, WELL],
  ['a server that did not have that store before', true, SERVER, NO_STORE, NO_STORE, WELL],
  ['a new server without a running store', false, SERVER, undefined, NO_STORE, WELL],
  ["a new server with the fleet's problem", true, SERVER, undefined, OWN, OWN],
  ["a server that did not respond before, with the fleet's problem", true, SERVER, baselineOf(undefined), OWN, OWN],
  ['a server that did not respond before, with its own problem', false, SERVER, baselineOf(undefined), OWN, WELL],
  [
    'a new server without the revision',
    false,
    SERVER,
    undefined,
    ill('revision_not_served'),
    ill('revision_not_served'),
  ],
  ['an agent that is not heard', false, AGENT, WELL, { ...WELL, agents: [] }, undefined],
  ['an agent with a new problem', false, AGENT, WELL, ill('prober_behind', { subject: 'agent sin/agent' }), undefined],
  ["an agent beside a server's problem", true, AGENT, WELL, OWN, undefined],
])('%s is back: %s', (_, isBack, member, before, own, other) => {
  expect(listFaults({ own, other }, { member, before, stores: ['a'] }).length === 0).toBe(isBack)
})

test('a machine that is well only at the first look stops the run, with its fault', async () => {
  const looks = [[], ['it has crashed']]
  await expect(untilBack(async () => looks.shift(), 1, 0)).rejects.toThrow('it has crashed')
})
