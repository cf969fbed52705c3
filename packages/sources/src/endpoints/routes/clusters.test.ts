import { setTimeout as sleep } from 'node:timers/promises'
import { createReporter } from '@windrose/fleet'
import { NO_ANSWER, ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { decide, UNPLACED } from '@windrose/steering'
import { replacePool } from './replace-lists.ts'
import { replaceSite } from './replace-site.ts'

const FRA = '192.0.2.20'
const IAD = '198.51.100.20'
const NOT_FOUND = { outcome: 'failure', reason: 'status 404' }
const SLOW_MS = 600_000
const GRACE_S = 240

let fleet
let server
let sent
let results
afterEach(() => fleet.close())

async function open(checks = '[app]', receiver = '') {
  const config = `listen: 127.0.0.1:5300
state_dir: state
health: { control: [] }
sources: { grace: ${GRACE_S}s }
notify: [{ url: "http://127.0.0.1:1/"${receiver} }]
sites: { fra: { country: DE }, iad: { country: US } }
checks: { app: { type: http, path: /healthz, interval: 3s, timeout: 1s } }
services: { app: { policy: failover, checks: ${checks}, pools: { fra: [], iad: [] } } }
zones: { gslb.example.com: { records: gslb.zone, templates: { "*.apps": app } } }
`
  fleet = new ProbingFleet()
  sent = []
  results = new Map()
  fleet.resultOf = (_, { address, check }) => results.get(`${check.host.split('.')[0]} ${address}`) ?? {}
  server = await fleet.start('ns1', config, { sendNotification: async (_, notice) => void sent.push(notice) })
  while (!Number.isFinite(server.notifier.polledAt)) await pass(3)
}

/** Hosts are compiled in real time. */
async function pass(seconds) {
  for (let passed = 0; passed < seconds; passed++) {
    await fleet.clock.advance(1000)
    await server.templateCompiler.settled()
  }
}

const hostOf = (name) => `${name}.apps.gslb.example.com`
const told = () => sent.map(({ kind, severity, status }) => `${kind} ${severity} ${status}`)
const problems = () => server.fleet.problems.all.map(({ kind }) => kind)
const fail = (name, result, addresses = [FRA, IAD]) =>
  addresses.map((address) => results.set(`${name} ${address}`, result))

/** As the controller of a cluster does. A plain name is ready. */
async function publish(site, ...hosts) {
  const address = site === 'fra' ? FRA : IAD
  const lists = hosts.map((host) => {
    const { name = host, ready, lacksAddress } = host
    return {
      host: hostOf(name),
      ...(lacksAddress ? { endpoints: [], lacksAddress } : { endpoints: [{ address, ready }] }),
    }
  })
  return whenTaken(replaceSite(server, undefined, { site, source: 'kubernetes', lists, force: false }))
}

async function whenTaken(taken) {
  while ((await Promise.race([taken, sleep(2)])) === undefined) await fleet.clock.advance(10)
  return taken
}

async function publishBoth(...hosts) {
  for (const site of ['fra', 'iad']) await publish(site, ...hosts)
}

function answered(name) {
  const { configuration, table } = server.fleet.endpointIndex
  const service = configuration.services.find((candidate) => candidate.name === hostOf(name))
  const decision = service && decide(service, 'ipv4', UNPLACED, table.health)
  return decision?.variants.flatMap(({ endpoints }) => endpoints.map(({ label }) => label))
}

test.each([
  ['has never passed', 0],
  ['no longer passes', 20],
])(
  'if the check %s in any cluster, clients go to the ready one, and return when theirs is ready again',
  async (_, passesS) => {
    await open()
    if (passesS === 0) fail('wiki', NOT_FOUND)
    await publishBoth('wiki')
    await pass(passesS)
    fail('wiki', NOT_FOUND)
    await pass(30)
    expect(answered('wiki')).toEqual([FRA])
    await publish('fra', { name: 'wiki', ready: false })
    await pass(1)
    expect(answered('wiki')).toEqual([IAD])
    await publish('fra', 'wiki')
    await pass(3)
    expect(answered('wiki')).toEqual([FRA])
  },
  SLOW_MS,
)

test(
  'a cluster that was ready when it fell silent does not rank above one that responds',
  async () => {
    await open()
    await publishBoth('wiki')
    await pass(20)
    fail('wiki', NOT_FOUND)
    await publish('iad', { name: 'wiki', ready: false })
    await pass(20)
    expect(answered('wiki')).toEqual([FRA])
    fail('wiki', NO_ANSWER, [FRA])
    await pass(60)
    expect(answered('wiki')).toEqual([IAD])
  },
  SLOW_MS,
)

test.each([
  ['one of five applications', ['a', 'b', 'c', 'd'], 0],
  ['the only application', [], 0],
  ['the only application, in one cluster after the other,', [], 90],
])(
  'the deletion of %s causes no page and no ticket, although its addresses stay and fail',
  async (_, others, pauseS) => {
    await open()
    await publishBoth(...others, 'old')
    await pass(100)
    await publish('fra', ...others)
    if (pauseS > 0) fail('old', NOT_FOUND, [FRA])
    await pass(pauseS)
    await publish('iad', ...others)
    fail('old', NOT_FOUND)
    await pass(GRACE_S / 2 + 20)
    expect([answered('old').length, problems()]).toEqual([1, []])
    await pass(GRACE_S / 2)
    expect([answered('old'), told()]).toEqual([undefined, []])
  },
  SLOW_MS,
)

/** The pods of some applications go, and a second later their objects, as with `kubectl delete -f`. */
async function deletePodsFirst(site, names, kept) {
  await publish(site, ...kept, ...names.map((name) => ({ name, ready: false })))
  for (const name of names) fail(name, NOT_FOUND, [site === 'fra' ? FRA : IAD])
  await pass(1)
  await publish(site, ...kept)
}

test.each([
  ['the only application', ['old'], [], 0],
  ['one of two applications', ['old'], ['a'], 0],
  ['an application with two names', ['old', 'older'], ['a', 'b'], 0],
  ['an application, in one cluster after the other,', ['old'], ['a'], 90],
])(
  'the deletion of %s causes no page and no ticket, although its pods go first',
  async (_, names, kept, pauseS) => {
    await open('[app]', ', page_after: 15s')
    await publishBoth(...kept, ...names)
    await pass(40)
    await deletePodsFirst('fra', names, kept)
    await pass(pauseS)
    await publish('iad', ...kept)
    await pass(90)
    expect([answered('old'), told()]).toEqual([[IAD], []])
  },
  SLOW_MS,
)

test.each([
  ['deletes most of its applications', () => deletePodsFirst('fra', ['b', 'shop'], ['a'])],
  [
    'deletes its applications one by one',
    async () => {
      await deletePodsFirst('fra', ['shop'], ['a', 'b'])
      await deletePodsFirst('fra', ['b'], ['a'])
    },
  ],
  [
    'loses the pods of one application, and then drops all',
    async () => {
      await publish('fra', 'a', 'b', { name: 'shop', ready: false })
      await pass(1)
      await publish('fra')
    },
  ],
  [
    'drops an application that it has reported as ready, but that does not respond,',
    async () => {
      fail('shop', NO_ANSWER, [FRA])
      await pass(12)
      await publish('fra', 'a', 'b')
    },
  ],
  [
    'loses the pods and then the address of an application that it once deleted',
    async () => {
      await deletePodsFirst('fra', ['shop'], ['a', 'b'])
      fail('shop', {})
      await publish('fra', 'a', 'b', 'shop')
      await pass(600)
      expect(told()).toEqual([])
      await publish('fra', 'a', 'b', { name: 'shop', ready: false })
      await pass(1)
      await publish('fra', 'a', 'b', { name: 'shop', lacksAddress: true })
    },
  ],
])(
  'a cluster that %s pages',
  async (_, fault) => {
    await open('[app]', ', page_after: 15s')
    await publishBoth('a', 'b', 'shop')
    await pass(40)
    await fault()
    await pass(20)
    expect(told()).toContain('site_down page down')
  },
  SLOW_MS,
)

test.each([
  ['a host from a source of that pool alone', hostOf('shop'), false],
  ['a service that the configuration names', 'app', true],
])(
  'a site pages if it drops the last endpoint, which was not ready, of %s',
  async (_, service, isWhole) => {
    await open('[]', ', page_after: 15s')
    const list = (site, endpoints) => {
      const from = { site, source: 'script', author: 'script' }
      const lists = endpoints.length === 0 ? [] : [{ service, endpoints }]
      return whenTaken(
        isWhole
          ? replaceSite(server, undefined, { ...from, lists, force: false })
          : replacePool(server, undefined, { ...from, service, endpoints }),
      )
    }
    await list('fra', [{ address: FRA }])
    await list('iad', [{ address: IAD }])
    await pass(40)
    await list('fra', [{ address: FRA, ready: false }])
    await pass(1)
    await list('fra', [])
    await pass(20)
    expect(told()).toContain('site_down page down')
  },
  SLOW_MS,
)

test.each([
  ['pass', {}],
  ['fail', NOT_FOUND],
])(
  'a new application whose checks %s resolves at once, and pages only if it fails after it has been ready',
  async (_, result) => {
    // The first probes after it is ready take a moment, which the receiver of "init" waits for.
    await open('[app]', ', page_after: 15s')
    const starting = { name: 'new', ready: false }
    fail('new', result)
    await publishBoth('a', starting)
    await pass(120)
    expect([answered('new'), problems()]).toEqual([[FRA], []])
    const row = server.fleet.endpointIndex.endpoints.find(({ id }) => id.startsWith('new.'))
    expect(createReporter(server.fleet)(row).reason).toContain(
      'on standby, because its source has not reported it as ready',
    )
    fail('new', {}, [IAD])
    await publish('iad', 'a', 'new')
    await pass(120)
    expect(answered('new')).toEqual([IAD])
    fail('new', {})
    await publish('fra', 'a', 'new')
    await pass(120)
    expect([answered('new'), told()]).toEqual([[FRA], []])
    await publishBoth('a', starting)
    fail('new', NOT_FOUND)
    await pass(40)
    expect(told()).toContain('site_down page down')
  },
  SLOW_MS,
)

test(
  'sources that suddenly drop several hosts are a ticket, and a page if these fail',
  async () => {
    await open()
    await publishBoth('a', 'b')
    await pass(30)
    await publishBoth()
    await pass(90)
    expect(new Set(told())).toEqual(new Set(['source_failing ticket down']))
    fail('a', NOT_FOUND)
    await pass(20)
    expect(told()).toContain('site_down page down')
  },
  SLOW_MS,
)

test(
  'an application without a ready pod pages at once, although its check passes, and stays a problem when it loses its address too',
  async () => {
    await open()
    await publishBoth('a', 'b', 'shop')
    await pass(30)
    await publishBoth('a', 'b', { name: 'shop', ready: false })
    await pass(15)
    expect(told()).toContain('site_down page down')
    await publishBoth('a', 'b', { name: 'shop', lacksAddress: true })
    await pass(5)
    expect(told()).toContain('dropped_endpoints_answered page down')
  },
  SLOW_MS,
)

test.each(['[app]', '[]'])(
  'with the checks %s, a host that has lost its address keeps it for the grace period, and pages until it is deleted',
  async (checks) => {
    await open(checks)
    await publishBoth('a', 'b', 'shop')
    await pass(30)
    await publishBoth('a', 'b', { name: 'shop', lacksAddress: true })
    const pages = () => told().filter((message) => message.includes(' page '))
    await pass(GRACE_S / 2 - 10)
    expect([answered('shop').length, pages()]).toEqual([1, []])
    await pass(GRACE_S / 2)
    expect([answered('shop').length, pages()]).toEqual([1, ['dropped_endpoints_answered page down']])
    await pass(120)
    expect([answered('shop'), pages().length]).toEqual([undefined, 1])
    expect(server.fleet.problems.all.map(({ message }) => message)).toEqual([
      expect.stringContaining(`${hostOf('shop')} no longer resolves: source kubernetes of`),
    ])
    await publishBoth('a', 'b')
    await pass(5)
    expect(problems()).toEqual([])
  },
  SLOW_MS,
)

test(
  'a new host that waits for its first address is neither refused nor reported',
  async () => {
    await open()
    const waiting = ['new', 'not allowed'].map((name) => ({ name, lacksAddress: true }))
    expect((await publish('fra', 'a', ...waiting)).refused).toEqual([])
    await pass(GRACE_S)
    expect([problems(), told()]).toEqual([[], []])
  },
  SLOW_MS,
)
