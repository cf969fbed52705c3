import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Rtype, readName } from '@windrose/dns'
import { composeMmdb, POPULATIONS } from '@windrose/geo'
import type { ProbeResult, ProbeTarget } from '@windrose/health'
import { readAddress, readPrefix } from '@windrose/ip'
import { composeQuestion, DryRun } from '@windrose/nameserver'
import { compileEverything, Geographies } from '@windrose/snapshot'
import { markEndpoint } from '@windrose/steering/testing/cells'
import { realMachine } from '@windrose/system'
import fc from 'fast-check'
import { CLOCK } from '../clock.ts'
import { type ComparedStates, compareStates, type PresentState, presentFromFile } from '../compare-states.ts'
import { planFromFile } from '../from-file.ts'
import { runReplay } from '../replay/run-replay.ts'
import { runClients } from '../simulate/run-clients.ts'
import { runSimulation } from '../simulate/run-simulation.ts'
import { allUp } from '../verdict-tables.ts'
import { type ComputedPlan, runPlan } from './run-plan.ts'

const COUNTRIES = ['DE', 'US', 'SG', 'BR']
const ZONE =
  '$TTL 300\n@ SOA ns1 hostmaster 1 7200 1800 1209600 60\n@ NS ns1\nns1 A 192.0.2.53\nold TXT a\nmail A 192.0.2.25\n'
const BASE = `
sites:
  fra: { country: DE, capacity: 1000 }
  iad: { country: US, capacity: 1000 }
  sin: { country: SG, capacity: 1000 }
geo: { databases: [places.mmdb] }
checks: { health: { type: http, path: /healthz }, port: { type: tcp, port: 80 } }
services:
  web: { policy: nearest, checks: [health], pools: { fra: [192.0.2.1], iad: [192.0.2.2], sin: [192.0.2.3] } }
  api: { policy: failover, checks: [], missing_family: next_site, pools: { fra: [192.0.2.4], iad: [192.0.2.5, "2001:db8::5"] } }
zones: { example.org: { records: zone, steer: { www: web, api: api } } }
`

let folder: string
function write(name: string, text: string | Uint8Array): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-plan-'))
  const entries = COUNTRIES.map((country, i) => ({
    prefix: readPrefix(`${80 + i}.0.0.0/8`)!.prefix,
    record: { country_code: country },
  }))
  write('places.mmdb', composeMmdb({ databaseType: 'made', buildEpoch: 1, ipVersion: 6, recordSize: 24, entries }))
  write('zone', ZONE)
})
afterAll(() => rmSync(folder, { recursive: true }))

async function presentOf(text: string): Promise<PresentState> {
  const present = await presentFromFile(write('old.yaml', text), new Geographies(realMachine), Date.now())
  if ('refusal' in present) throw new Error(JSON.stringify(present))
  return present
}

/** Probes end as `outcomeOf` says. */
async function planOf(
  text: string,
  more: Partial<PresentState> = {},
  outcomeOf = (_: ProbeTarget) => 'success',
  base = BASE,
) {
  const present = { ...(await presentOf(base)), ...more }
  const states = new Map(present.compiled.configuration.probeTargets.map(({ id }) => [id, 1]))
  const probe = async (targets: readonly ProbeTarget[]) =>
    new Map(targets.map((target) => [target.id, { outcome: outcomeOf(target), reason: 'status 404' } as ProbeResult]))
  const plan = await runPlan(present, { file: write('new.yaml', text) }, { states, vantage: 'fra' }, CLOCK, probe)
  if (!('changed' in plan)) throw new Error(JSON.stringify(plan))
  return plan
}

const NOTHING = { names: [], checks: [], moves: [], loads: [], losses: [], records: [], settings: [] }
const WITHOUT_FRA = BASE.replace('fra: [192.0.2.1], ', '')
const TYPO = BASE.replace('/healthz', '/helthz')

test('a comment and a new serial change nothing', async () => {
  write('serial', ZONE.replace('hostmaster 1', 'hostmaster 2'))
  expect(await planOf(`${BASE}# a comment`)).toMatchObject({ ...NOTHING, changed: false, moved: 0 })
  expect((await planOf(BASE.replace('records: zone', 'records: serial'))).records).toEqual([])
})

