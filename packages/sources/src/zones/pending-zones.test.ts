import fs, { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { FileContents } from '@windrose/config'
import { CONFIG, inlineCompiler, openFixture, type ServerFixture, ZONE } from '@windrose/server/testing/server'

let server: ServerFixture

beforeEach(async () => {
  server = await openFixture()
})
afterEach(() => server.close())

const zoneFile = (): string => join(server.directory, 'gslb.zone')
const draft = (records: string): FileContents => new Map([[zoneFile(), Buffer.from(`${ZONE}${records}\n`)]])
const records = (): number => server.served.current.compiled.configuration.zones[0]!.records

test('a new text for a zone file is served without a reload and saved in the file; the configuration stays as it was loaded', async () => {
  const { snapshot } = server.served.current
  server.writeConfig('half of what somebody is wri')
  server.pendingZones.set(draft('_acme-challenge IN TXT "token"'))
  await server.pendingZoneCompiler.compilePending()
  expect(records()).toBe(5)
  expect(server.published).toHaveLength(1)
  expect(server.published[0]!.services).toBe(snapshot.services)
  expect(server.published[0]!.epochs).toBe(snapshot.epochs)
  expect(readFileSync(zoneFile(), 'utf8')).toContain('_acme-challenge')
  // From now on it is an ordinary file.
  writeFileSync(zoneFile(), ZONE)
  server.writeConfig(CONFIG)
  await server.reloader.reload('api')
  expect(records()).toBe(4)
})

test('a new text for a zone file is refused where it has errors, until another configuration takes it', async () => {
  server.pendingZones.set(draft('www IN A 192.0.2.80'))
  await server.pendingZoneCompiler.compilePending()
  expect([server.published, readFileSync(zoneFile(), 'utf8')]).toEqual([[], ZONE])
  expect(server.lines).toContainEqual(expect.objectContaining({ event: 'drafts_refused', files: [zoneFile()] }))
  server.writeConfig(CONFIG.replace('www: web, ', ''))
  await server.reloader.reload('api')
  await server.pendingZoneCompiler.compilePending()
  expect(records()).toBe(5)
})

test('when the first text of a transferred zone is refused, the message says that there is no old one', async () => {
  server.writeConfig(`${CONFIG}  other.example: { records: { primaries: [192.0.2.10] } }\n`)
  await server.reloader.reload('api')
  const { file } = server.served.current.compiled.configuration.transfers[0]!
  server.pendingZones.set(new Map([[file, Buffer.from('@ 60 IN SOA ns h 1 2 3 4 5\nx\n')]]))
  await server.pendingZoneCompiler.compilePending()
  expect(server.loadStatus.lastFailure?.message).toContain(`${file} refused, and there is no old one to serve: `)
})

test.each([
  ['is empty', () => ''],
  ['has an error', (copy: string) => `${copy}x\n`],
])('a transferred zone whose copy on the disk %s stays served at a reload, and is saved again', async (_, damage) => {
  server.writeConfig(`${CONFIG}  other.example: { records: { primaries: [192.0.2.10] } }\n`)
  await server.reloader.reload('api')
  const { file } = server.served.current.compiled.configuration.transfers[0]!
  const copy = 'other.example. 60 IN SOA ns.example. h 1 2 3 4 5\nother.example. 60 IN NS ns.example.\n'
  server.pendingZones.set(new Map([[file, Buffer.from(copy)]]))
  await server.pendingZoneCompiler.compilePending()
  writeFileSync(file, damage(copy))
  await server.reloader.reload('api')
  expect(server.served.current.compiled.configuration.zones.map(({ apex }) => apex)).toContain('other.example.')
  await server.pendingZoneCompiler.compilePending()
  expect(readFileSync(file, 'utf8')).toBe(copy)
})

test.each([
  ['a minute after no compile thread could be started', 'not started', 60_000],
  ['an hour after it ended the compile thread', 'ended', 3_600_000],
] as const)('a new text for a zone file is compiled again %s', async (_when, thread, afterMs) => {
  jest.useFakeTimers({ doNotFake: ['performance', 'setImmediate', 'nextTick', 'queueMicrotask'] })
  const refusal = { refusal: 'out of memory', problems: [], thread }
  const zones = jest.spyOn(inlineCompiler, 'zones').mockResolvedValueOnce(refusal)
  server.pendingZones.set(draft('more IN TXT "x"'))
  await server.pendingZoneCompiler.compilePending()
  expect(server.loadStatus.lastFailure?.message).toContain('out of memory; trying again in')
  jest.advanceTimersByTime(afterMs - 1)
  await server.pendingZoneCompiler.compilePending()
  expect([records(), zones.mock.calls.length]).toEqual([4, 1])
  jest.advanceTimersByTime(1)
  jest.useRealTimers()
  await server.pendingZoneCompiler.compilePending()
  expect([records(), server.loadStatus.lastFailure]).toEqual([5, undefined])
  zones.mockRestore()
})

test('a new text that ends the compile thread is refused, and those for other files are served', async () => {
  const names = Array.from({ length: 9 }, (_, i) => `zone-${i}.example`)
  const path = (name: string): string => join(server.directory, name)
  for (const name of names) writeFileSync(path(name), ZONE)
  server.writeConfig(CONFIG + names.map((name) => `  ${name}: { records: ${name} }\n`).join(''))
  await server.reloader.reload('api')
  const { zones: compile } = inlineCompiler
  const zones = jest.spyOn(inlineCompiler, 'zones').mockImplementation(async (files, geography) => {
    const isFatal = [...files.contents!.values()].some((text) => Buffer.from(text).includes('fatal'))
    return isFatal ? { refusal: 'out of memory', problems: [], thread: 'ended' } : compile(files, geography)
  })
  const texts = names.map((_, i) => `${ZONE}more IN TXT "${i % 4 === 1 ? 'fatal' : 'new'}"\n`)
  server.pendingZones.set(new Map(names.map((name, i) => [path(name), Buffer.from(texts[i]!)])))
  await server.pendingZoneCompiler.compilePending()
  zones.mockRestore()
  expect(names.map((name) => readFileSync(path(name), 'utf8'))).toEqual(
    texts.map((t) => (t.includes('fatal') ? ZONE : t)),
  )
  expect(server.loadStatus.lastFailure?.message).toContain(`new text for ${path(names[1]!)} refused`)
})

test('a disk that hangs delays neither new texts for a zone file nor a reload', async () => {
  const writeFile = jest.spyOn(fs.promises, 'writeFile').mockReturnValueOnce(new Promise(() => undefined))
  server.pendingZones.set(draft('more IN TXT "x"'))
  while (records() === 4) await new Promise((resolve) => setImmediate(resolve))
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
  server.pendingZones.set(draft('more IN TXT "x"\nsecond IN TXT "x"'))
  while (records() === 5) await new Promise((resolve) => setImmediate(resolve))
  expect(readFileSync(zoneFile(), 'utf8')).toBe(ZONE)
  writeFile.mockRestore()
})

test('a new text for a zone file is not blocked by another one that has errors', async () => {
  const other = join(server.directory, 'other.zone')
  writeFileSync(other, ZONE)
  server.writeConfig(`${CONFIG}  other.example: { records: other.zone }\n`)
  await server.reloader.reload('api')
  server.pendingZones.set(new Map([...draft('more IN TXT "x"'), [other, Buffer.from('nonsense')]]))
  await server.pendingZoneCompiler.compilePending()
  expect([records(), readFileSync(other, 'utf8')]).toEqual([5, ZONE])
})
