import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CONFIG, openFixture, type ServerFixture, startAgain } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { SOURCE_LIMITS } from '../endpoints/lists/source-list.ts'
import { updateClient } from '../testing/update-client.ts'
import { keyFile } from '../testing/update-messages.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
for (const name of ['fra', 'second', 'acme', 'copy']) writeFileSync(join(folder, name), keyFile(name), { mode: 0o600 })
afterAll(() => rmSync(folder, { recursive: true }))

const MANY = Array.from({ length: SOURCE_LIMITS.addressNames + 1 }, (_, i) => `n${i}`)
const configuration = (secondaries = '') => `${CONFIG.replace(
  'plain: plain }',
  `plain: plain, "*.app": web, ${MANY.map((name) => `${name}: web`).join(', ')} }`,
)}
    acme: [www]
    templates: { "*.apps": plain }
    ${secondaries && `secondaries: ${secondaries}`}
    updates:
      - { tsig: ${folder}/fra, site: fra }
      - { tsig: ${folder}/second, site: fra, names: [www], templates: ["*.apps"] }
      - { tsig: ${folder}/acme, acme: on }
  child.gslb.example.com:
    records: gslb.zone
    steer: { www: web }
    updates: [{ tsig: ${folder}/fra, site: fra }]
  awaited.gslb.example.com:
    records: { primaries: ["127.0.0.1:1"] }
    updates: [{ tsig: ${folder}/fra, site: fra }]
`

let server: ServerFixture
beforeEach(async () => {
  server = await openFixture(configuration())
})
afterEach(() => server.close())

const as = (name?: string, secret?: string) => updateClient(server, name && keyFile(name, secret))
/** Without the SOA and NS records. */
const own = (name: string, options = {}) => as(name).transfer(options).flat().slice(2, -1).sort()
async function reload(text: string) {
  server.writeConfig(text)
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
}

test('the transfer of a key has the SOA, the apex NS and its own records, under the names that it wrote', async () => {
  expect(as('fra').transfer()).toEqual([['@ SOA', '@ NS', '@ SOA']])
  await as('fra').send(['add WWW A 192.0.2.10', 'add *.app AAAA 2001:db8::10'])
  await as('fra').send(['add www A 192.0.2.11'], { zone: 'child.gslb.example.com.' })
  await as('second').send(['add www A 192.0.2.20', 'add shop.apps A 192.0.2.21'], { ttl: 5 })
  await server.report('192.0.2.10', Verdict.down)
  expect(own('fra')).toEqual(['*.app AAAA 60 2001:db8::10', 'www A 60 192.0.2.10'])
  expect(own('fra', { zone: 'child' })).toEqual(['www.child A 60 192.0.2.11'])
  expect(own('second')).toEqual(['shop.apps A 5 192.0.2.21', 'www A 5 192.0.2.20'])
})

test('an address has all names that it was added under, until a message deletes it and adds it under others', async () => {
  await as('fra').send(['add www A 192.0.2.10'])
  await as('fra').send(['add @ A 192.0.2.10'])
  expect(own('fra')).toEqual(['@ A 60 192.0.2.10', 'www A 60 192.0.2.10'])
  await as('fra').send(['delete www A 192.0.2.10', 'add n0 A 192.0.2.10'])
  await as('fra').send(['delete @ A', 'add n1 A 192.0.2.10'])
  expect(own('fra')).toEqual(['n0 A 60 192.0.2.10', 'n1 A 60 192.0.2.10'])
})

test('an address remembers only its latest names', async () => {
  expect(await as('fra').send(MANY.map((name) => `add ${name} A 192.0.2.10`))).toBe('NOERROR')
  expect(own('fra').map((record) => record.split(' ')[0])).toEqual(MANY.slice(1).sort())
})

