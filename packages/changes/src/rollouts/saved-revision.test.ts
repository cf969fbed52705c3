import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { packRevision, type RevisionFiles, revisionIn } from '@windrose/config'
import { Lifecycle } from '@windrose/core'
import { compileFirst, startFeatures, withSavedState } from '@windrose/server'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture, ZONE } from '@windrose/server/testing/server'
import { exportZone } from '@windrose/snapshot'
import { compileEverything } from '@windrose/snapshot/compile/compile-everything'
import { realDisk, realMachine } from '@windrose/system'
import { OwnSettings } from './own-settings.ts'
import { REVISION_FILE, readSavedRevision } from './saved-revision.ts'

const OWN = `${CONFIG}revisions: on\n`
let server: ServerFixture
let revision: RevisionFiles
let stateDir: string

beforeEach(async () => {
  server = await openFixture(OWN)
  const file = join(server.directory, 'new.yaml')
  writeFileSync(file, OWN.replace('192.0.2.3', '192.0.2.33').replace('gslb.zone', 'new.zone'))
  writeFileSync(join(server.directory, 'new.zone'), `${ZONE}applied TXT yes\n`)
  revision = await packRevision(file)
  rmSync(join(server.directory, 'new.zone'))
  stateDir = join(server.directory, 'state')
  mkdirSync(stateDir, { recursive: true })
})
afterEach(() => server.close())

const isApplied = ({ configuration }) => configuration.endpoints.some(({ endpoint }) => endpoint.id.includes('2.33'))
const saveRevision = (content) =>
  server.stateFile(REVISION_FILE).save(() => content && { files: content.files, filesFormat: content.filesFormat })
const served = () => server.served.current.compiled
async function start() {
  const options = { host: server.host, configFile: server.configFile, log: server.log }
  return withSavedState(await compileFirst(options), options)
}

test('an applied revision outlasts reloads and renewals, and ends with revisions: off', async () => {
  const { reloader } = server
  expect(isApplied(await reloader.tryRevision(revision))).toBe(true)
  expect(reloader.applied).toBeUndefined()
  expect(await reloader.apply(revision, 'ann')).toMatchObject({ reloaded: true, changed: true })
  server.writeConfig(`${OWN}log: { level: warn }`)
  expect(await reloader.reload('SIGHUP')).toMatchObject({ reloaded: true })
  await reloader.reload('learnt')
  await server.zoneRenewer.renewZones()
  expect([isApplied(served()), served().configuration.log.level]).toEqual([true, 'warn'])
  expect(reloader.applied).toEqual(revision)
  // This is how `explain --at` compiles a kept configuration.
  const { contents } = served()
  expect(isApplied(await compileEverything(realMachine, { file: [...contents.keys()][0], contents }))).toBe(true)

  server.writeConfig(CONFIG)
  await reloader.reload('api')
  expect([isApplied(served()), reloader.applied]).toEqual([false, undefined])
})

test('a reload fails if a revision hides an edit of the own zone file, or if a broken one would stop the next start', async () => {
  await server.reloader.apply(revision, 'ann')
  const failureAfter = async (text) => {
    writeFileSync(join(server.directory, 'gslb.zone'), text)
    return (await server.reloader.reload('api')).failure.message
  }
  expect(await failureAfter(`${ZONE}edited TXT yes\n`)).toContain('the applied revision hides them')
  expect(await failureAfter('broken')).toContain('cannot start again')
})

test('a steer_file that has become empty refuses a reload and a new revision, but no stored revision and no start', async () => {
  const { reloader } = server
  server.writeConfig(OWN.replace(/^( *)records: gslb\.zone$/m, '$&\n$1steer_file: names.txt'))
  const reloadWith = (names) => {
    writeFileSync(join(server.directory, 'names.txt'), names)
    return reloader.reload('api')
  }
  expect(await reloadWith('')).toMatchObject({ reloaded: true })
  expect(await reloadWith('shop web\n')).toMatchObject({ reloaded: true, changed: true })
  const before = served()
  expect((await reloadWith('')).failure.message).toContain('names.txt is empty')
  expect(served()).toBe(before)
  const empty = await packRevision(server.configFile)
  expect((await reloader.tryRevision(empty, { isSent: true })).refusal).toContain('names.txt is empty')
  expect(await reloader.apply(empty, 'ann')).toMatchObject({ reloaded: true, changed: true })
  await saveRevision(empty)
  expect(revisionIn((await start()).contents, server.configFile)).toEqual(empty)
})

