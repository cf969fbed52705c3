import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatRcode, parseMessage, Rclass, Rtype, readName } from '@windrose/dns'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { composeUpdate, keyFile } from '../testing/update-messages.ts'
import { ReplayGuard } from './replay-guard.ts'
import { UpdateHandler } from './update-handler.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
const KEYS = {
  ...Object.fromEntries(['fra', 'iad', 'acme', 'shop'].map((name) => [name, keyFile(name)])),
  twin: keyFile('fra', 'another'),
}
for (const [name, text] of Object.entries(KEYS)) writeFileSync(join(folder, name), text, { mode: 0o600 })
afterAll(() => rmSync(folder, { recursive: true }))

const UPDATED = `${CONFIG.replace('plain: plain }', 'plain: plain, "*.app": web, iad: web/iad, who: whoami }')}
    acme: ["@", www]
    updates:
      - { tsig: ${folder}/fra, site: fra, networks: [192.0.2.0/24, "2001:db8::/32"] }
      - { tsig: ${folder}/iad, site: iad, names: [www] }
      - { tsig: ${folder}/acme, acme: on }
      - { tsig: ${folder}/shop, acme: on, names: [www] }
  child.gslb.example.com:
    records: gslb.zone
    steer: { www: web }
    updates: [{ tsig: ${folder}/twin, site: iad }]
  awaited.example:
    records: { primaries: ["127.0.0.1:1"] }
    updates: [{ tsig: ${folder}/fra, site: fra }]
`

let server: Awaited<ReturnType<typeof openFixture>>
beforeAll(async () => {
  server = await openFixture(UPDATED)
})
afterAll(() => server.close())
afterEach(async () => {
  for (const { source, site, service } of server.sources.registry.lists) {
    if (listed(service, site, source).length === 0) continue
    const effect = { source, site, lists: new Map([[service, []]]), author: 'test', isForced: true }
    await server.sources.replace(effect)
  }
  await send('acme', ['delete _acme-challenge', 'delete _acme-challenge.www'])
})

/** Ahead of the server's, so that cleaning up after a test does not count as a later change. */
const AHEAD_MS = 100_000

async function deliver(packet, writer = server.updates) {
  const octets = await writer.answer({ packet, source: Uint8Array.of(127, 0, 0, 1), isTcp: false })
  const response = parseMessage(octets)
  const data = response.edns?.options[0]?.data
  const error = data === undefined ? '' : ` ${data[1]} ${Buffer.from(data.subarray(2))}`
  return { octets, response, published: formatRcode(response.rcode) + error }
}

const compose = (key, lines, options = {}) =>
  composeUpdate(lines, { key: KEYS[key], timeMs: Date.now() + AHEAD_MS, ...options })

/** The rcode, and the code and text of the extended error. */
async function send(key, lines, options = {}) {
  const { packet, session } = compose(key, lines, options)
  const { octets, published } = await deliver(packet)
  expect(session.check(octets)).toBeUndefined()
  return published
}

function listed(service = 'web', site = 'fra', source = `update:${site}`) {
  const endpoints = server.sources.registry.get(`${service}/${site}/${source}`)?.endpoints ?? []
  return endpoints.map(({ address, heldUntil }) => (heldUntil === undefined ? address : `${address} held`))
}
const challenges = () => server.fleet.challenges.inForce.map(({ value }) => value).sort()

test('added addresses are endpoints of the snapshot when the response is sent', async () => {
  expect(await send('fra', ['add WWW A 192.0.2.10', 'add www AAAA 2001:db8::10', 'add plain A 192.0.2.11'])).toBe(
    'NOERROR',
  )
  const { endpoints } = server.served.current.compiled.configuration
  expect(
    endpoints
      .filter(({ endpoint }) => endpoint.source === 'update:fra')
      .map(({ endpoint }) => endpoint.id)
      .sort(),
  ).toEqual(['plain/fra/192.0.2.11', 'web/fra/192.0.2.10', 'web/fra/2001:db8::10'])
  expect(server.lines.at(-1)).toMatchObject({
    event: 'update_applied',
    key: 'fra',
    zone: 'gslb.example.com.',
    client: '127.0.0.1',
  })
})