test('a check without a host is tried if a new name pushes out one that it asks for', async () => {
  const steering = (names) => BASE.replace('type: http,', 'type: https,').replace('www: web', names)
  const plan = (names) => planOf(steering(names), {}, () => 'failure', steering('b: web, c: web, shop: web'))
  const { checks } = await plan('a: web, b: web, c: web, shop: web')
  expect(checks).toMatchObject([{ check: 'health', passed: 0, failed: 3 }])
  expect(checks[0].failures[0]).toMatchObject({ endpoint: expect.stringContaining('web/fra'), isDownNow: false })
  expect((await plan('b: web, c: web, shop: web, z: web')).checks).toEqual([])
})

const BUILT_IN = BASE.replace('api: api }', 'api: api, me: whoami }, acme: [www]')

test('names of whoami and of challenges are changes only when they come or go, and move no client', async () => {
  expect(await planOf(BUILT_IN, {}, undefined, BUILT_IN)).toMatchObject({ ...NOTHING, changed: false, moved: 0 })
  expect(await planOf(BUILT_IN)).toMatchObject({
    names: [{ name: 'me.example.org.', change: 'added', service: null, serviceAfter: 'whoami' }],
    settings: ['zones["example.org"].steer.me is whoami, was not set', 'zones["example.org"].acme[0]: www added'],
    moved: 0,
  })
  expect(await planOf(BASE, {}, undefined, BUILT_IN)).toMatchObject({
    names: [{ name: 'me.example.org.', change: 'removed', service: 'whoami', serviceAfter: null }],
    settings: ['zones["example.org"].steer.me is not set, was whoami', 'zones["example.org"].acme[0]: www removed'],
    moved: 0,
  })
})

test('hosts that the server has yet to add or remove are no change, but those of a new template are', async () => {
  const host = 'shop.apps.example.org'
  const listed = [{ service: host, site: 'fra', address: '192.0.2.9', source: 'k', weight: 1 }]
  const file = write('templates.yaml', BASE.replace('records: zone,', 'records: zone, templates: { "*.apps": web },'))
  const plan = async (served, added) => {
    const compiled = await compileEverything(realMachine, served)
    return runPlan({ compiled, added, overrides: [], nowMs: 0 }, { file }, { whyNotRun: 'none' }, CLOCK)
  }
  expect(await plan({ file }, listed)).toMatchObject({ ...NOTHING, changed: false })
  expect(await plan({ file, hosts: [host] }, [])).toMatchObject({ ...NOTHING, changed: false })
  expect((await plan({ file: write('old.yaml', BASE) }, listed)).names).toMatchObject([
    { name: `${host}.`, change: 'added' },
  ])
})

test('a name that is steered to whoami instead of its service loses all clients', async () => {
  expect(await planOf(BASE.replace('www: web', 'www: whoami'))).toMatchObject({
    names: [{ change: 'resteered', service: 'web', serviceAfter: 'whoami' }],
    moved: 1,
  })
})

test('names that vanish come before those that get another service or appear', async () => {
  const plan = await planOf(BASE.replace('www: web, api: api', 'new: web, www: api'))
  expect(plan.names.map(({ name, change }) => `${change} ${name}`)).toEqual([
    'removed api.example.org.',
    'resteered www.example.org.',
    'added new.example.org.',
  ])
  expect(plan.moved).toBe(1)
  expect(plan.moves).toContainEqual(expect.objectContaining({ service: 'web', serviceAfter: 'api', types: ['A'] }))
})

test('a name that loses its last IPv6 endpoint is unserved over IPv6', async () => {
  const { names, moves } = await planOf(BASE.replace(', "2001:db8::5"', ''))
  expect(names).toMatchObject([{ change: 'unserved', clients: ['api over IPv6'] }])
  expect(moves).toMatchObject([{ types: ['AAAA'], moves: [{ from: 'iad', to: null, share: 1 }] }])
})

test('static records that go, change and come are listed in this order', async () => {
  write('other', ZONE.replace('old TXT a', 'fresh TXT b').replace('192.0.2.25', '192.0.2.26'))
  expect((await planOf(BASE.replace('records: zone', 'records: other'))).records).toEqual([
    { name: 'old.example.org.', type: 'TXT', before: ['300 "a"'], after: [], isRemoved: true },
    { name: 'mail.example.org.', type: 'A', before: ['300 192.0.2.25'], after: ['300 192.0.2.26'], isRemoved: false },
    { name: 'fresh.example.org.', type: 'TXT', before: [], after: ['300 "b"'], isRemoved: false },
  ])
})