test('further names of an address count against the size of all lists', async () => {
  await as('fra').send(['add www A 192.0.2.10'])
  jest.spyOn(server.sources.registry.usage, 'findOveruse').mockReturnValue('too many octets')
  expect(await as('fra').send(['add www A 192.0.2.10'])).toBe('NOERROR')
  expect(await as('fra').send(['add @ A 192.0.2.10'])).toBe('REFUSED too many octets')
})

test('the names of addresses outlive a restart', async () => {
  await as('fra').send(['add www A 192.0.2.10'])
  const again = updateClient({ ...server, served: startAgain(server).served }, keyFile('fra'))
  expect(again.transfer().flat()).toContain('www A 60 192.0.2.10')
})

test('an address whose names are unknown is listed once it is added again', async () => {
  const lists = new Map([['web', ['192.0.2.10', '192.0.2.11'].map((address) => ({ address, ttl: 60 }))]])
  await server.sources.replace({ source: 'update:fra', site: 'fra', lists, author: 'test' })
  expect(own('fra')).toEqual([])
  await as('fra').send(['add www A 192.0.2.10'])
  expect(own('fra')).toEqual(['www A 60 192.0.2.10'])
})

test('a transfer leaves out what the key could not delete: held addresses, and names that lead elsewhere now', async () => {
  await as('fra').send(['add www A 192.0.2.10', 'add plain A 192.0.2.11'])
  await as('fra').send(['delete plain A'])
  expect(own('fra')).toEqual(['www A 60 192.0.2.10'])
  await reload(configuration().replace('www: web, plain', 'www: plain, plain'))
  expect(own('fra')).toEqual([])
})

test('a large list comes in several messages, each with a signature that covers the one before', async () => {
  const added = ['www', 'plain'].flatMap((name) =>
    Array.from({ length: 1000 }, (_, i) => `${name} AAAA 60 2001:db8::1:${i}`),
  )
  for (const half of [added.slice(0, 1000), added.slice(1000)])
    expect(await as('fra').send(half.map((record) => `add ${record.replace(' 60', '')}`))).toBe('NOERROR')
  expect(as('fra').transfer().length).toBeGreaterThan(3)
  expect(own('fra')).toEqual(added.sort())
})

test.each([
  ['without a key', [], {}],
  ['with a wrong secret', ['fra', 'wrong'], {}],
  ['with an old signature', ['fra'], { timeMs: 0 }],
  ['with a key for challenges', ['acme'], {}],
  ['with the key of another zone', ['second'], { zone: 'child' }],
  ['of a name that is not a zone', ['fra'], { zone: 'www' }],
  ['of a zone that has not come from its primary', ['fra'], { zone: 'awaited' }],
  ['by IXFR', ['fra'], { type: 'IXFR' }],
  ['from a server that has not heard its fleet', ['fra'], { unheard: { services: [], templates: [] } }],
])('a transfer %s is refused', (_, key, options) => {
  expect(as(...key).transfer(options)).toBeUndefined()
})

test.each([`{ tsig: ${folder}/fra }`, '{ allow: [127.0.0.0/8] }'])(
  'an UPDATE key that may transfer the whole zone by "secondaries: %s" gets the whole zone',
  async (secondaries) => {
    await reload(configuration(secondaries))
    expect(as('fra').transfer().flat()).toContain('static TXT')
  },
)

test('beside secondaries, a key gets its own records, and that is neither a sent nor a refused zone', async () => {
  await reload(configuration(`{ tsig: ${folder}/copy }`))
  const onTransfer = jest.fn()
  expect(as('fra').transfer({ onTransfer })).toEqual([['@ SOA', '@ NS', '@ SOA']])
  expect(onTransfer).not.toHaveBeenCalled()
})

test('a secondary at a wrong address is refused, and never takes the records of its key for the zone', async () => {
  await reload(configuration(`{ tsig: ${folder}/fra, allow: [192.0.2.0/24] }`))
  const onTransfer = jest.fn()
  expect(as('fra').transfer({ onTransfer })).toBeUndefined()
  expect(onTransfer).toHaveBeenCalledWith(expect.objectContaining({ kind: 'zone_refused' }))
})