test('an update deletes one record, an RRset or all, but only of its own key', async () => {
  await send('iad', ['add www A 192.0.2.20'])
  await send('fra', ['add www A 192.0.2.10', 'add @ A 192.0.2.11', 'add *.app AAAA 2001:db8::10'])
  await send('fra', ['delete www A 192.0.2.10', 'delete www A 192.0.2.20', 'delete www A 192.0.2.1'])
  expect(listed()).toEqual(['192.0.2.11', '2001:db8::10'])
  await send('fra', ['delete www A', 'add www A 192.0.2.12'])
  expect(listed()).toEqual(['192.0.2.12', '2001:db8::10'])
  await send('fra', ['delete www'])
  expect([listed(), listed('web', 'iad')]).toEqual([[], ['192.0.2.20']])
})

test('healthy endpoints outlast the deletion of their RRset, but not their own', async () => {
  await send('fra', ['add www A 192.0.2.30', 'add www A 192.0.2.31'])
  await server.report('192.0.2.30', Verdict.up)
  await send('fra', ['delete www A'])
  expect(listed()).toEqual(['192.0.2.30 held'])
  expect(await send('fra', ['nxrrset www A'])).toBe('NOERROR')
  await send('fra', ['delete www A 192.0.2.30'])
  expect(listed()).toEqual([])
})

describe('a healthy address', () => {
  const held = () => server.sources.registry.stateOf('web/fra/update:fra').held.map(({ address }) => address)
  const SWAP = ['delete www A 192.0.2.40', 'add www A 192.0.2.41']
  beforeEach(async () => {
    await send('fra', ['add www A 192.0.2.40', 'add plain A 192.0.2.42'])
    await server.report('192.0.2.40', Verdict.up)
  })

  test('an update that swaps an address keeps the old one, also during later updates, until it is deleted alone', async () => {
    await send('fra', SWAP)
    expect([listed(), held()]).toEqual([['192.0.2.41'], ['192.0.2.40']])
    await send('fra', ['delete www A 192.0.2.41', 'add www A 192.0.2.43'])
    await send('fra', ['add www A 192.0.2.44', 'delete plain A 192.0.2.42'])
    expect(held()).toEqual(['192.0.2.40'])
    await send('fra', ['delete www A 192.0.2.40'])
    expect(held()).toEqual([])
  })

  test('one update can swap the address of one name, and delete that of another at once', async () => {
    await send('fra', [...SWAP, 'delete plain A 192.0.2.42'])
    expect([held(), listed('plain')]).toEqual([['192.0.2.40'], []])
  })

  test('an address that is added to another name replaces nothing', async () => {
    await send('fra', ['delete www A 192.0.2.40', 'add plain A 192.0.2.41'])
    expect(held()).toEqual([])
  })
})

test('deletions that change nothing are accepted, and neither end nor begin a grace period', async () => {
  await send('fra', ['add www A 192.0.2.32', 'add www A 192.0.2.33'])
  await server.report('192.0.2.32', Verdict.up)
  await server.report('192.0.2.33', Verdict.up)
  await send('fra', ['delete www A'])
  expect(await send('fra', ['delete www TXT old', 'delete none A 192.0.2.32'])).toBe('NOERROR')
  expect(listed()).toEqual(['192.0.2.32 held', '192.0.2.33 held'])
  expect(await send('fra', ['delete www CNAME', 'delete www A 192.0.2.32'])).toBe('NOERROR')
  expect(listed()).toEqual([])
})

