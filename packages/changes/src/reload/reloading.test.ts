import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Name, nameKey, readName } from '@windrose/dns'
import { makeZoneKey, toKeyFileTexts, type ZoneKey } from '@windrose/dnssec'
import { CONFIG, inlineCompiler, openFixture, type ServerFixture, ZONE } from '@windrose/server/testing/server'
import { compileRequest } from '@windrose/snapshot'
import { cellVerdict, healthOf, Verdict } from '@windrose/steering'
import { realMachine } from '@windrose/system'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

let server: ServerFixture

beforeEach(async () => {
  server = await openFixture()
})
afterEach(() => server.close())

const revision = (): string => server.served.current.compiled.configuration.revision

describe('a reload', () => {
  test('names the machine settings and the files of secrets that have changed', async () => {
    const reload = async (secret: string) => {
      writeFileSync(join(server.directory, 'cookie'), secret.repeat(32), { mode: 0o600 })
      return server.reloader.reload('api')
    }
    server.writeConfig(
      `${CONFIG}server: { nsid: one, cookie_secrets: [cookie] }\nnotify: [{ url: "http://127.0.0.1/" }]\n`,
    )
    const machineSettings = ['server.nsid', 'server.cookie_secrets', 'notify']
    expect(await reload('a')).toMatchObject({ changed: false, machineSettings })
    expect(await reload('b')).toMatchObject({ machineSettings: ['cookie'] })
    expect(await reload('b')).toMatchObject({ machineSettings: [] })
  })

  test('serves the new configuration by one published snapshot', async () => {
    const before = revision()
    server.writeConfig(CONFIG.replace('ttl: 60s', 'ttl: 90s'))
    expect(await server.reloader.reload('SIGHUP')).toMatchObject({ reloaded: true, changed: true })
    expect(revision()).not.toBe(before)
    expect(server.published).toHaveLength(1)
    expect(server.published[0]).toBe(server.served.current.snapshot)
    expect(server.published[0]!.services[1]!.ttl.max).toBe(90)
    expect(server.loadStatus.counts.config).toEqual({ success: 1, failure: 0 })
  })

  test('asks answering threads to leave room while it compiles, and no longer, whether it succeeds or fails', async () => {
    const yielded = []
    server.answering.set({
      yieldCpu: (isBusy) => yielded.push(isBusy),
      publish: jest.fn(),
      logQueries: jest.fn(),
      threads: () => [],
      transport: {},
    })
    await server.reloader.reload('SIGHUP')
    server.writeConfig('nonsense')
    await server.reloader.reload('SIGHUP')
    await server.geoUpdater.compileDatabases()
    expect(yielded).toEqual([true, false, true, false, true, false])
  })

  test('keeps the client maps if the new ones would be equal', async () => {
    const { compiled } = server.served.current
    const everything = jest.spyOn(inlineCompiler, 'everything')
    const mapsAfter = async (key: string) => {
      const maps = [{ key, world: Uint32Array.of(1), classOf: Uint32Array.of(0), classes: [] }]
      everything.mockResolvedValueOnce({ ...compiled, geography: { ...compiled.geography, maps } })
      await server.reloader.reload('SIGHUP')
      return server.served.current.snapshot.maps
    }
    const first = await mapsAfter('one')
    expect(await mapsAfter('one')).toBe(first)
    expect((await mapsAfter('other'))[0]!.key).toBe('other')
    everything.mockRestore()
  })

  test('followers hear of each request for a reload, also of merged and refused ones', async () => {
    const received: unknown[] = []
    server.reloader.follow(({ by, outcome, before, after }) => received.push([by, outcome.reloaded, after !== before]))
    await Promise.all([server.reloader.reload('api', 'alice'), server.reloader.reload('SIGHUP')])
    server.writeConfig('nonsense')
    await server.reloader.reload('api', 'bob')
    expect(server.loadStatus.counts.config).toEqual({ success: 1, failure: 1 })
    expect(received).toEqual([
      ['alice', true, true],
      ['SIGHUP', true, true],
      ['bob', false, false],
    ])
  })

  test('followers of files see the new configuration, and do not hear of endpoints from other sources', async () => {
    const seen: string[] = []
    server.served.followFiles(() => seen.push(revision()))
    await server.sources.replace({
      source: 'asg',
      site: 'fra',
      author: 'a',
      lists: new Map([['plain', [{ address: '192.0.2.30' }]]]),
    })
    server.writeConfig(CONFIG.replace('ttl: 60s', 'ttl: 90s'))
    await server.reloader.reload('api')
    expect(seen).toEqual([revision()])
  })

  test('reports that nothing has changed', async () => {
    expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true, changed: false })
  })

  test('a reload also loads a changed master file', async () => {
    const before = revision()
    writeFileSync(join(server.directory, 'gslb.zone'), `@ IN SOA ns1 h 2 1 1 1 1\n@ IN NS ns1\nns1 IN A 192.0.2.9\n`)
    await server.reloader.reload('SIGHUP')
    expect(revision()).not.toBe(before)
  })

  test('reports the first hundred problems, errors before warnings, and how many more there are', async () => {
    // Each of these lacks IPv6 at one site.
    const pools = '{ fra: [192.0.2.1, "2001:db8::1"], iad: [192.0.2.2] }'
    const warned = Array.from({ length: 298 }, (_, i) => `  more${i}: { policy: failover, pools: ${pools} }\n`)
    server.writeConfig(CONFIG.replace('services:\n', `$&${warned.join('')}`))
    writeFileSync(join(server.directory, 'gslb.zone'), `${ZONE}wrong IN A x\n`)
    const outcome = await server.reloader.reload('api')
    if (outcome.reloaded) throw new Error('reloaded in spite of an error')
    const { message, problems } = outcome.failure
    expect(message).toBe('the configuration has 1 error')
    expect(problems).toHaveLength(101)
    expect(problems[0]).toMatchObject({ severity: 'error' })
    expect(problems.at(-1)).toMatchObject({ message: 'and 200 more problems' })
  })

  test('keeps the verdicts of remaining endpoints, whatever their new position; new ones are unknown', async () => {
    await server.report('192.0.2.1', Verdict.down)
    await server.report('192.0.2.2', Verdict.up)
    server.writeConfig(CONFIG.replace('iad: [192.0.2.2]', 'iad: [192.0.2.7, 192.0.2.2]'))
    await server.reloader.reload('SIGHUP')
    const { compiled, snapshot } = server.served.current
    const verdicts = compiled.configuration.endpoints.map(({ endpoint }) => [
      endpoint.id,
      cellVerdict(healthOf(snapshot.health, endpoint.index)),
    ])
    expect(Object.fromEntries(verdicts)).toEqual({
      'web/fra/192.0.2.1': Verdict.down,
      'web/fra/2001:db8::1': Verdict.unknown,
      'web/iad/192.0.2.7': Verdict.unknown,
      'web/iad/192.0.2.2': Verdict.up,
      'plain/fra/192.0.2.3': Verdict.up,
      'plain/sin/192.0.2.4': Verdict.up,
    })
  })

  test('names the keys that need a restart, until they are as before', async () => {
    server.writeConfig(CONFIG.replace('127.0.0.1:5300', '127.0.0.1:5301'))
    await server.reloader.reload('SIGHUP')
    expect(server.loadStatus.restartNeeded).toEqual(['listen'])
    expect(server.lines).toContainEqual(expect.objectContaining({ msg: 'needs a restart to change: listen' }))
    server.writeConfig(CONFIG)
    await server.reloader.reload('SIGHUP')
    expect(server.loadStatus.restartNeeded).toEqual([])
  })

  test.each([
    ['stores: ["redis://127.0.0.1:1"]', 'health.stores'],
    ['name: other', 'health.name'],
    ['namespace: other', 'health.namespace'],
    ['vantage: ams', 'health.vantage'],
  ])('a change to health: { %s } needs a restart', async (health, key) => {
    server.writeConfig(`${CONFIG}\nhealth: { ${health} }\n`)
    await server.reloader.reload('SIGHUP')
    expect(server.loadStatus.restartNeeded).toEqual([key])
  })

  test.each([
    [1400, []],
    [4096, ['server.edns_payload']],
  ])(
    'a UDP response of %d octets needs a restart only if the packet buffers are too small for it',
    async (octets, waiting) => {
      server.writeConfig(`${CONFIG}\nserver: { edns_payload: ${octets} }\n`)
      await server.reloader.reload('SIGHUP')
      expect(server.loadStatus.restartNeeded).toEqual(waiting)
      server.writeConfig(CONFIG)
      await server.reloader.reload('SIGHUP')
    },
  )
})

