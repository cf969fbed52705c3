import { createHash } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatName, queryMessage, ROOT, readMasterFile, readName } from '@windrose/dns'
import { Inhibitor } from '@windrose/fleet'
import { CONFIG, openFixture, startAgain, ZONE } from '@windrose/server/testing/server'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const NS = 'gslb.example.com. NS ns1.gslb.example.com.\n'
const DS = `gslb.example.com. DS 1 13 2 ${'ab'.repeat(32)}\n`
const MOVED = 'gslb.example.com. NS other.example.net.\n'
const VANITY = MOVED.replace('other', 'vanity')
/** The key of the other provider is `257 3 13 AAAA`, whose tag is 1038. */
const OTHER_DIGEST = createHash('sha256')
  .update(readName('gslb.example.com.'))
  .update(Uint8Array.of(1, 1, 3, 13, 0, 0, 0))
  .digest('hex')
/** What a server of the parent has, by its sign. With any other sign it is silent. */
const RECORDS = {
  '+': NS,
  '-': '',
  b: NS + DS,
  m: MOVED + DS,
  k: `${MOVED}gslb.example.com. DS 1038 13 2 ${OTHER_DIGEST}\n`,
  s: MOVED.replace('other', 'silent'),
  v: VANITY,
  w: VANITY + DS,
  t: MOVED.replace('other', 'typo'),
  u: NS + DS.replace(' 2 ', ' 200 '),
}

let server
let clock
/** One sign for each server of the parent. */
let parents: string
afterEach(() => server.close())

async function ask({ address, qname, qtype }) {
  const hosts = [...parents].map((_, i) => `example.com. NS p${i}.example.com.\np${i}.example.com. A 127.0.1.${i}\n`)
  const text = {
    '127.0.0.1': `example.com. SOA ns h 1 2 3 4 5\nother.example.net. A 127.0.0.2\nsilent.example.net. A 127.0.0.3\nvanity.example.net. A 192.0.2.53\n${hosts.join('')}`,
    '127.0.0.2': 'gslb.example.com. SOA ns h 1 2 3 4 5\ngslb.example.com. DNSKEY 257 3 13 AAAA',
    ...Object.fromEntries([...parents].map((sign, i) => [`127.0.1.${i}`, RECORDS[sign]])),
  }[address]
  if (text === undefined) throw Object.assign(new Error('no response'), { reason: 'no response' })
  const { records } = readMasterFile({ file: 'zone', origin: ROOT, text: `$TTL 60\n${text}` })
  const answers = records.filter(({ owner, rtype }) => formatName(owner) === formatName(qname) && rtype === qtype)
  return { ...queryMessage({ qname, qtype, id: 1 }), qr: true, aa: true, answers }
}

const MINUTES = { check_ds: 1, check_delegation: 5 }
const configWith = (key) => `${CONFIG}server: { ${key}: ${MINUTES[key]}m, resolvers: [127.0.0.1] }\n`
const ofKind = (wanted, { fleet } = server) => fleet.problems.all.filter(({ kind }) => kind === wanted)

/** Returns the number of problems that page, after each phase. */
async function play(phases, key = 'check_ds') {
  clock = new TestClock()
  server = await openFixture(configWith(key), { clock, host: { dns: { ask } } })
  const counts = []
  for (parents of phases.split(' ')) {
    await clock.advance(MINUTES[key] * 60_000)
    counts.push(ofKind('zone_unresolvable').length)
  }
  return counts.join('')
}