test('applies are never merged, and a refused one changes nothing', async () => {
  const broken = { files: { 'windrose.yaml': 'listen: 127.0.0.1:1' } }
  const outcomes = await Promise.all(
    [revision, undefined, broken].map((candidate) => server.reloader.apply(candidate, 'ann')),
  )
  expect(outcomes.map(({ changed }) => changed)).toEqual([true, true, undefined])
  expect([isApplied(served()), server.loadStatus.lastFailure]).toEqual([false, undefined])
})

test('a server starts with its saved revision, and zone export prints it', async () => {
  await saveRevision(revision)
  expect(isApplied(await start())).toBe(true)
  let text = ''
  const none = () => []
  for await (const lines of exportZone(realMachine, server.configFile, 'gslb.example.com', none, none, none, (dir) =>
    readSavedRevision(realDisk, dir),
  ))
    text += lines
  expect(text).toContain('applied.gslb.example.com')
  await saveRevision(undefined)
  expect(isApplied(await start())).toBe(false)
})

test('a start serves the kept own files in place of an edit that was rolled back, but not of a later one', async () => {
  const edit = (host) => server.writeConfig(OWN.replace('192.0.2.3', `192.0.2.${host}`))
  edit(33)
  await new OwnSettings(server).keep(0)
  expect(isApplied(await start())).toBe(false)
  edit('33, 192.0.2.34')
  expect(isApplied(await start())).toBe(true)
})

test.each([
  ['is damaged', () => writeFileSync(join(stateDir, 'revision.json'), 'x')],
  ['does not compile', () => saveRevision({ files: { 'windrose.yaml': 'sites: 1' } })],
])('a server starts with its own file if the saved revision %s', async (_, save) => {
  await save()
  const compiled = await start()
  expect(isApplied(compiled)).toBe(false)
  expect(compiled.start.refused.refusal).toContain('the saved revision is not usable')
})

test('a mistake in the own file refuses a start, unless a saved revision is served in its place', async () => {
  const mistaken = (text) => text.replace('192.0.2.3', '{ cname: "cdn.example.net:443" }')
  server.writeConfig(mistaken(OWN))
  const found = (severity) => expect.objectContaining({ severity, message: expect.stringContaining('host name') })
  await expect(start()).rejects.toMatchObject({ problems: expect.arrayContaining([found('error')]) })
  const fleetFile = revision.files['windrose.yaml'].replace('192.0.2.33', '192.0.2.3')
  await saveRevision({ ...revision, files: { ...revision.files, 'windrose.yaml': mistaken(fleetFile) } })
  const { compiled, reloaded } = await restart()
  expect(compiled.start.refused).toBeUndefined()
  expect(compiled.warnings).toContainEqual(found('warning'))
  expect(reloaded).toBe(true)
})

/** Starts the features as a new process would, and returns what its API and its history have of that start. */
async function restart() {
  await server.history.flush()
  const compiled = await start()
  const lifecycle = new Lifecycle(server.host.clock, true)
  const { run, features } = startFeatures({ ...server, lifecycle, compiled })
  const api = await openApi(run.server)
  try {
    const [action] = (await api.get('/api/v1/audit')).json().actions
    const { config } = (await api.get('/api/v1/status')).json()
    const files = await features.history.configurationFiles((await features.history.servedAt(Date.now())).revision)
    const { reloaded } = await run.server.loader.reloader.reload('api')
    return { compiled, action, config, files, reloaded }
  } finally {
    await api.close()
    await lifecycle.stop()
  }
}

test('the history of a start has the saved revision with its files, and the own files count as unchanged', async () => {
  await saveRevision(revision)
  const { compiled, action, files, reloaded } = await restart()
  expect(compiled.configuration.revision).not.toBe(served().configuration.revision)
  expect(action).toMatchObject({ by: 'start', revision: compiled.configuration.revision, error: null })
  expect([...files.keys()]).toEqual([...compiled.contents.keys()])
  expect(isApplied(await compileEverything(realMachine, { file: server.configFile, contents: files }))).toBe(true)
  expect(reloaded).toBe(true)
})

test('a start that refuses the saved revision has the own revision in the history, and the refusal in the status', async () => {
  await saveRevision({ files: { 'windrose.yaml': 'sites: 1' } })
  const { action, config } = await restart()
  expect(action).toMatchObject({ by: 'start', revision: served().configuration.revision })
  expect(config.lastError.message).toContain('the saved revision is not usable')
})
