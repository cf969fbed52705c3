/* The last release and today's program compile the same files. What they make of them may differ only where the changelog says so. */
import { execFileSync } from 'node:child_process'
import { appendFileSync, cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { ROOT } from '../source-files.ts'
import { buildRelease, LAST_RELEASE, programIn } from '../support/release-build.ts'

jest.setTimeout(600_000)

let earlier
let folder
beforeAll(() => {
  earlier = buildRelease(LAST_RELEASE)
  // A bundle looks for the included files beside itself.
  cpSync(join(ROOT, 'geo-data/airports.csv'), join(ROOT, 'packages/config/dist/airports.csv'))
})
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-defaults-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

/** What decides how a server probes, answers and pages, as the program in a source tree compiles it. */
function behaviourOf(tree, file) {
  const script = `const { bundleProgram } = await import(process.argv[1])
const { readConfiguration } = await import(await bundleProgram('packages/config', 'src/index.ts'))
const { configuration, problems } = await readConfiguration(process.argv[2])
const { revision, sites, probeTargets, checks, services, notify, server } = configuration ?? {}
const parts = configuration ? { revision, sites, probeTargets, checks, services, notify, server } : { problems }
console.log(JSON.stringify(parts, (key, value) => (key === 'settings' ? undefined : value)))`
  const args = ['--input-type=module', '-e', script, join(tree, 'scripts/bundle-program.mjs'), file]
  const { problems, revision, sites, probeTargets, checks, services, notify, server } = JSON.parse(
    execFileSync(process.execPath, args),
  )
  expect(problems).toBeUndefined()
  return {
    revision,
    places: Object.fromEntries(sites.map(({ name, latitude, longitude }) => [name, `${latitude} ${longitude}`])),
    probes: probeTargets.map(({ id, check }) => [id, check.keepConnectionMs, check.whenUnreliable]),
    keepsRanks: checks.map((check) => check.isAnyVantageEnough ?? check.vantages),
    answers: services.map(({ answers, missingFamily, lingerMs, ttl }) => ({ answers, missingFamily, lingerMs, ttl })),
    movesAllBelowPanic: services.map((service) => service.movesAllBelowPanic),
    receivers: notify.map(({ pageAfterMs = 0, problems = 'off' }) => [pageAfterMs, problems]),
    watches: [server.checkDelegationMs, server.checkDsMs, server.checksNameServers === true],
  }
}

/** A bundle in another place does not find the included database. */
const GEO = { databases: [join(ROOT, 'geo-data/test.mmdb')] }

const PLAIN = {
  geo: GEO,
  listen: ['192.0.2.53:53'],
  sites: { fra: { country: 'DE' }, iad: { country: 'US' } },
  checks: {
    plain: { type: 'https', host: 'www.example.com' },
    slow: { type: 'http', timeout: '6s' },
    counting: { type: 'tcp', port: 80, fall: 2 },
    quick: { type: 'tcp', port: 81, interval: '2s', down_after: '3s' },
  },
  services: {
    web: {
      policy: 'nearest',
      checks: ['plain', 'slow', 'counting', 'quick'],
      pools: { fra: ['192.0.2.1', { address: '192.0.2.2', weight: 9 }], iad: ['198.51.100.1'] },
    },
  },
  notify: [{ url: 'https://hooks.example.com/oncall', format: 'slack' }],
}

function compileWithBoth(settings) {
  writeFileSync(join(folder, 'windrose.yaml'), stringify(settings))
  return [earlier, ROOT].map((tree) => behaviourOf(tree, join(folder, 'windrose.yaml')))
}

test('a file without tuning keys behaves as before', () => {
  const [former, today] = compileWithBoth(PLAIN)
  expect(today).toEqual(former)
})

test('only sites that shared the middle of a country move to their airports', () => {
  const [former, today] = compileWithBoth({ ...PLAIN, sites: { ...PLAIN.sites, sjc: { country: 'US' } } })
  expect({ ...today, places: former.places }).toEqual(former)
  const moved = Object.keys(today.places).filter((site) => today.places[site] !== former.places[site])
  expect(moved).toEqual(['iad', 'sjc'])
})

test.each([
  ['one server', [], 'windrose.yaml'],
  [
    'a fleet',
    ['--servers', 'fra=192.0.2.53,iad=198.51.100.53', '--notify', 'json=https://hooks.example.com/'],
    'ns1/windrose/windrose.yaml',
  ],
])('the files that its init wrote for %s behave as before', (_, more, file) => {
  const sites = ['--site', 'fra=192.0.2.10', '--site', 'iad=198.51.100.10']
  const args = [
    'init',
    '--dir',
    folder,
    '--zone',
    'gslb.example',
    ...sites,
    '--check',
    'https://www.example.com/',
    ...more,
  ]
  execFileSync(process.execPath, [programIn(earlier), ...args], { stdio: 'pipe' })
  appendFileSync(join(folder, file.replace('/windrose.yaml', '/gslb.yaml')), stringify({ geo: GEO }))
  const [former, today] = [earlier, ROOT].map((tree) => behaviourOf(tree, join(folder, file)))
  expect(today).toEqual(former)
})