describe('A10', () => {
  test.each([
    ['a delegation that is deleted pages until it is back', '++ -- ++', '010'],
    ['a broken chain pages, also at the first check', 'bb ++ bb', '101'],
    ['the only server of a parent is believed', '+ - +', '010'],
    ['a zone that was never delegated here pages nobody', '-- mm tt --', '0000'],
    ['a silent parent neither begins nor ends a page', '++ .. -- .. +.', '00111'],
    ['one wrong server of the parent pages nobody', '+++ -++ b+ -.', '0000'],
    ['one wrong server of the parent hides nothing', '+++ +-- .bb -++', '0110'],
    ['one wrong server of the parent does not make up a delegation', '+-- ---', '00'],
    ['a move to another provider pages nobody, but a mistyped name does', '++ mm tt', '001'],
    ['a delegation to a silent server pages, unless the zone had moved away', '++ ss mm ss', '0100'],
    ['the parent may have other names for the servers', 'vv ww vv --', '0101'],
    ['a DS record that resolvers ignore pages nobody', 'uu', '0'],
  ])('%s', async (_, phases, expected) => {
    expect(await play(phases)).toBe(expected)
  })
})

test.each([
  ['check_ds', '++ bb'],
  ['check_delegation', '++ --'],
])('with %s, the problem of the delegation stays beside the page, which inhibits it', async (key, phases) => {
  expect(await play(phases, key)).toBe('01')
  expect(ofKind('delegation')).toMatchObject([{ level: 'error' }])
  expect(isInhibited(server, ofKind('delegation')[0])).toBe(true)
})

test('a fleet that is not delegated yet sends no ticket, and notices its delegation within a minute', async () => {
  await play('--', 'check_delegation')
  expect(ofKind('delegation')).toMatchObject([{ message: expect.stringContaining('not delegated'), isDormant: true }])
  parents = '++'
  await clock.advance(60_000)
  // The parent has no glue, which is worth a ticket now.
  expect(ofKind('delegation')[0]).toMatchObject({
    message: expect.not.stringContaining('not delegated'),
    isDormant: false,
  })
})

test.each([
  ['before', '++ --', '..'],
  ['during', '++', '--'],
])('a delegation that was deleted %s a restart is reported after it', async (_, phases, later) => {
  await play(phases)
  await server.lifecycle.stop()
  parents = later
  const next = startAgain({ ...server, host: { ...server.host, clock } })
  expect(ofKind('zone_unresolvable', next).filter(({ isDormant }) => !isDormant)).toEqual([])
  await clock.advance(3000)
  const found = ofKind('zone_unresolvable', next)
  await next.lifecycle.stop()
  expect(found).toMatchObject([{ about: { zones: ['gslb.example.com.'] }, isDormant: false }])
})

test.each([
  ['the zone', configWith('check_ds').replace('gslb.example.com', 'new.example.com')],
  ['the check', CONFIG],
])('the page ends at once when %s is removed', async (_, config) => {
  expect(await play('++ --')).toBe('01')
  server.writeConfig(config)
  await server.reloader.reload('api')
  expect(ofKind('zone_unresolvable')).toEqual([])
})

test.each([
  ['++', 1],
  ['--', 0],
])(
  'a wrong DS record in a parent that is served here pages only if that one is delegated (%s)',
  async (phase, count) => {
    await play(phase)
    writeFileSync(join(server.directory, 'gslb.zone'), `${ZONE}sub NS ns1\nsub.${DS}`)
    writeFileSync(join(server.directory, 'sub.zone'), ZONE)
    server.writeConfig(configWith('check_ds').replace('zones:', '$&\n  sub.gslb.example.com: { records: sub.zone }'))
    await server.reloader.reload('api')
    await clock.advance(60_000)
    expect(ofKind('zone_unresolvable')).toHaveLength(count)
  },
)

test.each([
  ['pages nobody while its key matches the DS record', 'kk', 0],
  ['pages if its key does not match either', 'mm', 1],
])('an old provider that the NS records of the zone still name %s', async (_, phase, count) => {
  await play(phase)
  writeFileSync(join(server.directory, 'gslb.zone'), ZONE + MOVED)
  await server.reloader.reload('api')
  await clock.advance(60_000)
  expect(ofKind('zone_unresolvable')).toHaveLength(count)
})

function isInhibited({ fleet }, target) {
  return new Inhibitor(fleet.problems.all.map((problem) => ({ problem }))).inhibits(target)
}
