import { checkTimeMs, findPredecessors } from '@windrose/health'
import { changedServices } from '../compare/changed-services.ts'
import { compareSettings } from '../compare/compare-settings.ts'
import { PLATFORM, readWithTeams, SHOP } from '../testing/teams.ts'
import { listProblems, readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

const TIMING = 'interval: 5s, fast_interval: 1s, down_after: 2s'
const KEEP = 'keep_connection: 10m'
const GRAY = 'when_unreliable: avoid, vantages: all'
const ADVICE = `${TIMING}, ${KEEP}, ${GRAY}`
const PER_KEY = `inherit: per_key, ${ADVICE}`

function filesOf(defaults, check, pool = '192.0.2.1') {
  return {
    'windrose.yaml': `${defaults === undefined ? '' : `check_defaults: { ${defaults} }`}
checks: { c: { ${check} } }
health: { vantages: { fra: {} } }
sites: { fra: { country: DE } }
services: { web: { policy: all, checks: [c], pools: { fra: [${pool}] } } }
zones: { example.org: { records: org.zone, steer: { www: web } } }
`,
    'org.zone': ZONE_FILE,
  }
}

async function compiled(...args) {
  const { configuration, problems } = await readWritten(filesOf(...args))
  expect(problems).toEqual([])
  return configuration
}

test.each([
  ['type: https', `type: https, ${ADVICE}`],
  ['type: grpc, port: 1', `type: grpc, port: 1, ${ADVICE}`],
  ['type: http, initial_delay: 3s', `type: http, initial_delay: 3s, ${ADVICE}`],
  ['type: tcp, port: 1', `type: tcp, port: 1, ${TIMING}, ${GRAY}`],
  ['type: http, redirects: 1', `type: http, redirects: 1, ${TIMING}, ${GRAY}`],
  ['type: http, headers: { connection: Close }', `type: http, headers: { connection: Close }, ${TIMING}, ${GRAY}`],
  ['type: http, interval: 10m', `type: http, interval: 10m, fast_interval: 1s, down_after: 2s, ${GRAY}`],
  ['type: http, tolerant: 2', `type: http, tolerant: 2, interval: 5s, ${KEEP}, ${GRAY}`],
  ['type: push, ttl: 1m', 'type: push, ttl: 1m'],
  [
    'type: http, keep_connection: off, when_unreliable: note, vantages: reached',
    'type: http, keep_connection: off, when_unreliable: note, vantages: reached',
  ],
  [
    'type: http, keep_connection: 1m, vantages: [fra]',
    `type: http, ${TIMING}, keep_connection: 1m, when_unreliable: avoid, vantages: [fra]`,
  ],
])('with defaults, the check { %s } has the targets of { %s } without them', async (short, long) => {
  const inheriting = await compiled(ADVICE, short)
  const written = await compiled(undefined, long)
  expect(inheriting.checks).toStrictEqual(written.checks)
  expect(inheriting.probeTargets).toStrictEqual(written.probeTargets)
})

test('"vantages: reached" turns the lower rank off, and changes no id', async () => {
  const [[plain], [reached]] = await Promise.all(
    ['type: http', 'type: http, vantages: reached'].map(
      async (check) => (await compiled(undefined, check)).probeTargets,
    ),
  )
  expect(reached).toEqual({ ...plain, check: { ...plain.check, isAnyVantageEnough: true } })
})

test('private addresses inherit no vantages, but get those that their check names', async () => {
  const pool = `192.0.2.1, 10.0.0.1, "fd00::1", { address: 192.0.2.2, check_address: 10.0.0.2 },
    { address: 10.0.0.3, check_address: 192.0.2.3 }`
  const vantagesOf = async (check) =>
    (await compiled(ADVICE, check, pool)).probeTargets.map((target) => target.check.vantages)
  expect(await vantagesOf('type: http')).toEqual(['all', undefined, undefined, undefined, 'all'])
  expect(await vantagesOf('type: http, vantages: all')).toEqual(Array(5).fill('all'))
})

test.each([
  ['interval: 1s, timeout: 2s', 'check_defaults.timeout: 2s is not below the interval of 1s'],
  ['interval: 10s, fast_interval: 10s', 'check_defaults.fast_interval: 10s is not below the interval of 10s'],
  ['keep_connection: 5s', 'check_defaults.keep_connection: 5s is not above the interval of 5s'],
  ['keep_connection: 5', 'check_defaults.keep_connection: expected a duration'],
  ['keep_connection: 2h', 'check_defaults.keep_connection: must be at most 1h'],
  ['vantages: [fro]', 'there is no vantage "fro"'],
  ['inherit: all_or_none', 'check_defaults.inherit: a check always inherits'],
  ['inherit: on', 'check_defaults.inherit: '],
  ['down_after: 2', 'check_defaults.down_after: expected a duration or "off"'],
  ['port: 80', 'unknown key'],
  ['quick_samples: off', 'unknown key'],
])('the defaults { %s } are refused once, at their own line', async (defaults, message) => {
  const { configuration, problems } = await readWritten(filesOf(defaults, 'type: http'))
  expect(configuration).toBeUndefined()
  expect(problems).toMatchObject([{ severity: 'error', position: { line: 1 } }])
  expect(problems[0].message).toContain(message)
})

test('a key of the check that does not fit its own interval is refused at the check', async () => {
  expect(await listProblems(filesOf('rise: 2', 'type: http, interval: 1m, keep_connection: 30s'))).toMatch(
    /^windrose.yaml:2:\d+: checks.c.keep_connection: 30s is not above the interval of 1m/,
  )
})

test('a check without any key is the one with the whole block of tuning keys', async () => {
  const { checks: plain } = await compiled(undefined, 'type: https')
  const { checks: tuned } = await compiled(
    `inherit: per_key, ${TIMING}, ${KEEP}, when_unreliable: avoid`,
    'type: https',
  )
  expect(plain).toMatchObject(tuned)
  expect(tuned).toMatchObject([
    { intervalMs: 5000, fastIntervalMs: 1000, downAfterMs: 2000, keepConnectionMs: 600_000 },
  ])
})

test.each([
  ['rise: 2', [5000, 2500, 2000, 1000], [3, 9]],
  ['fall: 10', [5000, 2500, undefined, undefined], [48, 53]],
  ['tolerant: 5', [5000, 2500, undefined, undefined], [13, 18]],
  ['fall: 5, down_after: 3s', [5000, 2500, 3000, 1000], [3, 10]],
  ['interval: 60s', [60_000, 3000, 24_000, 12_000], [24, 97]],
  ['interval: 100ms', [100, 50, 100, undefined], [1, 1]],
  ['timeout: 6s', [12_000, 6000, 4800, 2400], [7, 20]],
  ['timeout: 15s', [30_000, 15_000, 12_000, 6000], [16, 49]],
  ['down_after: 30s', [5000, 2500, 30_000, 1000], [30, 41]],
  ['fast_interval: 7s', [14_000, 3000, 5600, 7000], [6, 23]],
])('a check with only { %s } derives the rest of its timing', async (keys, timing, seconds) => {
  const [check] = (await compiled(undefined, `type: tcp, port: 1, ${keys}`)).checks
  expect([check.intervalMs, check.timeoutMs, check.downAfterMs, check.fastIntervalMs]).toEqual(timing)
  expect(checkTimeMs(check).map((ms) => Math.ceil(ms / 1000))).toEqual(seconds)
})

test('a change of the defaults is another revision, is listed, and can make a check more patient', async () => {
  const before = await compiled(ADVICE, 'type: http')
  const after = await compiled(ADVICE.replace('2s', '9s').replace('avoid', 'note'), 'type: http')
  expect(after.revision).not.toBe(before.revision)
  expect(compareSettings(before.settings, after.settings)).toEqual([
    'check_defaults.down_after is 9s, was 2s',
    'check_defaults.when_unreliable is note, was avoid',
    'checks.c.down_after is 9s (inherited), was 2s (inherited)',
    'checks.c.when_unreliable is note (inherited), was avoid (inherited)',
  ])
  expect(changedServices(before.settings, after.settings)).toBeUndefined()
  expect([...findPredecessors(before.probeTargets, after.probeTargets)]).toEqual([
    [after.probeTargets[0].id, before.probeTargets[0].id],
  ])
})

test.each([
  ...['timeout: 4s', 'jitter: 0', 'rise: 1'].map((key) => [TIMING, key, `${TIMING}, ${key}`]),
  [TIMING, 'fall: 9', 'interval: 5s, fall: 9, down_after: off, fast_interval: off'],
  [TIMING, 'fall: 9, down_after: 7s', 'interval: 5s, fall: 9, down_after: 7s, fast_interval: 1s'],
  ['fall: 9', 'rise: 1', 'rise: 1, fall: 9, down_after: off, fast_interval: off'],
  ['fall: 9, down_after: 7s', 'rise: 1', 'rise: 1, fall: 9, down_after: 7s, fast_interval: 1s'],
  [TIMING, 'interval: 30s', 'interval: 30s, fast_interval: 1s, down_after: 2s'],
  [TIMING, 'interval: 1s', 'interval: 1s, fast_interval: 200ms, down_after: 2s'],
  [TIMING, 'timeout: 5s', 'interval: 10s, timeout: 5s, fast_interval: 1s, down_after: 2s'],
  [TIMING, 'timeout: 1m', 'interval: 2m, timeout: 1m, fast_interval: 1s, down_after: 2s'],
  [TIMING, 'fast_interval: 5s', 'interval: 10s, fast_interval: 5s, down_after: 2s'],
  [TIMING, 'tolerant: 2, fall: 5', 'tolerant: 2, fall: 5, interval: 5s, fast_interval: off'],
  ['down_after: off, fast_interval: off', 'rise: 1', 'rise: 1, down_after: off, fast_interval: off'],
  ['keep_connection: off', 'rise: 1', 'rise: 1, keep_connection: off'],
  ['timeout: 4s, rise: 2, fall: 4, jitter: 0', 'interval: 4s', 'interval: 4s, rise: 2, fall: 4, jitter: 0'],
  ['timeout: 4s', 'interval: 5s', 'interval: 5s, timeout: 4s'],
  ['interval: 1m, timeout: 20s', 'keep_connection: 1m', 'interval: 40s, timeout: 20s, keep_connection: 1m'],
  ['interval: 5s, keep_connection: 8s', 'timeout: 6s', 'interval: 12s, timeout: 6s, keep_connection: off'],
])('the defaults { %s } and the check { %s } give { %s }', async (defaults, own, all) => {
  const { configuration, problems } = await readWritten(filesOf(defaults, `type: http, ${own}`))
  expect(problems).toEqual([])
  expect(configuration.probeTargets).toStrictEqual((await compiled(undefined, `type: http, ${all}`)).probeTargets)
})

test('a longer timeout only makes a check more patient', async () => {
  const before = await compiled(PER_KEY, 'type: http')
  const after = await compiled(PER_KEY, 'type: http, timeout: 4s')
  expect(findPredecessors(before.probeTargets, after.probeTargets).size).toBe(1)
})

test.each([
  [
    'the defaults that a timing key takes away',
    [ADVICE, 'type: http'],
    [ADVICE, 'type: http, fall: 4'],
    [
      'checks.c.fall is 4, was not set',
      'checks.c.down_after is not set, was 2s (inherited)',
      'checks.c.fast_interval is not set, was 1s (inherited)',
    ],
  ],
  [
    'what a check gains by a new default, after all edits',
    ['rise: 2', 'type: http, interval: 1s'],
    ['rise: 2, down_after: 2s', 'type: http, interval: 1s', '192.0.2.2'],
    [
      'services.web.pools.fra is [192.0.2.2], was [192.0.2.1]',
      'check_defaults.down_after is 2s, was not set',
      'checks.c.down_after is 2s (inherited), was not set',
    ],
  ],
  [
    'the inherited values that own keys replace, also an equal one',
    [PER_KEY, 'type: http'],
    [PER_KEY, 'type: http, down_after: off, vantages: all'],
    ['checks.c.down_after is off, was 2s (inherited)', 'checks.c.vantages is all, was all (inherited)'],
  ],
  [
    'what a check gains from the first defaults',
    [undefined, 'type: http, rise: 1, path: /a'],
    ['vantages: [fra]', 'type: http, rise: 1, path: /a'],
    ['check_defaults: { vantages: [fra] } added', 'checks.c.vantages is [fra] (inherited), was not set'],
  ],
  ['nothing for another notation of a default', ['interval: 1m', 'type: http'], ['interval: 60s', 'type: http'], []],
])('a comparison lists %s', async (_, before, after, lines) => {
  expect(compareSettings((await compiled(...before)).settings, (await compiled(...after)).settings)).toEqual(lines)
})

describe('teams', () => {
  const platform = `check_defaults: { ${ADVICE} }\n${PLATFORM}`
  const read = (text) => readWithTeams({ platform, teams: { shop: { files: { 'team.yaml': text } } }, sentBy: 'shop' })

  test("a team's check inherits the defaults of the revision", async () => {
    const { configuration } = await read(`checks: { own: { type: http } }\n${SHOP.replace('open', 'own')}`)
    expect(configuration.checks.find(({ name }) => name === 'own')).toMatchObject({
      intervalMs: 5000,
      downAfterMs: 2000,
      keepConnectionMs: 600_000,
      whenUnreliable: 'avoid',
      vantages: 'all',
    })
  })

  test('the comparison names the check of a team that gains a default', async () => {
    const text = `checks: { own: { type: http, timeout: 4s } }\n${SHOP.replace('open', 'own')}`
    const before = await readWithTeams({ platform: PLATFORM, teams: { shop: { files: { 'team.yaml': text } } } })
    const after = await read(text)
    expect(compareSettings(before.configuration.settings, after.configuration.settings)).toContain(
      'checks.own.down_after is 2s (inherited), was not set',
    )
  })

  test("a team's file with defaults is refused", async () => {
    const { configuration, problems } = await read(`check_defaults: { interval: 1s }\n${SHOP}`)
    expect(configuration).toBeUndefined()
    expect(problems).toMatchObject([{ severity: 'error', message: expect.stringContaining('check_defaults') }])
  })
})
