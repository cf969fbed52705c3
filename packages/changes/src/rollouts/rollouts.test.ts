import { generateKeyPairSync, randomBytes } from 'node:crypto'
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { FILES_FORMAT } from '@windrose/migrations'
import { realCompression } from '@windrose/server/host/real-host'
import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { PatientClock } from '@windrose/server/testing/patient-clock'
import { CONFIG, inlineCompiler, openFixture, withUnlistedCheck, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import fc from 'fast-check'
import { SharedParts } from '../../../fleet/src/replication/entries/part-sharing.ts'
import { compressRevision, unpackRevision } from './revision-cache.ts'
import { RolloutPeers } from './rollout-peers.ts'
import { readSavedRevision } from './saved-revision.ts'
import { nextRollout } from './step-rollouts.ts'

const FLEET = CONFIG.replace(/^(listen|state_dir|geo):.*\n/gm, '')
const filesOf = (ttl) => ({ 'windrose.yaml': FLEET.replace('ttl: 60s', `ttl: ${ttl}s`), 'gslb.zone': ZONE })
let server
let api
let clock

async function open(config = `${CONFIG}revisions: on\n`, isStarted = true) {
  clock = new PatientClock()
  server = await openFixture(config, { clock, host: { compression: clock.compression } })
  api = await openApi(server)
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  if (isStarted) server.lifecycle.run()
}

afterEach(async () => {
  jest.restoreAllMocks()
  await api?.close()
  await server?.close()
  ;[server, api] = []
})

async function ended(reply) {
  expect(reply.statusCode).toBe(201)
  await clock.until(() => server.rollouts.list().settled)
  return (await api.get('/api/v1/rollouts')).json().rollouts.find(({ id }) => id === reply.json().id)
}

const apply = (files, parent = null, more = {}) => api.post('/api/v1/rollouts', { files, parent, ...more })
const rollBack = (body = {}) => api.post('/api/v1/rollbacks', body)
const refusal = (reply) => `${reply.statusCode} ${reply.json().detail}`
const saved = () => readSavedRevision(server.host.disk, server.stateDir)
const servedHash = () => server.served.current.compiled.configuration.revision
/** Its new endpoint never gets a result, so its rollout goes on. */
const WAITING = { ...filesOf(61), 'windrose.yaml': FLEET.replace('192.0.2.2', '192.0.2.9') }

test('a server without stores applies, saves and rolls back, also to its own files', async () => {
  await open()
  const first = await ended(await apply(filesOf(61), null, { author: 'bob', plan: 'a\n  b\u001b[2J' }))
  expect(first).toMatchObject({ phase: 'done', author: 'bob', plan: 'a\n  b [2J', generation: 1 })
  await ended(await apply(filesOf(62), first.id))
  expect(saved().files['windrose.yaml']).toContain('62s')
  expect(await ended(await rollBack())).toMatchObject({ phase: 'done', kind: 'rollback', content: first.content })
  expect(server.reloader.applied).toEqual({ files: filesOf(61), filesFormat: FILES_FORMAT })
  await ended(await rollBack({ to: 'files' }))
  expect(server.reloader.applied).toBeUndefined()
  expect(saved()).toBeUndefined()
  expect(server.lines.filter(({ event }) => event === 'rollout_done')).toHaveLength(4)
})

test('the first server compiles an apply and a rollback once, and serves what a reload of the stored revision gives', async () => {
  await open()
  const { id } = await ended(await apply(filesOf(61)))
  const commented = { ...filesOf(62), 'gslb.zone': `${ZONE}; a comment\n` }
  for (const change of [() => apply(commented, id), () => rollBack()]) {
    const compile = jest.spyOn(inlineCompiler, 'everything')
    await ended(await change())
    expect(compile).toHaveBeenCalledTimes(1)
    compile.mockRestore()
    const { configuration, warnings } = server.served.configured
    await server.reloader.reload('api')
    expect(server.served.configured.configuration).not.toBe(configuration)
    expect(server.served.configured.configuration).toEqual(configuration)
    expect(server.served.configured.warnings).toEqual(warnings)
  }
})

test('no warning of the served revision quotes a comment that was sent', async () => {
  await open()
  await ended(await apply({ ...filesOf(61), 'gslb.zone': `${ZONE}mail.example.net. A 192.0.2.1 ; secret\n` }))
  const lines = server.served.configured.warnings.map(({ sourceLine }) => sourceLine)
  expect(lines).toContain('mail.example.net. A 192.0.2.1 ;')
})

const withCheck = (keys) => ({ ...filesOf(60), 'windrose.yaml': FLEET.replace('port: 80', keys) })

test.each([
  ['a rollback', () => rollBack()],
  ['a rollout of more patience', (head) => apply(withCheck('port: 81, fall: 9'), head)],
])('the checks of %s take endpoints down while it waits for another server', async (_, begin) => {
  await open()
  const { id } = await ended(await apply(withCheck('port: 81')))
  jest.spyOn(RolloutPeers.prototype, 'all', 'get').mockReturnValue([{ server: 'b/b', takesPart: true, isLost: false }])
  await begin(id)
  await clock.until(() => server.rollouts.list().rollouts[0].phase === 'rest')
  await clock.advance(500)
  await server.report('192.0.2.2', Verdict.down)
  await clock.advance(3000)
  const { endpoints } = (await api.get('/api/v1/status')).json()
  expect(endpoints.find(({ target }) => target === '192.0.2.2').verdict).toBe('down')
  expect(server.rollouts.list().rollouts[0].phase).toBe('rest')
})

test('the audit has the reason of each apply, and names the one that was undone', async () => {
  await open()
  const { id } = await ended(await apply(filesOf(61), null, { reason: 'longer TTL' }))
  const good = servedHash()
  await apply(WAITING, id, { reason: 'new rack' })
  await clock.until(() => servedHash() !== good)
  await rollBack()
  await clock.until(() => server.rollouts.list().settled)
  const { actions } = (await api.get('/api/v1/audit')).json()
  expect(actions.flatMap(({ reason }) => reason ?? [])).toEqual(['undo of new rack', 'new rack', 'longer TTL'])
})

test('calls are refused that are invalid, too large, stale, or come while a rollout runs', async () => {
  await open()
  expect(refusal(await apply({ '../x': '' }))).toMatch(/^400 invalid path/)
  expect(refusal(await apply({ 'windrose.yaml': 'nonsense: 1' }))).toMatch(/^422 .*nothing has changed/)
  expect(refusal(await apply({ 'windrose.yaml': randomBytes(5 << 20).toString('base64') }))).toMatch(/^413/)
  const tooLarge = { revision: { files: { 'windrose.yaml': randomBytes(5 << 20).toString('base64') } } }
  expect(refusal(await api.post('/api/v1/plan', tooLarge))).toMatch(/^413/)
  expect(refusal(await apply(filesOf(61), 'other'))).toMatch(/^409 the fleet has changed/)
  expect(refusal(await rollBack())).toMatch(/^409 nothing to roll back/)
  expect(refusal(await rollBack({ to: 'other' }))).toMatch(/^404 no rollout "other"/)
  const operator = { ...AUTHORIZED, authorization: 'Bearer token-of-an-operator' }
  for (const path of ['rollouts', 'rollbacks']) {
    expect((await api.call('POST', `/api/v1/${path}`, operator)).statusCode).toBe(403)
  }
  const replies = await Promise.all([apply(WAITING), apply(WAITING)])
  expect(replies.map(({ statusCode }) => statusCode).sort()).toEqual([201, 409])
  expect(saved()).toBeUndefined()
  const reply = await rollBack({ author: 'ann' })
  expect([reply.statusCode, reply.json().phase, reply.json().aborted.why]).toEqual([200, 'aborted', 'ann has ended it'])
  await clock.until(() => server.rollouts.list().settled)
})

test('the way back leads to the own files as they were served, and --to files to what they are now', async () => {
  await open()
  const before = servedHash()
  server.writeConfig(`${CONFIG.replace('ttl: 60s', 'ttl: 61s')}revisions: on\n`)
  await ended(await apply(filesOf(61)))
  server.writeConfig('revisions: [')
  expect(await ended(await rollBack())).toMatchObject({ phase: 'done', content: null })
  expect(servedHash()).toBe(before)
  server.writeConfig(`${CONFIG.replace('ttl: 60s', 'ttl: 62s')}revisions: on\n`)
  await ended(await rollBack())
  await ended(await rollBack({ to: 'files' }))
  expect([server.reloader.applied, servedHash() === before]).toEqual([undefined, false])
})

test('--to files reads the files once: an edit that is rolled back later does not stay', async () => {
  await open()
  await ended(await apply(filesOf(61)))
  const { id } = await ended(await rollBack({ to: 'files' }))
  const before = servedHash()
  server.writeConfig(`${CONFIG.replace('192.0.2.2', '192.0.2.9')}revisions: on\n`)
  await apply(WAITING, id)
  await clock.until(() => servedHash() !== before)
  await rollBack()
  await clock.until(() => server.rollouts.list().settled)
  expect(servedHash()).toBe(before)
  expect(refusal(await rollBack({ to: 'files' }))).toMatch(/^409 .*"windrose reload" reads it again/)
})

test('own files that were on trial and did not pass are not the way back', async () => {
  await open()
  const before = servedHash()
  await ended(await apply(filesOf(61)))
  server.writeConfig(`${CONFIG.replace('192.0.2.2', '192.0.2.9')}revisions: on\n`)
  const head = (await api.get('/api/v1/rollouts')).json().head
  await rollBack({ to: 'files' })
  await clock.until(() => server.reloader.applied === undefined)
  expect((await rollBack({ to: head })).json().phase).toBe('aborted')
  await clock.until(() => server.rollouts.list().settled)
  await ended(await rollBack())
  expect(servedHash()).toBe(before)
})

test('a rollback ends only the rollout that its caller has seen', async () => {
  await open()
  const head = await ended(await apply(filesOf(62)))
  const { id } = (await apply(WAITING, head.id)).json()
  expect(refusal(await rollBack({ running: null }))).toMatch(/^409 rollout \w+ of .* is running/)
  // The second caller comes when the rollout has ended.
  for (const author of ['ann', 'bob']) {
    const reply = await rollBack({ running: id, author })
    expect([reply.statusCode, reply.json().aborted.why]).toEqual([200, 'ann has ended it'])
  }
  expect(refusal(await rollBack({ running: 'other' }))).toMatch(/^404 no rollout "other"/)
  expect(server.rollouts.ledger).toHaveLength(2)
})

test('the fleet is not settled while a server compiles an aborted revision, or has not heard of the abort', async () => {
  await open()
  const realApply = server.reloader.apply.bind(server.reloader)
  let compile = () => undefined
  const spy = jest.spyOn(server.reloader, 'apply').mockImplementationOnce(async (...asked) => {
    await new Promise((resolve) => (compile = resolve))
    return realApply(...asked)
  })
  await apply(WAITING)
  await clock.until(() => spy.mock.calls.length > 0)
  const reported = { ledger: server.rollouts.ledger, serving: null }
  await rollBack()
  expect(server.rollouts.list().settled).toBe(false)
  compile()
  await clock.until(() => server.rollouts.list().settled)
  expect(server.reloader.applied.isOwn).toBe(true)
  jest.spyOn(RolloutPeers.prototype, 'all', 'get').mockReturnValue([{ server: 'a/b', takesPart: true, reported }])
  expect(server.rollouts.list().settled).toBe(false)
})

test('--to ends a running rollout, and begins the rollback', async () => {
  await open()
  const first = await ended(await apply(filesOf(61)))
  await apply(WAITING, (await ended(await apply(filesOf(62), first.id))).id)
  expect(await ended(await rollBack({ to: first.id }))).toMatchObject({ phase: 'done', content: first.content })
  expect(server.rollouts.list().rollouts.map(({ phase }) => phase)).toEqual(['done', 'aborted', 'done', 'done'])
})

test('a caller that leaves while its revision is compiled begins no rollout', async () => {
  await open()
  const leave = new AbortController()
  const tryRevision = server.reloader.tryRevision.bind(server.reloader)
  jest.spyOn(server.reloader, 'tryRevision').mockImplementation(async (...asked) => {
    leave.abort()
    await api.idle()
    return tryRevision(...asked)
  })
  const compile = jest.spyOn(server.host.compiler, 'everything')
  const begin = jest.spyOn(server.rollouts, 'begin')
  const throwIfAborted = jest.spyOn(AbortSignal.prototype, 'throwIfAborted')
  const body = JSON.stringify({ files: filesOf(61), parent: null })
  const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
  await expect(api.call('POST', '/api/v1/rollouts', headers, body, leave.signal)).rejects.toThrow('aborted')
  // The compiler of the fixture ignores the signal, so the request reaches its last check.
  await clock.until(
    () => begin.mock.calls.length > 0 || throwIfAborted.mock.results.some(({ type }) => type === 'throw'),
  )
  expect(compile.mock.calls.map(([, signal]) => signal.aborted)).toEqual([true])
  expect(server.rollouts.ledger).toEqual([])
})

test('a new server has heard its fleet when it has read the others, and serves and has saved their revision', async () => {
  await open(undefined, false)
  const { rollouts, fleet } = server
  const packed = await compressRevision(realCompression, { files: filesOf(61) })
  const asked = { id: 'x', kind: 'apply', content: packed.hash, author: '', reason: '', plan: '', first: 'a/b', at: 0 }
  const reported = { ledger: [{ ...nextRollout([], asked), doneAt: 1 }], serving: packed.hash }
  const peer = { server: 'a/b', takesPart: true, isLost: false }
  const peers = jest.spyOn(RolloutPeers.prototype, 'all', 'get').mockReturnValue([])
  jest.spyOn(fleet.replication.replicator, 'hasReadAllStores', 'get').mockReturnValue(false)
  expect(rollouts.lack).toMatch('has not read all stores')
  for (const variant of [peer, { ...peer, reported }]) {
    peers.mockReturnValue([variant])
    expect(rollouts.lack).toMatch('has not read the rollouts of a/b')
  }
  await rollouts.catchUp()
  expect([rollouts.lack, rollouts.isOutdated]).toEqual([expect.stringMatching('lacks the revision of rollout x'), true])
  peers.mockReturnValueOnce([{ ...peer, reported, isLost: true }])
  expect(rollouts.isOutdated).toBe(false)
  jest.spyOn(RolloutPeers.prototype, 'fetch').mockResolvedValue(packed)
  await rollouts.obtain(packed.hash)
  await server.reloader.apply(packed.revision, 'test')
  expect(rollouts.lack).toMatch('has not saved')
  await rollouts.catchUp()
  expect(rollouts.lack).toBeUndefined()
})

test('a server that another process replaces takes no revision', async () => {
  await open()
  server.lifecycle.leave()
  expect(refusal(await apply(filesOf(61)))).toMatch(/^503/)
})

const withPath = (path) => ({
  'windrose.yaml': `${withUnlistedCheck(FLEET, `unused: { type: http, path: "${path}" }`)}# COMMENT\n`,
  'gslb.zone': `${ZONE}; COMMENT\n`,
})

test('the server refuses a secret, warns of a possible one, and stores the revision that the plan names', async () => {
  await open()
  const plan = (files) => api.post('/api/v1/plan', { revision: { files } })
  for (const send of [apply, plan]) {
    const refused = await send(withPath('/?token=SECRET'))
    expect([refused.statusCode, refused.body]).toEqual([422, expect.stringContaining('cannot hold a secret')])
    expect(refused.body).not.toContain('SECRET')
  }
  const files = { ...withPath('/?code=1'), unused: 'COMMENT' }
  const planned = await plan(files)
  const reply = await apply(files)
  for (const response of [planned, reply]) expect(response.json().warnings[0].message).toContain('may hold a secret')
  await ended(reply)
  await clock.until(() => saved() !== undefined)
  expect(JSON.stringify(saved())).not.toContain('COMMENT')
  expect(server.served.current.compiled.configuration.revision).toBe(planned.json().after.revision)
})

test('a stored revision with a secret is served, and can be rolled back to', async () => {
  await open()
  const old = await compressRevision(realCompression, { files: withPath('/?token=SECRET') })
  const asked = { kind: 'apply', content: old.hash, author: '', reason: '', plan: '' } as const
  const id = await server.rollouts.begin(asked, old)
  await clock.until(() => saved()?.files['windrose.yaml'].includes('SECRET'))
  await ended(await apply(filesOf(61), id))
  expect(await ended(await rollBack())).toMatchObject({ phase: 'done', content: old.hash })
  expect(server.reloader.applied).toEqual(old.revision)
})

test("comments that a revision lacks are no change against the server's own files, in a plan or a reload", async () => {
  await open()
  const files = { ...filesOf(60), 'gslb.zone': `${ZONE}; a comment\n` }
  files['windrose.yaml'] += /^geo:.*\n/m.exec(CONFIG)[0]
  const writeZone = (text) => writeFileSync(join(server.directory, 'gslb.zone'), text)
  writeZone(files['gslb.zone'])
  await server.reloader.reload('api')
  expect((await api.post('/api/v1/plan', { revision: { files } })).json()).toMatchObject({
    settings: [],
    changed: false,
  })
  await ended(await apply(files))
  writeZone(`; a new line\n${ZONE}; another comment\n`)
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
})

test('a plan and an apply may use a command that the own file names since its last reload', async () => {
  await open()
  const { id } = await ended(await apply(filesOf(61)))
  const withCommand = (text) => withUnlistedCheck(text, 'run: { type: command, command: [/bin/true] }')
  const files = { ...filesOf(61), 'windrose.yaml': withCommand(FLEET) }
  const plan = () => api.post('/api/v1/plan', { revision: { files } })
  expect((await plan()).statusCode).toBe(422)
  server.writeConfig(`${withCommand(CONFIG)}revisions: on\n`)
  expect((await plan()).statusCode).toBe(200)
  expect((await ended(await apply(files, id))).phase).toBe('done')
})

test('a rollback is refused if the kept revision is damaged', async () => {
  await open()
  const first = await ended(await apply(filesOf(61)))
  const second = await ended(await apply(filesOf(62), first.id))
  await ended(await apply(filesOf(63), second.id))
  const file = join(server.directory, 'state/rollouts', `${first.content}.json.gz`)
  writeFileSync(file, 'damaged')
  expect(refusal(await rollBack({ to: first.id }))).toMatch(/^404 this server does not have .*, such as \w+\/\w+/)
  expect(existsSync(file)).toBe(false)
})

test.each([
  ['its file does not allow them', CONFIG, true, /^409 .*revisions: on/],
  ['it is starting', undefined, false, /^503/],
])('a server takes no revision if %s', async (_, config, isStarted, expected) => {
  await open(config, isStarted)
  expect(refusal(await apply(filesOf(61)))).toMatch(expected)
})

test('keys that a reload has added do not count before the restart that puts them to use', async () => {
  const stores = 'stores: ["redis://127.0.0.1:1"]'
  await open(`${CONFIG}health: { ${stores} }`)
  const pem = generateKeyPairSync('ed25519').privateKey.export({ format: 'pem', type: 'pkcs8' })
  writeFileSync(join(server.directory, 'k.pem'), pem, { mode: 0o600 })
  writeFileSync(join(server.directory, 'k.yaml'), `servers: { a/b: ["${randomBytes(32).toString('base64')}"] }`)
  server.writeConfig(
    `${CONFIG}revisions: on\nhealth: { ${stores}, vantage: a, name: b, keys: k.yaml, signing_key: k.pem }`,
  )
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
  expect(refusal(await apply(filesOf(61)))).toMatch(/^409 revisions travel only signed/)
})

test('only servers count, and only content with the right hash', async () => {
  const [good, other] = await Promise.all(
    [61, 62].map((ttl) => compressRevision(realCompression, { files: filesOf(ttl) })),
  )
  const peersOf = (kind, { gzipped }) => {
    const parts = new Map([
      ['revisions', { body: { [good.hash]: gzipped.toString('base64') } }],
      ['rollouts', { body: {} }],
    ])
    const peer = { key: 'key', kind, vantage: 'fra', name: 'ns2', isAlive: true, parts, versions: parts }
    const replicator = { received: new Map([['key', peer]]) }
    const fleet = { peers: [peer], replication: { replicator }, parts: new SharedParts(replicator) }
    return new RolloutPeers({ fleet, host: { compression: realCompression } })
  }
  expect((await peersOf('server', good).fetch(good.hash)).revision).toEqual(good.revision)
  expect(await peersOf('server', other).fetch(good.hash)).toBeUndefined()
  expect(await peersOf('agent', good).fetch(good.hash)).toBeUndefined()
  expect([peersOf('server', good).all.length, peersOf('agent', good).all.length]).toEqual([1, 0])
  await fc.assert(
    fc.property(fc.json(), fc.uint8Array(), async (json, octets) => {
      expect(await unpackRevision(realCompression, good.hash, gzipSync(json))).toBeUndefined()
      expect(await unpackRevision(realCompression, good.hash, Buffer.from(octets))).toBeUndefined()
    }),
  )
})