describe('a configuration with a mistake', () => {
  test('a configuration with a mistake changes no answer, and is in the log, the metrics and the status', async () => {
    const before = server.served.current
    server.writeConfig(CONFIG.replace('policy: [{ failover: [fra, sin] }]', 'polcy: nearest'))
    const outcome = await server.reloader.reload('SIGHUP')
    expect(outcome).toMatchObject({ reloaded: false })
    expect(server.served.current).toBe(before)
    expect(server.published).toEqual([])
    expect(server.loadStatus.counts.config).toEqual({ success: 0, failure: 1 })
    expect(server.loadStatus.lastFailure?.problems[0]).toMatchObject({ position: { file: server.configFile } })
    expect(server.lines.some(({ msg }) => /windrose\.yaml:\d+:\d+: .*polcy/.test(String(msg)))).toBe(true)
  })

  test('a configuration with a mistake is no longer in the status after a successful reload', async () => {
    server.writeConfig('nothing')
    await server.reloader.reload('SIGHUP')
    expect(server.loadStatus.lastFailure).toBeDefined()
    server.writeConfig(CONFIG)
    await server.reloader.reload('SIGHUP')
    expect(server.loadStatus.lastFailure).toBeUndefined()
  })
})

test('a failure to renew zones is in the status until they are renewed, and does not hide a failed reload', async () => {
  const zones = jest.spyOn(inlineCompiler, 'zones').mockResolvedValueOnce({ refusal: 'no key', problems: [] })
  await server.zoneRenewer.renewZones()
  expect(server.loadStatus.lastFailure?.message).toContain('no key')
  await server.zoneRenewer.renewZones()
  expect(server.loadStatus.lastFailure).toBeUndefined()
  server.writeConfig('nothing')
  await server.reloader.reload('SIGHUP')
  await server.zoneRenewer.renewZones()
  expect(server.loadStatus.lastFailure).toBeDefined()
  zones.mockRestore()
})