test('a name is gone if it loses its records and its service, but not if one takes the place of the other', async () => {
  write('fewer', `${ZONE.replace('old TXT a', '').replace('mail A 192.0.2.25', '')}api A 192.0.2.4\n`)
  const plan = await planOf(BASE.replace('records: zone', 'records: fewer').replace('api: api', 'mail: api'))
  expect([plan.namesGone, plan.zonesGone]).toEqual([['old.example.org.'], []])
  const renamed = await planOf(BASE.replace('example.org', 'example.net'))
  expect([renamed.namesGone.length, renamed.zonesGone]).toEqual([6, ['example.org.']])
})

test.each([
  ['lab NS ns.example.net.', ['a.lab.example.org.', 'lab.example.org.']],
  ['lab DNAME example.net.', ['a.lab.example.org.']],
])('names that the new record "%s" hides are gone, but only once', async (record, gone) => {
  write('open', `${ZONE}lab TXT a\na.lab TXT a\n`)
  write('hidden', `${ZONE}lab TXT a\na.lab TXT a\n${record}\n`)
  write('tidied', `${ZONE}lab TXT a\n${record}\n`)
  const [open, hidden, tidied] = ['open', 'hidden', 'tidied'].map((file) =>
    BASE.replace('records: zone', `records: ${file}`),
  )
  expect((await planOf(hidden, {}, undefined, open)).namesGone.toSorted()).toEqual(gone)
  expect((await planOf(tidied, {}, undefined, hidden)).namesGone).toEqual([])
})

const canary = (percent, policy = '[nearest, weighted]') =>
  BASE.replace('policy: nearest', `policy: ${policy}`).replace(
    'fra: [192.0.2.1]',
    `fra: [{ address: 192.0.2.1, weight: ${100 - percent} }, { address: 192.0.2.9, weight: ${percent} }]`,
  )

test.each([
  ['a new canary', BASE, canary(5), [0, 0.05]],
  ['a new canary without a last step', BASE, canary(5, 'nearest'), [0, 0.05]],
  ['a larger canary', canary(25), canary(100), [0.25, 1]],
  ['a canary whose weight only orders the answer', BASE, canary(5, '[nearest, all]'), [0, 0.5]],
  ['a policy that makes weights hold', canary(5, '[nearest, all]'), canary(5), [0.5, 0.05]],
])(
  'a plan shows the clients that %s moves within a site, apart from moves between sites',
  async (_, was, is, [before, after]) => {
    const { shifts, moved, moves } = await planOf(is, {}, undefined, was)
    expect([moved, moves]).toEqual([0, []])
    expect(shifts).toMatchObject([{ service: 'web', site: 'fra', type: 'A', isForAll: true }])
    expect(shifts[0].moved).toBeCloseTo(Math.abs(after - before))
    expect(shifts[0].endpoints).toContainEqual({ address: '192.0.2.9', before, after })
  },
)

test('a shift that only one area has is not said to be for all', async () => {
  const byArea = (policy) =>
    `{ geo: { areas: { "country:DE": { sites: [fra], policy: [${policy}] }, default: [fra] } } }`
  const [was, is] = ['weighted', 'round_robin'].map((draw) => canary(5, `[${byArea(draw)}, weighted]`))
  expect((await planOf(is, {}, undefined, was)).shifts).toMatchObject([{ moved: 0.45, isForAll: false }])
})

test.each([
  ['weights that only order an answer', canary(5, '[nearest, all]'), canary(25, '[nearest, all]')],
  ['the loss of a whole site', BASE, WITHOUT_FRA],
])('a change of %s moves nobody within a site', async (_, was, is) => {
  expect((await planOf(is, {}, undefined, was)).shifts).toEqual([])
})

