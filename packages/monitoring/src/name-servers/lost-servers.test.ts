import { LostServers } from './lost-servers.ts'

const HOSTS = [1, 2, 3].map((n) => ({ name: `ns${n}.example.`, addresses: [`192.0.2.${n}`, `2001:db8::${n}`] }))
const ALL = { fra: true, iad: true, sin: true }
const FAILING = { fra: false, iad: false }

/** Asks ns1 at fra about the server at sin. `before` and `now` are the results for ns3. No vantage has IPv6. */
function isLost(facts) {
  return ask('has', facts)
}

function ask(question, { before = ALL, now = FAILING, isAlive = false, stem = 'ns', listens = [1, 2, 3] }) {
  const members = [
    { kind: 'server', vantage: 'iad', name: `${stem}2`, key: 2, isAlive: true },
    { kind: 'server', vantage: 'sin', name: `${stem}3`, key: 3, isAlive },
  ]
  const addressOf = (n) => (listens.includes(n) ? `192.0.2.${n}` : '0.0.0.0')
  const resultsWith = (third) =>
    HOSTS.flatMap(({ addresses: [ipv4, ipv6] }, i) => [
      { address: ipv4, results: new Map(Object.entries(i === 2 ? third : ALL)) },
      { address: ipv6, results: new Map(Object.keys(third).map((vantage) => [vantage, false])) },
    ])
  const server = {
    self: { vantage: 'fra', name: `${stem}1` },
    fleet: { roster: { members }, peers: members },
    answering: {},
    served: { current: { compiled: { configuration: { listen: [{ address: addressOf(1) }] } } } },
    lifecycle: { ownsState: { current: false } },
    stateFile: () => ({ load: () => undefined }),
  }
  const dashboards = { of: (key) => ({ addresses: [addressOf(key)] }) }
  const lost = new LostServers(server, dashboards, () => ({ hosts: HOSTS, results: resultsWith(now) }))
  lost.update(resultsWith(before))
  return lost[question](`sin/${stem}3`)
}

test.each([
  ['its address is known', { stem: 'host' }],
  ['only its name is known', { listens: [] }],
  ['all other name servers belong to servers that are heard', { stem: 'host', listens: [1, 2] }],
  ['vantages that have left the fleet once reached it', { before: { ...ALL, gru: true, syd: true } }],
])('a silent server that two of three vantages have lost is lost if %s', (_, facts) => {
  expect(isLost(facts)).toBe(true)
})

test.each([
  ['it is heard', { isAlive: true }],
  ['one vantage still gets answers', { now: { ...FAILING, sin: true } }],
  ['only one of three vantages reports', { now: { fra: false } }],
  ['only one other vantage ever reached it', { before: { fra: true } }],
  ['no vantage ever reached it', { before: {} }],
  ['it may be any of the name servers', { stem: 'host', listens: [] }],
])('a server may still answer if %s', (_, facts) => {
  expect(isLost(facts)).toBe(false)
})

test.each([
  ['it is heard', { isAlive: true }, true],
  ['one vantage gets answers', { now: { ...FAILING, sin: true } }, true],
  ['no vantage gets answers', { now: { fra: false } }, false],
  ['answers come from a host that may be another', { now: ALL, stem: 'host', listens: [] }, false],
])('whether a server is known to run if %s', (_, facts, expected) => {
  expect(ask('isRunning', facts)).toBe(expected)
})