test('one reload runs at a time, and waiting reloads are merged into one', async () => {
  let running = 0
  let max = 0
  const everything = jest.spyOn(inlineCompiler, 'everything')
  everything.mockImplementation(async () => {
    max = Math.max(max, ++running)
    await new Promise((resolve) => setTimeout(resolve, 5))
    running--
    return { refusal: 'not now', problems: [] }
  })
  const first = server.reloader.reload('api')
  await new Promise((resolve) => setImmediate(resolve))
  await Promise.all([first, ...[1, 2, 3].map(() => server.reloader.reload('api'))])
  everything.mockRestore()
  expect([max, server.loadStatus.counts.config.failure]).toEqual([1, 2])
})

describe('new databases', () => {
  test('new geo databases change only the client maps: table, epochs and zones stay', async () => {
    const { snapshot } = server.served.current
    expect(await server.geoUpdater.compileDatabases()).toBe(true)
    const after = server.served.current.snapshot
    expect(server.published).toEqual([after])
    expect(after).not.toBe(snapshot)
    expect([after.health, after.epochs, after.zones]).toEqual([snapshot.health, snapshot.epochs, snapshot.zones])
    expect(after.health).toBe(snapshot.health)
  })

  test('new databases that are unusable leave the client maps as they are, and the error is in the status', async () => {
    const before = server.served.current
    jest.spyOn(inlineCompiler, 'geography').mockResolvedValueOnce({ refusal: 'geo database x: damaged', problems: [] })
    expect(await server.geoUpdater.compileDatabases()).toBe(false)
    expect(server.served.current).toBe(before)
    expect(server.loadStatus.lastGeoFailure?.message).toBe('geo database x: damaged')
    expect(server.loadStatus.counts.geo).toEqual({ success: 0, failure: 1 })
    await server.geoUpdater.compileDatabases()
    expect(server.loadStatus.lastGeoFailure).toBeUndefined()
  })
})