const ofTwoSites = (policy, [fra, iad] = [1, 1]) =>
  BASE.replace(
    /web: \{.*/,
    `web: { checks: [], policy: ${policy}, pools: { fra: [{ address: 192.0.2.1, weight: ${fra} }], iad: [{ address: 192.0.2.2, weight: ${iad} }] } }`,
  )

test.each([
  ['a second site with a weight that only orders the answer', ofTwoSites('failover'), ofTwoSites('all', [95, 5]), 0.5],
  ['the removal of such weights', ofTwoSites('all', [95, 5]), ofTwoSites('all'), 0],
  ['a second site with a weight that holds', ofTwoSites('failover'), ofTwoSites('weighted', [95, 5]), 0.05],
  ['an address that min_answers adds', ofTwoSites('failover'), ofTwoSites('failover, min_answers: 2'), 0.5],
])('a plan of %s moves the clients that move behind a resolver', async (_, was, is, moved) => {
  expect((await planOf(is, {}, undefined, was)).moved).toBeCloseTo(moved, 9)
})

test('a plan of files without their keys keeps the zone, and finds that it is no longer signed', async () => {
  const signed = write('old.yaml', BASE.replace('records: zone', 'records: zone, dnssec: { keys: nowhere }'))
  expect(await planFromFile(signed, signed)).toMatchObject({ changed: false, chains: [] })
  const { chains, namesGone } = await planFromFile(signed, write('new.yaml', BASE))
  expect([chains, namesGone]).toMatchObject([[{ change: 'unsigned', outcome: 'unknown' }], []])
})

test('a plan of files has the warning of weights, but no line of the file', async () => {
  const { warnings } = await planFromFile(write('old.yaml', BASE), write('new.yaml', canary(5, '[nearest, all]')))
  expect(JSON.stringify(warnings)).toContain('only order an answer')
  expect(new Set(warnings.map(({ sourceLine }) => sourceLine))).toEqual(new Set(['']))
})

test('moves are weighted by recent queries, and only the changed service has some', async () => {
  const { compiled, ...present } = await presentOf(BASE)
  const { before } = (await compareStates(
    { compiled, ...present },
    undefined,
    undefined,
    new Geographies(realMachine),
  )) as ComparedStates
  const counts = new Float64Array(compiled.geography.maps[0]!.classes.length)
  counts[new DryRun(before.snapshot).steering(questionFrom('80.0.0.0/24'))!.clientClass] = 30
  counts[new DryRun(before.snapshot).steering(questionFrom('82.0.0.0/24'))!.clientClass] = 70
  const { moves, moved } = await planOf(WITHOUT_FRA, { recent: new Map([['web', counts]]) })
  expect(moves).toMatchObject([{ service: 'web', by: 'queries', countries: [{ country: 'DE' }] }])
  expect(moved).toBeCloseTo(0.3)
})

test('a move is called an estimate if the change splits the clients that queries were counted for', async () => {
  const { compiled } = await presentOf(BASE)
  const recent = new Map([['web', new Float64Array(compiled.geography.maps[0]!.classes.length).fill(100)]])
  const pinned = BASE.replace('mmdb]', 'mmdb], networks: [{ prefix: 80.0.0.0/9, sites: [sin] }]')
  expect(await planOf(pinned, { recent })).toMatchObject({
    moves: [{ service: 'web', by: 'population' }],
    knowsMoves: false,
    notes: [
      expect.stringMatching(/^web: shares are estimated from population; up to \d+ % of recent queries may move/),
    ],
  })
  const whatIf = { type: 'A', kill: [], drain: [], set: [], service: 'web', config: join(folder, 'new.yaml') } as const
  const simulated = await runSimulation({ compiled, recent, overrides: [], nowMs: 0 }, whatIf, CLOCK)
  expect(simulated).toMatchObject({ services: [{ weighted: { by: 'population' } }] })
})

test.each([
  ['an alias', '192.0.2.4]', '{ alias: lb.example.net }]'],
  ['ecs', 'nearest,', 'nearest, ecs: off,'],
  ['a source', '[192.0.2.4]', '{ endpoints: [192.0.2.4], sources: { a: { srv: _a._tcp.example.net } } }'],
])('a plan says that it does not know all moves if it cannot follow %s', async (_, from, to) => {
  expect(await planOf(BASE.replace(from, to))).toMatchObject({ knowsMoves: false })
})

test('a fleet file is compared without machine settings, and the plan says so', async () => {
  const plan = await planOf(BASE, {}, undefined, `${BASE}listen: 127.0.0.1:5300`)
  expect(plan).toMatchObject({ changed: false, comparedAll: false, notes: [expect.stringContaining('fleet settings')] })
})

test.each(['A', 'AAAA'])(
  'a plan, a simulation and a drain move the same share of clients that ask for %s',
  async (type) => {
    const base = BASE.replace(/\[192\.0\.2\.([123])\]/g, '[192.0.2.$1, "2001:db8::$1"]')
    const [{ by, moved, moves }] = (await planOf(base.replace(/fra: \[.*?\], /, ''), {}, undefined, base)).moves
    const weighted = { by, moved: expect.closeTo(moved, 12), moves: moves.map(({ from, to }) => ({ from, to })) }
    const present = await presentOf(base)
    const whatIf = { type, kill: [], drain: ['fra'], set: [], service: 'web' }
    expect(await runSimulation(present, whatIf, CLOCK)).toMatchObject({ services: [{ weighted }] })
    expect(await runClients(present, { service: 'web', type, drain: 'fra' })).toMatchObject({ body: { weighted } })
  },
)

test('a private network that moves is reported, although it has no weight', async () => {
  const plan = await planOf(BASE.replace('mmdb]', 'mmdb], networks: [{ prefix: 10.0.0.0/8, sites: [sin] }]'))
  expect(plan).toMatchObject({
    moves: [{ service: 'web', moved: 0 }],
    settings: ['geo.networks[0]: { prefix: 10.0.0.0/8, sites: [sin] } added'],
  })
})

const measured = {
  sites: ['fra', 'iad', 'sin'].map((site) => ({ site, load: 400, unit: 'queries', limit: 800 })),
  answers: [
    { service: 'web', site: 'fra', answers: 100 },
    { service: 'api', site: 'fra', answers: 300 },
  ],
}

test('a service takes only its own part of the load along', async () => {
  const { loads } = await planOf(BASE.replace('fra: [192.0.2.4], ', ''), { measured })
  expect(loads.slice(0, 2)).toMatchObject([
    { site: 'fra', before: 400, after: 100 },
    { site: 'iad', before: 400, after: 700 },
  ])
})

test('a loss is no longer survived if one site is left, or too little capacity', async () => {
  expect((await planOf(BASE.replace('fra: [192.0.2.4], ', ''))).losses).toEqual([
    { of: 'iad', unserved: ['api'], isOverCapacity: false },
  ])
  const smaller = await planOf(BASE.replace('SG, capacity: 1000', 'SG, capacity: 100'), { measured })
  expect(smaller.losses.map(({ of, isOverCapacity }) => `${of} ${isOverCapacity}`)).toEqual(['fra true', 'iad true'])
  expect(smaller.settings).toEqual(['sites.sin.capacity is 100, was 1000'])
})

test('a loss is no longer survived if no check would notice it', async () => {
  const { losses } = await planOf(BASE.replace('fra: [192.0.2.1]', 'fra: [{ address: 192.0.2.1, checks: [] }]'))
  expect(losses).toEqual([{ of: 'fra', unserved: ['web'], isOverCapacity: false }])
})

test('moves are not called known if another geo database is named, and the present one was used', async () => {
  expect(await planOf(BASE.replace('[places.mmdb]', '[./places.mmdb]'))).toMatchObject({
    knowsMoves: false,
    notes: [expect.stringContaining('geo.databases changes')],
  })
})

test.each(['fra', 'sin'])('a plan names lost redundancy once while %s is drained', async (site) => {
  const overrides = [{ id: 'a', target: { kind: 'site', site }, action: 'drain', reason: '', author: '', createdAt: 0 }]
  const base = BASE.replace('checks: []', 'checks: [port]')
  const { losses } = await planOf(base.replace('fra: [192.0.2.4], ', ''), { overrides }, undefined, base)
  expect(losses).toEqual([{ of: 'iad', unserved: ['api'], isOverCapacity: false }])
})

test('a drained site is not a fallback', async () => {
  const drain = {
    id: 'a',
    target: { kind: 'site', site: 'sin' },
    action: 'drain',
    reason: '',
    author: '',
    createdAt: 0,
  } as const
  expect((await planOf(WITHOUT_FRA)).losses).toEqual([])
  expect((await planOf(WITHOUT_FRA, { overrides: [drain] })).losses).toEqual([
    { of: 'iad', unserved: ['web'], isOverCapacity: false },
  ])
})

test('an endpoint that fails a changed check counts as down, and its clients move', async () => {
  const plan = await planOf(TYPO, {}, ({ address }) => (address === '192.0.2.1' ? 'failure' : 'success'))
  expect(plan).toMatchObject({
    failingChecks: 1,
    names: [],
    checks: [{ check: 'health', passed: 2, failures: [{ endpoint: 'web/fra/192.0.2.1', reason: 'status 404' }] }],
    moves: [{ moves: [{ from: 'fra' }] }],
    settings: ['checks.health.path is /helthz, was /healthz'],
  })
  expect((await planOf(TYPO, {}, () => 'failure')).names).toMatchObject([{ change: 'unserved', clients: [] }])
})

test('a check that only becomes more patient is not probed, and moves nobody', async () => {
  const plan = await planOf(BASE.replace('path: /healthz', 'path: /healthz, fall: 9'), {}, () => 'failure')
  expect(plan).toMatchObject({ changed: true, failingChecks: 0, checks: [], moves: [] })
})

test('an address that most outside vantages have never reached gets its clients back by "vantages: reached", not by a probe', async () => {
  const { health } = allUp((await presentOf(BASE)).compiled.configuration)
  markEndpoint(health, 0, { isUnreached: true })
  expect((await planOf(TYPO, { health })).moves).toEqual([])
  const reached = BASE.replace('path: /healthz', 'path: /healthz, vantages: reached')
  expect((await planOf(reached, { health })).moves).toMatchObject([{ moves: [{ to: 'fra' }] }])
})

test('a server does not try a check that names only other vantages', async () => {
  const text = `${BASE.replace('path: /healthz', 'path: /healthz, vantages: [iad]')}health: { vantages: { iad: {} } }\n`
  expect(await planOf(text, {}, () => 'failure')).toMatchObject({
    failingChecks: 0,
    checks: [{ whyNotRun: ['fra is not among the vantages of the check'] }],
  })
})

test('a failing check does not take an endpoint down if another one is enough', async () => {
  const plan = await planOf(BASE.replace('[health]', '{ any: [health, port] }'), {}, () => 'failure')
  expect(plan).toMatchObject({ failingChecks: 3, names: [], moves: [] })
  expect(plan.settings).toEqual(['services.web.checks is { any: [health, port] }, was [health]'])
})

test('beyond 200 targets each check is still tried, and the rest are counted', async () => {
  const many = Array.from({ length: 250 }, (_, i) => `198.51.100.${i + 1}`).join(', ')
  const { checks } = await planOf(BASE.replace('192.0.2.1', many).replace('checks: []', 'checks: [port]'))
  expect(checks).toMatchObject([
    { check: 'health', passed: 197, notRun: 53, whyNotRun: ['a plan probes at most 200 targets'] },
    { check: 'port', passed: 3, notRun: 0 },
  ])
})

test('a candidate that breaks a guarantee is refused, and one that drops it says so', async () => {
  const guarantee = 'guarantees: [{ service: web, clients: ["country:DE"], served_by: [fra], lost: 0 }]\n'
  await expect(planOf(WITHOUT_FRA + guarantee)).rejects.toThrow(/Germany goes to/)
  const { settings } = await planOf(BASE, {}, undefined, BASE + guarantee)
  expect(settings).toEqual([expect.stringMatching(/^guarantees.*country:DE.* removed$/)])
})

test('values of a check that may be secret are not shown', async () => {
  const { settings } = await planOf(BASE.replace('path: /healthz', 'path: "/h?key=hush", headers: { x-key: hush }'))
  expect(settings).toEqual(expect.arrayContaining(['checks.health.path changed', 'checks.health.headers added']))
})

test('a simulation and a replay name the changed checks that they do not run', async () => {
  const old = write('old.yaml', BASE)
  const config = write('new.yaml', TYPO)
  const notes = [expect.stringMatching(/^check health: .*windrose plan/)]
  expect(await runSimulation(old, { type: 'A', kill: [], drain: [], set: [], config }, CLOCK)).toMatchObject({ notes })
  expect(await runReplay(old, { config, queries: 'www.example.org' }, CLOCK)).toMatchObject({ notes })
})

//----------- Random changes, against the name server ---------------------------

function questionFrom(client: string) {
  const qname = readName('www.example.org.') as Uint8Array
  const resolver = readAddress('203.0.113.1')!
  return composeQuestion({ qname, qtype: Rtype.A, client: readPrefix(client)!.prefix, resolver })
}

const SITES = ['fra', 'iad', 'sin']
const anyShape = fc.record({
  policy: fc.constantFrom('nearest', 'weighted', 'consistent', 'failover', '[nearest, consistent]'),
  pools: fc.uniqueArray(fc.tuple(fc.nat(2), fc.integer({ min: 1, max: 4 })), {
    selector: ([site]) => site,
    minLength: 1,
  }),
  pinned: fc.option(fc.tuple(fc.nat(3), fc.integer({ min: 8, max: 10 }), fc.nat(2))),
})

function textOf({ policy, pools, pinned }: ReturnType<typeof anyShape.generate>['value']): string {
  const lists = pools.map(
    ([site, weight]: number[]) => `${SITES[site!]}: [{ address: 198.51.100.${site}, weight: ${weight} }]`,
  )
  const networks = pinned ? `{ prefix: ${80 + pinned[0]}.0.0.0/${pinned[1]}, sites: [${SITES[pinned[2]]}] }` : ''
  return BASE.replace(
    / {2}web: .*/,
    `  web: { checks: [], policy: ${policy}, answers: 1, pools: { ${lists.join(', ')} } }`,
  ).replace('mmdb]', `mmdb], networks: [${networks}]`)
}

test('the moves of a plan are those that 10,000 random clients then get from the name server', async () => {
  // Within a class, a plan takes queries to be spread like people.
  const country = fc.oneof(
    ...COUNTRIES.map((code, i) => ({ arbitrary: fc.constant(80 + i), weight: Math.round(POPULATIONS[code]! / 1000) })),
  )
  const clients = await fc.sample(fc.noBias(fc.tuple(country, fc.nat(255), fc.nat(255))), { numRuns: 10_000, seed: 1 })
  const questions = clients.map((octets) => questionFrom(`${octets.join('.')}.0/24`))
  const property = fc.property(anyShape, anyShape, async (from, to) => {
    const present = await presentOf(textOf(from))
    const file = write('new.yaml', textOf(to))
    const states = (await compareStates(present, { file }, undefined, new Geographies(realMachine))) as ComparedStates
    const before = new DryRun(states.before.snapshot)
    const after = new DryRun(states.after.snapshot)
    const classes = present.compiled.geography.maps[0]?.classes.length ?? 1
    const counts = new Float64Array(classes)
    const groups = new Map<string, { was: number[]; is: number[] }>()
    for (const question of questions) {
      const { clientClass } = before.steering(question)!
      counts[clientClass]!++
      const was = sharesOf(before, question)
      const is = sharesOf(after, question)
      // A client whose answers are drawn has no site of its own, so it counts together with its class.
      const isDrawn = !was.includes(1) || !is.includes(1)
      const key = isDrawn ? `${clientClass} ${after.steering(question)!.clientClass}` : `${was} to ${is}`
      const sums = groups.get(key)
      groups.set(key, { was: added(was, sums?.was), is: added(is, sums?.is) })
    }
    const seen = movesOf([...groups.values()])
    const recent = new Map([['web', counts]])
    const plan = (await runPlan({ ...present, recent }, { file }, { whyNotRun: 'none' }, CLOCK)) as ComputedPlan
    const planned = new Map(plan.moves[0]?.moves.map((move) => [`${move.from} ${move.to}`, move.share]))
    for (const key of new Set([...seen.keys(), ...planned.keys()])) {
      expect(Math.abs((planned.get(key) ?? 0) - (seen.get(key) ?? 0) / questions.length)).toBeLessThan(TOLERANCE)
    }
  })
  await fc.assert(property, { numRuns: 6, endOnFailure: true })
})

/** Six standard deviations of 10,000 samples. */
const TOLERANCE = 0.03

function sharesOf(dryRun: DryRun, question: ReturnType<typeof questionFrom>): number[] {
  const shares = [0, 0, 0]
  for (const { share, response } of dryRun.likelyAnswers(question)) shares[response.answers[0]!.rdata[3]!]! += share
  return shares
}

function added(shares: number[], others = [0, 0, 0]): number[] {
  return shares.map((share, site) => share + others[site]!)
}

/** In each group as many clients as possible stay, and the others go to the sites that gain. */
function movesOf(groups: { was: number[]; is: number[] }[]): Map<string, number> {
  const moves = new Map<string, number>()
  for (const { was, is } of groups) {
    const gains = is.map((share, site) => Math.max(0, share - was[site]!))
    const gained = gains[0]! + gains[1]! + gains[2]!
    for (const [site, share] of was.entries()) {
      for (const [other, gain] of gains.entries()) {
        const key = `${SITES[site]} ${SITES[other]}`
        if (gain > 0 && share > is[site]!) moves.set(key, (moves.get(key) ?? 0) + ((share - is[site]!) * gain) / gained)
      }
    }
  }
  return moves
}
