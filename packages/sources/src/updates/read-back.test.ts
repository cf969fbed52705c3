import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Rcode, Rtype } from '@windrose/dns'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { updateClient } from '../testing/update-client.ts'
import { keyFile } from '../testing/update-messages.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
const KEYS = {
  ...Object.fromEntries(['fra', 'second', 'acme', 'transfer'].map((name) => [name, keyFile(name)])),
  twin: keyFile('fra', 'another'),
}
for (const [name, text] of Object.entries(KEYS)) writeFileSync(join(folder, name), text, { mode: 0o600 })
afterAll(() => rmSync(folder, { recursive: true }))

const UPDATED = `${CONFIG.replace('plain: plain }', 'plain: plain, "*.app": web, fra: web/fra, iad: web/iad }')}
    acme: [www]
    updates:
      - { tsig: ${folder}/fra, site: fra }
      - { tsig: ${folder}/second, site: fra, names: [www] }
      - { tsig: ${folder}/acme, acme: on }
  child.gslb.example.com:
    records: gslb.zone
    steer: { www: web }
    secondaries: { tsig: ${folder}/transfer }
    updates: [{ tsig: ${folder}/twin, site: iad }]
`

let server: Awaited<ReturnType<typeof openFixture>>
beforeEach(async () => {
  server = await openFixture(UPDATED)
})
afterEach(() => server.close())

async function send(key, lines, ttl = 60) {
  expect(await updateClient(server, KEYS[key]).send(lines, { ttl })).toBe('NOERROR')
}
const ask = (key, question, options = {}) => updateClient(server, KEYS[key]).ask(question, options)
const read = (key, question) => updateClient(server, KEYS[key]).read(question)

test('a key reads all its addresses and no others, also those that are down or that the configuration has', async () => {
  await send('fra', ['add www A 192.0.2.10', 'add www A 192.0.2.2'])
  await send('second', ['add www A 192.0.2.20'])
  await server.report('192.0.2.10', Verdict.down)
  for (const name of ['WWW', '@', 'fra', '*.app'])
    expect(read('fra', `${name} A`)).toEqual(['60 192.0.2.10', '60 192.0.2.2'])
  expect(read('second', 'www A')).toEqual(['60 192.0.2.20'])
  expect(ask('fra', 'www AAAA')).toMatchObject({
    rcode: 0,
    aa: true,
    answers: [],
    authorities: [{ rtype: Rtype.SOA, ttl: 0 }],
  })
})

test('an RRset has the TTL of its last added record, and other clients never see it', async () => {
  await send('fra', ['add plain A 192.0.2.10', 'add plain A 192.0.2.11', 'add plain AAAA 2001:db8::10'], 5)
  await send('fra', ['add plain A 192.0.2.11'], 900)
  await send('fra', ['delete plain A 192.0.2.11'])
  expect([read('fra', 'plain A'), read('fra', 'plain AAAA')]).toEqual([['900 192.0.2.10'], ['5 2001:db8::10']])
  expect(read(undefined, 'plain AAAA')).toEqual(['60 2001:db8::10'])
  await send('fra', ['add plain A 192.0.2.10'], 2 ** 31)
  expect(read('fra', 'plain A')).toEqual(['0 192.0.2.10'])
})

test('an address in its grace period is answered, but not read back', async () => {
  await send('fra', ['add www A 192.0.2.10'])
  await server.report('192.0.2.10', Verdict.up)
  await server.report('192.0.2.1', Verdict.down)
  await send('fra', ['delete www A'])
  expect([read('fra', 'www A'), read(undefined, 'www A')]).toEqual([[], [expect.stringContaining('192.0.2.10')]])
})

test('of different TTLs the lowest counts', async () => {
  const lists = new Map([
    [
      'web',
      [
        { address: '192.0.2.10', ttl: 3600 },
        { address: '192.0.2.11', ttl: 7200 },
      ],
    ],
  ])
  await server.sources.replace({ source: 'update:fra', site: 'fra', lists, author: 'test' })
  expect(read('fra', 'www A')).toEqual(['3600 192.0.2.10', '3600 192.0.2.11'])
})

test('other keys, names and types get the same answer as without a signature', () => {
  const asked = {
    acme: ['www A'],
    transfer: ['www.child A'],
    twin: ['www A'],
    second: ['plain A'],
    fra: ['@ SOA', 'ns1 A', 'iad A', 'x.app A', 'www.child A'],
  }
  for (const [key, questions] of Object.entries(asked))
    for (const question of questions) {
      const { answers } = ask(undefined, question)
      expect(answers).not.toEqual([])
      expect([key, question, ask(key, question).answers]).toEqual([key, question, answers])
    }
})

test('a key gets its whole list or none of it', async () => {
  await send(
    'fra',
    Array.from({ length: 1000 }, (_, i) => `add plain AAAA 2001:db8::1:${i}`),
  )
  expect(ask('fra', 'plain AAAA', { tcp: true }).answers).toHaveLength(1000)
  expect(ask('fra', 'plain AAAA')).toMatchObject({ tc: true, answers: [] })
  expect(ask('fra', 'plain AAAA', { tcp: true, timeMs: 0 })).toMatchObject({ rcode: Rcode.NOTAUTH, answers: [] })
  expect(ask('fra', 'plain AAAA', { unheard: { services: [], templates: [] } }).rcode).toBe(Rcode.SERVFAIL)
})
