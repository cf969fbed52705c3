import { setTimeout as sleep } from 'node:timers/promises'
import { KINDS, NOTE_KINDS, PROBLEM_KINDS } from '@windrose/api'
import { openFixture } from '@windrose/server/testing/server'
import { openTeams, PLATFORM, SHOP } from '@windrose/server/testing/teams'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const RECEIVERS = `notify:
  - { url: "http://127.0.0.1:1/pager", problems: off }
  - { url: "http://127.0.0.1:1/platform" }
  - { url: "http://127.0.0.1:1/shop", team: shop }
  - { url: "http://127.0.0.1:1/mail", team: mail }
`

let teams
let server
let clock
let sent
beforeEach(async () => {
  clock = new TestClock()
  sent = []
  const sendNotification = async ({ url }, notice) => void sent.push({ to: url.split('/').at(-1), ...notice })
  teams = await openTeams([{ name: 'ci', role: 'administer', team: 'shop' }], {}, (config) =>
    openFixture(config + RECEIVERS, { clock, host: { sendNotification } }),
  )
  server = teams.server
  for (const address of ['192.0.2.1', '192.0.2.2', '198.51.100.1', '198.51.100.2', '198.51.100.129'])
    await server.report(address, Verdict.up)
  // The notifier reads from the disk what was sent before.
  while (!Number.isFinite(server.notifier.polledAt)) await Promise.all([clock.advance(2000), sleep(2)])
})
afterEach(() => teams.close())

const told = (kind) => [...new Set(sent.flatMap((notice) => (notice.kind === kind ? notice.to : [])))].sort().join(' ')
const seeing = (kind) =>
  ['mail', 'shop']
    .filter((team) => {
      const { problems, notes } = server.status.summary('', team)
      return [...problems, ...notes].some((problem) => problem.kind === kind)
    })
    .join(' ')

const SERVICE = { services: ['shop'] }
const TEAM = { team: 'shop' }
const MACHINE = { machine: '' }
const ZONE = { zones: ['gslb.example.com.'] }
/** Only shop has endpoints there. */
const SITE = { site: 'iad' }

/** What some kinds are about, which receivers get them, and which teams have them in their status. */
const OWNERS = [
  [SERVICE, 'pager platform shop', 'shop', 'pool_unreliable lapsed_endpoints_answered dropped_endpoints_answered'],
  [SERVICE, 'platform shop', 'shop', 'service_unresolved service_drained pool_too_small alias_failing source_failing'],
  [SERVICE, 'platform shop', 'shop', 'outside_networks certificate_expires guarantee_broken guarantee_unproven'],
  [
    SERVICE,
    'platform shop',
    'shop',
    'awaits_failback path_broken endpoint_stays_down endpoint_unreliable deploy_abandoned',
  ],
  [{ services: ['b.apps.shop.gslb.example.com'] }, 'platform shop', 'shop', 'host_left_out'],
  [SERVICE, '', 'shop', 'service_unhealthy unreliable clients_shared failing_addresses unreached_addresses'],
  [TEAM, 'platform shop', 'shop', 'revision_lost orphaned team_overruled credential_expires probes_limited'],
  [{ ...MACHINE, ...TEAM }, 'platform shop', 'shop', 'prober_behind receiver_unusable'],
  [TEAM, '', 'shop', 'receivers_differ team_unprotected site_removed'],
  [SITE, 'pager platform', 'shop', 'endpoints_unconfirmed'],
  [SITE, 'platform', 'shop', 'site_full'],
  [SITE, 'platform', '', 'path_unreliable'],
  [ZONE, 'pager platform', 'mail shop', 'zone_unresolvable name_servers_unreachable'],
  [ZONE, 'platform', 'mail shop', 'zone_not_refreshed'],
  [ZONE, 'platform', '', 'key_ends primary_failing'],
  [{ zones: ['lb.example.com.'] }, 'platform', '', 'delegation'],
  [MACHINE, 'pager platform', 'mail shop', 'cut_off'],
  [MACHINE, 'platform', 'mail shop', 'fleet_not_heard'],
  [MACHINE, 'platform', '', 'checks_not_running clock_wrong stores_lost store_refuses'],
  [
    MACHINE,
    'platform',
    '',
    'witness_lost name_in_use own_key_not_trusted servers_differ revision_not_served revision_not_saved',
  ],
  [MACHINE, 'platform', '', 'tokens_differ file_overruled'],
  [
    MACHINE,
    'platform',
    '',
    'state_not_saved state_damaged sources_not_saved tokens_unusable heartbeat_failing migration_failed',
  ],
  [MACHINE, 'platform', '', 'name_server_unreachable address_missing xdp_unused unexpected_error'],
  [MACHINE, '', '', 'nothing_to_probe geo_database_old'],
].flatMap(([about, told, seeing, kinds]) => kinds.split(' ').map((kind) => ({ kind, about, told, seeing })))

/** These come from incidents and the alarm, so their tests have a real outage. */
const OUTAGES = ['site_down', 'answers_failing', 'requests_failing', 'isolated']