test.each([
  ['fra', 'add static A 192.0.2.9', 'REFUSED 18 static.gslb.example.com. is not steered to a service'],
  ['fra', 'add who A 192.0.2.9', 'REFUSED 18 who.gslb.example.com. is not steered to a service'],
  ['fra', 'delete _acme-challenge', 'REFUSED 18 _acme-challenge.gslb.example.com. is not steered'],
  ['fra', 'add x.app A 192.0.2.9', 'REFUSED 18 x.app.gslb.example.com. is steered only by a wildcard'],
  ['fra', 'add iad A 192.0.2.9', 'REFUSED 18 iad.gslb.example.com. is steered to web/iad, and the key is for fra'],
  ['fra', 'add www A 198.51.100.1', 'REFUSED 18 198.51.100.1 is outside the "networks" of the key'],
  ['fra', 'add www TXT text', 'REFUSED 21 the key may change only A and AAAA records, not TXT'],
  ['fra', 'delete @ NS', 'REFUSED 21 the key may change only A and AAAA records, not NS'],
  ['fra', 'add www.example.net. A 192.0.2.9', 'NOTZONE 0 www.example.net. is not in gslb.example.com.'],
  [
    'fra',
    'add www.child A 192.0.2.9',
    'NOTZONE 0 www.child.gslb.example.com. belongs to the zone child.gslb.example.com.',
  ],
  ['fra', 'delete www AXFR', 'FORMERR 0 a record of the update section'],
  ['fra', 'add www A', 'FORMERR'],
  ['fra', 'nxrrset static TXT', 'YXRRSET 0 prerequisite not met: the zone has TXT records of static.'],
  ['fra', 'delete static', 'REFUSED 18 static.gslb.example.com. is not steered'],
  ['fra', 'delete static TXT text', 'REFUSED 21 the key may change only A and AAAA'],
  ['fra', 'delete _acme-challenge TXT', 'REFUSED 21 the key may change only A and AAAA'],
  ['iad', 'yxrrset plain A', 'REFUSED 18 plain.gslb.example.com. is not among the "names"'],
  ['acme', 'delete www A', 'REFUSED 21 the key may change only TXT'],
  ['iad', 'add @ A 192.0.2.9', 'REFUSED 18 gslb.example.com. is not among the "names" of the key'],
  ['iad', 'add www A 224.0.0.1', 'REFUSED 0 invalid endpoint "224.0.0.1"'],
  ['twin', 'add www A 192.0.2.9', 'REFUSED 18 the key is not listed under "updates" of gslb.example.com.'],
  ['acme', 'add www A 192.0.2.9', 'REFUSED 21 the key may change only TXT records, not A'],
  ['acme', 'add www TXT text', 'REFUSED 18 www.gslb.example.com. is not an _acme-challenge name'],
  ['acme', 'add _acme-challenge.plain TXT text', 'REFUSED 18 plain.gslb.example.com is not listed under "acme"'],
  ['acme', 'add _acme-challenge TXT two strings', 'REFUSED 0 invalid challenge'],
  ['acme', 'add _acme-challenge TXT \x1b[0m', 'REFUSED 0 invalid challenge'],
  ['acme', `add _acme-challenge TXT ${'x'.repeat(129)}`, 'REFUSED 0 invalid challenge'],
  ['shop', 'add _acme-challenge TXT text', 'REFUSED 18 _acme-challenge.gslb.example.com. is not among the "names"'],
])('the key %s cannot %j, and the rest of its message changes nothing', async (key, line, start) => {
  const good = key === 'acme' || key === 'shop' ? 'add _acme-challenge.www TXT good' : 'add www A 192.0.2.8'
  const before = server.updates.counts.refused
  expect((await send(key, [good, line])).slice(0, start.length)).toBe(start)
  expect([listed(), listed('web', 'iad'), challenges()]).toEqual([[], [], []])
  expect(server.lines.at(-1)).toMatchObject({ event: 'update_refused', rcode: start.split(' ')[0] })
  expect(server.updates.counts.refused).toBe(before + 1)
})

const zone = { qname: readName('gslb.example.com.'), qtype: Rtype.SOA, qclass: Rclass.IN }
const record = { owner: zone.qname, rtype: Rtype.A, rclass: Rclass.ANY, ttl: 0, rdata: new Uint8Array() }
test.each([
  [{ zone: 'example.net.' }, 'NOTAUTH 20 example.net. is not a zone of this server'],
  [{ zone: 'awaited.example.' }, 'SERVFAIL 14 awaited.example. has not been transferred yet'],
  [
    { message: { questions: [{ ...zone, qtype: Rtype.A }] } },
    'FORMERR 0 the zone section must have one entry of type SOA',
  ],
  [{ message: { questions: [{ ...zone, qclass: Rclass.CH }] } }, 'NOTAUTH 20 only class IN is served'],
  [{ message: { answers: [{ ...record, ttl: 1 }] } }, 'FORMERR 0 a record of the prerequisite section'],
  [{ message: { authorities: [{ ...record, ttl: 1 }] } }, 'FORMERR 0 a record of the update section'],
  [{ message: { authorities: Array(2001).fill(record) } }, 'REFUSED 0 2001 records: one message may have 2000'],
])('a message with a wrong zone or section is refused: case %#', async (options, start) => {
  expect((await send('fra', [], options)).slice(0, start.length)).toBe(start)
})