describe('an alias of another zone', () => {
  const WITH_ALIAS = CONFIG.replace('fra: [192.0.2.3]', 'fra: [{ alias: cdn.example.net }]')
  const weights = (): readonly number[] =>
    server.served.current.snapshot.services[1]!.pools.map(({ endpoints }) => endpoints[0]!.weight)

  test('an alias of another zone that cannot be resolved does not stop the reload, and its clients go to the next site', async () => {
    server.writeConfig(WITH_ALIAS)
    expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
    expect(weights()).toEqual([0, 1])
  })

  test('an alias of another zone is served as soon as it has an address, and no longer when it has none', async () => {
    server.writeConfig(WITH_ALIAS)
    await server.reloader.reload('api')
    const key = nameKey(server.served.current.compiled.configuration.endpoints[3]!.endpoint.target)
    server.aliases.set(new Map([[key, { ipv4: [Uint8Array.of(192, 0, 2, 9)], ipv6: [], ttl: 60 }]]))
    expect(weights()).toEqual([1, 1])
    server.aliases.set(new Map([[key, { ipv4: [], ipv6: [], ttl: 60 }]]))
    expect(weights()).toEqual([0, 1])
  })

  test('an alias of another zone decides the answer itself when its service has no other endpoint', async () => {
    server.writeConfig(WITH_ALIAS.replace('sin: [192.0.2.4]', 'sin: [{ alias: cdn2.example.net }]'))
    await server.reloader.reload('api')
    expect(weights()).toEqual([1, 1])
  })
})

describe('a signed zone', () => {
  const apex = readName('gslb.example.com.') as Name
  const signing = () => server.served.current.snapshot.signing
  const signsNow = () => signing()?.signers[0]?.zoneKeys[0]?.tag

  function writeKey(key: ZoneKey): void {
    const { publicText, privateText } = toKeyFileTexts(key)
    writeFileSync(join(server.directory, `${key.name}.private`), privateText, { mode: 0o600 })
    writeFileSync(join(server.directory, `${key.name}.key`), publicText)
  }

  test('a signed zone changes its key on the dates in the files, keeps all signatures, and is still served when a key is lost', async () => {
    const clock = new TestClock()
    await server.close()
    const everything = (files) => compileRequest({ ...realMachine, clock }, { kind: 'everything', files })
    const zones = (files, geography) => compileRequest({ ...realMachine, clock }, { kind: 'zones', files, geography })
    server = await openFixture(CONFIG, { clock, host: { compiler: { ...inlineCompiler, everything, zones } } })
    const change = Math.ceil(clock.wallMs() / 1000) + 3
    const old = makeZoneKey(apex, 15, { Publish: 1, Activate: 1, Inactive: change })
    const next = makeZoneKey(apex, 15, { Publish: 1, Activate: change })
    writeKey(old)
    writeKey(next)
    server.writeConfig(CONFIG.replace('records: gslb.zone', 'records: gslb.zone\n    dnssec: { keys: . }'))
    expect(await server.reloader.reload('SIGHUP')).toMatchObject({ reloaded: true })
    const table = signing()!.table
    expect(signsNow()).toBe(old.tag)
    while (signsNow() !== next.tag) await clock.advance(50)
    expect(clock.wallMs()).toBeGreaterThanOrEqual(change * 1000)

    rmSync(join(server.directory, `${next.name}.private`))
    expect(await server.reloader.reload('SIGHUP')).toMatchObject({ reloaded: false })
    expect(signsNow()).toBe(next.tag)
    expect(signing()!.table).toBe(table)
  })
})