/** The subject is a service of the other team, so a guess from its text would be wrong. */
function report(rows) {
  const all = rows.map(({ kind, about }) => ({
    kind,
    about,
    subject: 'mail',
    message: 'test',
    level: 'warn',
  }))
  const problems = all.filter(({ kind }) => PROBLEM_KINDS.includes(kind))
  for (const kind of PROBLEM_KINDS)
    server.fleet.problems.set(
      kind,
      problems.filter((problem) => problem.kind === kind),
    )
  server.fleet.problems.set = () => {}
  for (const note of all.filter(({ kind }) => NOTE_KINDS.includes(kind)))
    server.fleet.problems.watch(note.kind, () => [note])
}

test('each kind of problem and note reaches the platform and the team that owns it, and no other team', async () => {
  expect([...OWNERS.map(({ kind }) => kind), ...OUTAGES].sort()).toEqual(Object.keys(KINDS).sort())
  report(OWNERS)
  await clock.advance(4000)
  // The longest delay is an hour, which is skipped.
  const now = server.fleet.clock.now.bind(server.fleet.clock)
  server.fleet.clock.now = () => now() + 3_600_000
  await clock.advance(60_000)
  expect(OWNERS.map((owner) => ({ ...owner, told: told(owner.kind), seeing: seeing(owner.kind) }))).toEqual(OWNERS)
  expect(sent.filter(({ kind, severity }) => severity !== KINDS[kind].severity)).toEqual([])
})

test('no team hears of a service, site or zone that only the platform uses', async () => {
  const rows = [
    { kind: 'pool_too_small', about: { services: ['web'] } },
    { kind: 'source_failing', about: SITE },
    { kind: 'site_full', about: { site: 'sin' } },
    { kind: 'zone_not_refreshed', about: { zones: ['lb.example.com.'] } },
  ]
  report(rows)
  await clock.advance(70_000)
  expect(rows.map(({ kind }) => [told(kind), seeing(kind)])).toEqual(rows.map(() => ['platform', '']))
})

async function crashAgainAndAgain(address) {
  for (let i = 0; i < 36; i++) {
    await server.report(address, i % 3 === 0 ? Verdict.down : Verdict.up)
    await clock.advance(6000)
  }
}

test.each(OUTAGES)('the page %s about a service reaches the platform and its team, and no other team', async (kind) => {
  const override = { target: 'shop/fra', action: 'up', for: '1h', reason: 'test' }
  if (kind.endsWith('_failing')) await teams.send('own', 'POST /overrides', override)
  const alone = { ...server.fleet.contact, vantages: { known: 3, voting: 1, punctual: 1, witnesses: 3 } }
  if (kind === 'isolated') Object.defineProperty(server.fleet, 'contact', { value: alone })
  if (kind === 'requests_failing') await crashAgainAndAgain('198.51.100.1')
  else await server.report('198.51.100.1', Verdict.down)
  await clock.advance(200_000)
  expect(told(kind)).toBe('pager platform shop')
})

test("a failing alias and a broken guarantee name their services, and so reach these services' team", async () => {
  const shop = SHOP.replace(
    'services:\n',
    'services:\n  cdn: { policy: failover, pools: { fra: [198.51.100.3], iad: [{ alias: mail.example.net }] } }\n',
  )
  await teams.apply({ shop: `${shop}guarantees: [{ service: shop, survives: 1 }]\n` })
  await teams.send('own', 'POST /overrides', { target: 'shop/iad', action: 'drain', reason: 'test' })
  await expectOnlyShop('alias_failing')
  await expectOnlyShop('guarantee_broken')
})

test("the platform's guarantee for all services reaches only the team whose service breaks it", async () => {
  const filesOf = (name, first) => `services:
  ${name}: { policy: failover, checks: [tcp], pools: { fra: [198.51.100.${first}], iad: [198.51.100.${first + 1}] } }
zones: { gslb.example.com: { steer: { ${name}: ${name} } } }
`
  const redundant = PLATFORM.replace(', "2001:db8::1"', '').replace('ttl: 60s', 'checks: [tcp]')
  await teams.apply({
    platform: `${redundant}guarantees: [{ survives: 1 }]\n`,
    shop: filesOf('shop', 1),
    mail: filesOf('mail', 129),
  })
  await teams.send('own', 'POST /overrides', { target: 'shop/iad', action: 'drain', reason: 'test' })
  await expectOnlyShop('guarantee_broken')
})

test.each([
  ['override', 'POST /overrides', { target: 'shop/iad', action: 'drain', reason: 'test' }],
  ['list', 'PUT /services/shop/pools/iad/endpoints/198.51.100.7', {}],
])("a team's orphaned %s reaches that team", async (_, request, body) => {
  const reply = teams.send('ci', request, body)
  while ((await Promise.race([reply, sleep(2)])) === undefined) await clock.advance(10)
  await teams.apply({ shop: SHOP.replace(', iad: [198.51.100.2]', '') })
  await expectOnlyShop('orphaned')
})

async function expectOnlyShop(kind) {
  for (let i = 0; i < 300 && told(kind) === ''; i++) await Promise.all([clock.advance(2000), sleep(2)])
  expect([told(kind), seeing(kind)]).toEqual(['platform shop', 'shop'])
}