test('a name without a pool at the site of the key, and a list above the limit, are refused', async () => {
  const many = Array.from({ length: 1001 }, (_, i) => `add www AAAA 2001:db8::1:${i}`)
  expect(await send('fra', ['add plain A 192.0.2.9', ...many])).toBe(
    'REFUSED 0 1001 endpoints: a source may have 1000 in one pool',
  )
  expect(listed('plain')).toEqual([])
  const other = await openFixture(UPDATED.replace('site: iad, names: [www]', 'site: iad'))
  const { published } = await deliver(compose('iad', ['add plain A 192.0.2.9']).packet, other.updates)
  await other.close()
  expect(published).toBe('REFUSED 18 plain has no pool at "iad": add "iad: []" to its pools')
})

test.each([
  [['yxrrset www ANY', 'yxrrset www A', 'nxrrset www AAAA', 'nxrrset plain ANY'], 'NOERROR'],
  [['yxrrset www A 192.0.2.10', 'yxrrset WWW A 192.0.2.11'], 'NOERROR'],
  [['yxrrset plain ANY'], 'NXDOMAIN'],
  [['nxrrset www ANY'], 'YXDOMAIN'],
  [['yxrrset www AAAA'], 'NXRRSET'],
  [['nxrrset www A'], 'YXRRSET'],
  [['yxrrset www A 192.0.2.10'], 'NXRRSET'],
  [['yxrrset www A 192.0.2.10', 'yxrrset www A 192.0.2.1'], 'NXRRSET'],
])('prerequisites see what the key has set: %j gives %s', async (lines, rcode) => {
  await send('fra', ['add www A 192.0.2.10', 'add www A 192.0.2.11'])
  expect((await send('fra', [...lines, 'add www A 192.0.2.12'])).split(' ')[0]).toBe(rcode)
  expect(listed().includes('192.0.2.12')).toBe(rcode === 'NOERROR')
})

test('a key replaces and deletes only its own challenges', async () => {
  await send('shop', ['add _acme-challenge.www TXT other'])
  await send('acme', ['add _acme-challenge.www TXT first', 'add _acme-challenge.WWW TXT second'])
  await send('acme', ['add _acme-challenge.www TXT first'])
  expect(challenges()).toEqual(['first', 'other', 'second'])
  await send('acme', [
    'delete _acme-challenge.www TXT',
    'add _acme-challenge.www TXT third',
    'delete _acme-challenge.www TXT other',
  ])
  expect(challenges()).toEqual(['other', 'third'])
  await send('shop', ['delete _acme-challenge.www TXT other'])
  expect(challenges()).toEqual(['third'])
})

test('the limit on challenges holds for updates', async () => {
  const many = Array.from({ length: 2000 }, (_, i) => `add _acme-challenge TXT ${i}`)
  expect(await send('acme', many)).toMatch(/^REFUSED 0 update:acme has set 2000 records/)
})

test('a copy of a message gets the first outcome and changes nothing', async () => {
  const { packet } = compose('fra', ['nxrrset www A', 'add www A 192.0.2.10'])
  const copies = await Promise.all([deliver(packet), deliver(packet)])
  expect(copies.map(({ published }) => published)).toEqual(['NOERROR', 'NOERROR'])
  await send('fra', ['delete www A 192.0.2.10'])
  const renumbered = Uint8Array.from(packet).fill(0x55, 0, 2)
  expect((await deliver(renumbered)).response).toMatchObject({ id: 0x5555, rcode: 0 })
  expect(listed()).toEqual([])
})

