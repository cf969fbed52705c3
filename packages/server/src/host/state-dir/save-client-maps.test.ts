import assert from 'node:assert'
import { existsSync, mkdirSync, readdirSync, statSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { compileEverything } from '@windrose/snapshot'
import { guardDisk, realMachine } from '@windrose/system'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { CONFIG, openFixture, type ServerFixture } from '../../testing/server.ts'
import { saveClientMaps } from './save-client-maps.ts'

const NEAREST = CONFIG.replace('[{ failover: [fra, iad] }]', 'nearest').replace(
  'geo: {',
  'geo: { networks: [{ prefix: 10.0.0.0/8, sites: [iad], until: "2099-01-01T00:00:00Z" }],',
)
const MOVED = NEAREST.replace('50.11', '10.11')

let server: ServerFixture
afterEach(() => server.close())

const folder = () => join(server.stateDir, 'client-maps')
const files = () => (existsSync(folder()) ? readdirSync(folder()).sort() : [])
const keys = () => [server.served.configured.geography.key]
const warnings = () => server.lines.filter(({ event }) => event === 'client_maps_not_saved')

/** Returns the hooks of the saver, so that a test can wait for its writes without stopping the server. */
async function open({ config = NEAREST, disk = realMachine.disk, octetsMax = undefined } = {}) {
  server = await openFixture(config)
  const hooks = {}
  const lifecycle = {
    stopping: server.lifecycle.stopping,
    onRunning: (run) => Object.assign(hooks, { run }),
    onStop: (written) => Object.assign(hooks, { written }),
  }
  saveClientMaps({ ...server, lifecycle, host: { disk } }, server.served.configured.geography, 'build', octetsMax)
  return hooks
}

async function openAndSave(options?) {
  const hooks = await open(options)
  hooks.run()
  await hooks.written()
  return hooks
}

async function reload(config, { written }) {
  server.writeConfig(config)
  await server.reloader.reload('SIGHUP')
  await written()
}

async function compileForStart({ mapBuild = 'build', now = Date.now() } = {}) {
  const machine = { ...realMachine, clock: new TestClock(now) }
  return (await compileEverything(machine, { file: server.configFile, mapBuild })).geography
}

test('the next start gets the same maps and databases from the state directory', async () => {
  await openAndSave()
  expect(files()).not.toEqual([])
  const { geography } = server.served.configured
  const again = await compileForStart({ now: geography.madeAt })
  expect({ ...again, maps: [] }).toEqual({ ...geography, maps: [], restored: keys() })
  assert.deepEqual(again.maps, geography.maps)
})

test.each([
  ['a site has moved', MOVED, {}],
  ['a network has changed', NEAREST.replace('10.0.0.0/8', '10.0.0.0/9'), {}],
  [
    'an area is added',
    NEAREST.replace('nearest', '[{ geo: { areas: { "country:DE": [fra], default: [[fra, iad]] } } }, nearest]'),
    {},
  ],
  ['a network has expired', NEAREST, { now: Date.UTC(2100) }],
  ['the build is another', NEAREST, { mapBuild: 'other' }],
])('a saved map is not used when %s', async (_, config, options) => {
  await openAndSave()
  server.writeConfig(config)
  const { key, restored } = await compileForStart(options)
  expect(key).toBeDefined()
  expect(restored).not.toContain(key)
})

test('a file above the limit is not read', async () => {
  await openAndSave()
  for (const name of files()) truncateSync(join(folder(), name), 2 ** 33)
  expect((await compileForStart()).restored).toEqual([])
})

test('damaged files are replaced, and the drafts of a crash are removed', async () => {
  const { run, written } = await open()
  mkdirSync(folder())
  for (const name of [keys()[0], `${keys()[0]}.new-1-0`]) writeFileSync(join(folder(), name), 'damaged')
  run()
  await written()
  expect(files()).toEqual(keys().toSorted())
  expect((await compileForStart()).restored).toEqual(keys())
})

test('files and folders that are not maps stay, and do not hinder the saving', async () => {
  const { run, written } = await open()
  mkdirSync(join(folder(), 'lost+found'), { recursive: true })
  writeFileSync(join(folder(), 'notes.txt'), 'mine')
  run()
  await written()
  expect(files()).toEqual([...keys(), 'lost+found', 'notes.txt'].sort())
})

test('a reload replaces the saved maps, and a refused one leaves them', async () => {
  const hooks = await openAndSave()
  const first = files()
  await reload(`${MOVED}guarantees: [{ clients: ["country:DE"], served_by: [sin] }]\n`, hooks)
  expect(files()).toEqual(first)
  await reload(MOVED, hooks)
  expect(files()).not.toEqual(first)
  expect(files()).toEqual(keys().toSorted())
})

test('a server with revisions keeps the maps of its start beside the served ones', async () => {
  const hooks = await openAndSave({ config: `${NEAREST}revisions: on\n` })
  const first = keys()
  await reload(`${MOVED}revisions: on\n`, hooks)
  expect(keys()).not.toEqual(first)
  expect(files()).toEqual([...new Set([...first, ...keys()])].sort())
})

test('a map is not saved if the folder would exceed its limit', async () => {
  await openAndSave()
  const size = () => files().reduce((sum, name) => sum + statSync(join(folder(), name)).size, 0)
  const octetsMax = size()
  await server.close()
  const hooks = await openAndSave({ config: `${NEAREST}revisions: on\n`, octetsMax })
  await reload(`${MOVED}revisions: on\n`, hooks)
  expect(size()).toBe(octetsMax)
  expect(files()).not.toContain(keys()[0])
})

test('a process writes nothing before it runs, or after another has taken over', async () => {
  const hooks = await open()
  await reload(MOVED, hooks)
  await server.lifecycle.leave()
  hooks.run()
  await hooks.written()
  expect(existsSync(folder())).toBe(false)
})

test.each(['list', 'replace'])('a takeover during the call "%s" of the disk ends the saving quietly', async (call) => {
  const leaving = (...args) => server.lifecycle.leave().then(() => realMachine.disk[call](...args))
  const { run, written } = await open({ disk: { ...realMachine.disk, [call]: leaving } })
  const others = call === 'list' ? ['of-the-successor'.padEnd(43, '0')] : []
  mkdirSync(folder())
  for (const name of others) writeFileSync(join(folder(), name), '')
  run()
  await written()
  expect([files(), warnings()]).toEqual([others, []])
})

test.each([
  ['ENOSPC', 'replace'],
  ['EROFS', 'makePrivateFolder'],
])('%s is logged, and the next reload saves the maps', async (code, call) => {
  const disk = { ...realMachine.disk, [call]: () => Promise.reject(new Error(code)) }
  const hooks = await openAndSave({ disk })
  expect(warnings()).toMatchObject([{ msg: expect.stringContaining(code) }])
  Object.assign(disk, realMachine.disk)
  await reload(NEAREST, hooks)
  expect(files()).toEqual(keys().toSorted())
})

test('a disk that hangs is logged, and does not hold up a reload', async () => {
  const clock = new TestClock()
  const disk = guardDisk({ ...realMachine.disk, makePrivateFolder: () => new Promise(() => undefined) }, clock)
  const { run, written } = await open({ disk })
  run()
  await server.reloader.reload('SIGHUP')
  await clock.advance(5000)
  await written()
  expect(warnings()[0].msg).toContain('has not responded')
})