test('another process refuses a message that was signed before the last change', async () => {
  const timeMs = Date.now() - 60_000
  const own = await openFixture(UPDATED)
  const lines = [
    ['fra', 'add www A 192.0.2.10'],
    ['acme', 'add _acme-challenge TXT old'],
    ['acme', 'delete _acme-challenge TXT'],
    ['fra', 'delete www A 192.0.2.10'],
    ['acme', 'add _acme-challenge TXT new'],
  ]
  const packets = lines.map(([key, line]) => compose(key, [line], { timeMs }).packet)
  const rcodesOf = async (writer, some) => {
    const published = []
    for (const packet of some) published.push((await deliver(packet, writer)).published.slice(0, 7))
    return published
  }
  // A slow clock does no harm as long as one process gets all messages.
  expect(await rcodesOf(own.updates, packets)).toEqual(Array(5).fill('NOERROR'))
  expect(await rcodesOf(new UpdateHandler(own), packets)).toEqual([
    'NOTAUTH',
    'NOTAUTH',
    'NOTAUTH',
    'NOERROR',
    'NOERROR',
  ])
  expect(own.sources.registry.endpointCount).toBe(0)
  expect(own.fleet.challenges.inForce.map(({ value }) => value)).toEqual(['new'])
  await own.close()
})

test('another process refuses an old message that would change only the TTL', async () => {
  const lines = ['add www A 192.0.2.10']
  await send('fra', lines, { ttl: 300 })
  const late = (ttl) =>
    deliver(compose('fra', lines, { ttl, timeMs: Date.now() - 60_000 }).packet, new UpdateHandler(server))
  expect((await late(300)).published).toBe('NOERROR')
  expect((await late(30)).published).toMatch(/^NOTAUTH/)
})

test('a message that is no longer remembered is not applied again', async () => {
  const guard = new ReplayGuard(2)
  const apply = jest.fn(async () => undefined)
  for (const n of [1, 2, 3]) await guard.once({ keyName: 'fra', mac: `${n}`, signedBy: n }, apply)
  expect(await guard.once({ keyName: 'fra', mac: '1', signedBy: 1 }, apply)).toMatchObject({ isOutdated: true })
  expect(await guard.once({ keyName: 'iad', mac: '4', signedBy: 1 }, apply)).toBeUndefined()
  expect(apply).toHaveBeenCalledTimes(4)
})

test('the messages of a busy key push out none of another key', async () => {
  const guard = new ReplayGuard(2)
  const apply = async () => undefined
  await guard.once({ keyName: 'iad', mac: 'a', signedBy: 5 }, apply)
  for (const n of [1, 2, 3]) await guard.once({ keyName: 'fra', mac: `${n}`, signedBy: 5 + n }, apply)
  expect(await guard.once({ keyName: 'iad', mac: 'b', signedBy: 5 }, apply)).toBeUndefined()
})

test('a key with too many waiting updates gets SERVFAIL, and leaves room for other keys', async () => {
  const burst = Array.from({ length: 130 }, (_, i) => send('fra', [`add www A 192.0.2.${i + 10}`]))
  const other = send('iad', ['add www A 198.51.100.7'])
  const published = await Promise.all(burst)
  expect(published.slice(127)).toEqual([
    'NOERROR',
    ...Array(2).fill(expect.stringMatching(/^SERVFAIL .*too many updates/)),
  ])
  expect(await other).toBe('NOERROR')
  expect(await send('fra', ['add www A 192.0.2.200'])).toBe('NOERROR')
})

test('a key does not take an address from a source of another site', async () => {
  await send('iad', ['add www A 192.0.2.77'])
  await send('fra', ['add www A 192.0.2.77'])
  const ids = server.served.current.compiled.configuration.endpoints.map(({ endpoint }) => endpoint.id)
  expect(ids.filter((id) => id.endsWith('.77'))).toEqual(['web/iad/192.0.2.77'])
})

test('the response has no OPT without EDNS, and a long reason is cut to the size that the client takes', async () => {
  const name = `${'\\001'.repeat(60)}.`.repeat(3)
  const plain = await deliver(compose('fra', [`delete ${name}`], { edns: false }).packet)
  expect([plain.published, plain.response.edns]).toEqual(['NOTZONE', undefined])
  const edns = { payloadSize: 512, version: 0, dnssecOk: false, options: [] }
  const { octets } = await deliver(compose('fra', [`delete ${name}`], { message: { edns } }).packet)
  expect(octets.length).toBeGreaterThan(500)
  expect(octets.length).toBeLessThanOrEqual(512)
})
