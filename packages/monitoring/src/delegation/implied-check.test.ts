import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { KINDS } from '@windrose/api'
import { formatName, queryMessage, Rcode, ROOT, Rtype, readMasterFile } from '@windrose/dns'
import { Inhibitor } from '@windrose/fleet'
import { CONFIG, openFixture, startAgain, ZONE } from '@windrose/server/testing/server'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const RESOLVER = '127.0.0.1'
const PARENT = '127.0.1.1'
const OWN = '192.0.2.53'
const APEX = 'gslb.example.com.'
const NS = `${APEX} NS ns1.${APEX}\n`
const SOA = `${APEX} SOA ns1 h 1 2 3 4 5\n`
const DS = `${APEX} DS 1 13 2 ${'ab'.repeat(32)}\n`
const ABOVE = `example.com. SOA ns h 1 2 3 4 5\nexample.com. NS p.example.com.\np.example.com. A ${PARENT}\n`
const PUBLIC = `${CONFIG.replace('127.0.0.1:5300', '0.0.0.0:53')}server: { resolvers: [${RESOLVER}] }\n`
const ROUND_MS = 300_000

let server
let clock
let later
/** The records at each address. The others are silent. */
let world: Record<string, string | undefined>
/** What replaces the parts of a response. */
let alter: (question: { address: string; qtype: number; tcp: boolean }) => object | undefined
let asked: { address: string; name: string }[]

beforeEach(() => {
  world = { [RESOLVER]: ABOVE + NS, [PARENT]: NS, [OWN]: SOA }
  alter = () => undefined
  asked = []
  later = undefined
})
afterEach(async () => {
  await later?.lifecycle.stop()
  await server.close()
})

const recordsOf = (text: string) => readMasterFile({ file: 'zone', origin: ROOT, text: `$TTL 60\n${text}` }).records

async function ask(question) {
  const { address, qname, qtype } = question
  asked.push({ address, name: formatName(qname) })
  const text = world[address]
  if (text === undefined) throw Object.assign(new Error('no response'), { reason: 'no response' })
  const answers = recordsOf(text).filter(
    ({ owner, rtype }) => formatName(owner) === formatName(qname) && rtype === qtype,
  )
  return { ...queryMessage({ qname, qtype, id: 1 }), qr: true, aa: true, answers, ...alter(question) }
}

async function open(config = PUBLIC): Promise<void> {
  clock = new TestClock()
  server = await openFixture(config, { clock, host: { dns: { ask } } })
}

async function restart(): Promise<void> {
  await server.lifecycle.stop()
  later = startAgain({ ...server, host: { ...server.host, clock } })
}

/** The problems after one more check, without those that a page stands for. */
async function nextProblems(): Promise<string[]> {
  await clock.advance(ROUND_MS)
  return (later ?? server).fleet.problems.all.flatMap((problem) => {
    const { kind, message, isDormant } = problem
    const isTicket = kind === 'delegation' && !isDormant && !isInhibited(later ?? server, problem)
    return kind === 'zone_unresolvable' ? kind : isTicket ? message : []
  })
}

const everything = () => server.fleet.problems.all.filter(({ kind }) => /^(delegation|zone_unresolvable)$/.test(kind))
const askedAddresses = () => [...new Set(asked.map(({ address }) => address))]

test.each([
  ['listens only on loopback', PUBLIC.replace('0.0.0.0:53', '127.0.0.1:53')],
  ['has check_delegation: off', PUBLIC.replace('server: {', '$& check_delegation: off,')],
  ['has check_ds: off', PUBLIC.replace('server: {', '$& check_ds: off,')],
])('a server that %s asks nobody about its delegation', async (_, config) => {
  await open(config)
  expect([await nextProblems(), asked]).toEqual([[], []])
})

const alterDs = (parts: object) => () => {
  alter = ({ qtype }) => (qtype === Rtype.DS ? parts : undefined)
}

test.each([
  ['is silent', () => delete world[RESOLVER]],
  ['does not find the zone', () => Object.assign(world, { [RESOLVER]: ABOVE })],
  ['knows a private zone that the parent lacks', alterDs({ rcode: Rcode.NXDOMAIN })],
  ['forwards all questions to a private zone', alterDs({ authorities: recordsOf(SOA) })],
])('by default, a server whose resolver %s asks no parent, and reports nothing', async (_, change) => {
  change()
  await open()
  await clock.advance(2 * ROUND_MS)
  expect([everything(), askedAddresses()]).toEqual([[], [RESOLVER]])
})

test.each([
  ['cannot be reached', undefined],
  ['lacks the zone', ''],
  ['delegates to another provider', `${APEX} NS other.example.net.\n`],
  ['has the DS record of another provider', NS + DS],
])('by default, a parent that %s from the start is no problem', async (_, records) => {
  world[PARENT] = records
  await open()
  await clock.advance(2 * ROUND_MS)
  expect([everything(), askedAddresses().includes(PARENT)]).toEqual([[], true])
})

test.each([
  ['is deleted', ''],
  ['gets a wrong DS record', NS + DS],
])('A10: by default, a delegation that was sound and %s during a restart is a page', async (_, records) => {
  await open()
  expect(await nextProblems()).toEqual([])
  // The resolver no longer finds the zone either.
  Object.assign(world, { [RESOLVER]: ABOVE, [PARENT]: records })
  await restart()
  expect(await nextProblems()).toEqual(['zone_unresolvable'])
})

test('by default, a name server is reported only if it has once answered, also before a restart', async () => {
  delete world[OWN]
  await open()
  expect([await nextProblems(), askedAddresses()]).toEqual([[], [RESOLVER, PARENT, OWN]])
  world[OWN] = SOA
  expect(await nextProblems()).toEqual([])
  delete world[OWN]
  await restart()
  expect(await nextProblems()).toEqual([expect.stringContaining(`(${OWN}) does not answer for ${APEX}`)])
})

test('by default, TCP is reported only if it has once worked', async () => {
  await open()
  const seen = []
  for (const isBlocked of [true, false, true]) {
    alter = ({ address, tcp }) => (isBlocked && tcp && address === OWN ? { rcode: Rcode.REFUSED } : undefined)
    seen.push(await nextProblems())
  }
  expect(seen).toEqual([[], [], [expect.stringContaining('does not answer over TCP')]])
})

/** Silences the name server, until a check has found that. */
async function openWithSilentServer(): Promise<void> {
  await open()
  await nextProblems()
  delete world[OWN]
  while (everything().length === 0) await clock.advance(1000)
}

test('a fault that is repaired after its first check is over before its ticket is due', async () => {
  await openWithSilentServer()
  await clock.advance(KINDS.delegation.delayMs - 15_000)
  world[OWN] = SOA
  await clock.advance(14_000)
  expect(everything()).toEqual([])
})

test('a fault that a page has hidden for an hour is over soon after the page', async () => {
  await openWithSilentServer()
  const { problems } = server.fleet
  const set = problems.set.bind(problems)
  const page = { level: 'error', subject: APEX, about: { zones: [APEX] }, message: '' }
  set('name_servers_unreachable', [page])
  problems.set = (kind, found) => kind === 'name_servers_unreachable' || set(kind, found)
  await clock.advance(12 * ROUND_MS)
  world[OWN] = SOA
  set('name_servers_unreachable', [])
  await clock.advance(14_000)
  expect(everything()).toEqual([])
})

test('a lasting fault stays one problem while its details change, and is soon checked at the usual interval', async () => {
  await openWithSilentServer()
  const [{ subject, since }] = everything()
  world[OWN] = SOA
  alter = ({ address }) => (address === OWN ? { rcode: Rcode.REFUSED } : undefined)
  await clock.advance(ROUND_MS / 2)
  expect(everything()).toMatchObject([{ subject, since, message: expect.stringContaining('REFUSED') }])
  asked = []
  await clock.advance(ROUND_MS / 2)
  expect(askedAddresses()).not.toContain(PARENT)
})

test('with an interval, a name server that has never answered is reported', async () => {
  delete world[OWN]
  await open(PUBLIC.replace('server: {', '$& check_delegation: 5m,'))
  expect(await nextProblems()).toEqual([expect.stringContaining('does not answer for')])
})

test('by default, a parent that is served here is not asked, and its wrong DS record is a page', async () => {
  await open()
  await nextProblems()
  const seen = []
  for (const ds of ['', `sub.${DS}`]) {
    writeFileSync(join(server.directory, 'gslb.zone'), `${ZONE}sub NS ns1\n${ds}`)
    writeFileSync(join(server.directory, 'sub.zone'), ZONE)
    server.writeConfig(PUBLIC.replace('zones:', `$&\n  sub.${APEX.slice(0, -1)}: { records: sub.zone }`))
    await server.reloader.reload('api')
    seen.push(await nextProblems())
  }
  expect(seen).toEqual([[], ['zone_unresolvable']])
  expect(asked.filter(({ name }) => name.startsWith('sub.'))).toEqual([])
})

test('by default, two zones are checked in a second, and none once the check is turned off', async () => {
  const zones = Array.from({ length: 100 }, (_, i) => `\n  z${i}.example.com: { records: gslb.zone }`)
  const config = PUBLIC.replace('zones:', `$&${zones.join('')}`)
  await open(config)
  await clock.advance(60_000 + 21_000)
  expect(asked).toHaveLength(8 + 2 * 20)
  server.writeConfig(config.replace('server: {', '$& check_delegation: off,'))
  await server.reloader.reload('api')
  await clock.advance(ROUND_MS)
  expect(asked).toHaveLength(8 + 2 * 20)
})

function isInhibited({ fleet }, target) {
  return new Inhibitor(fleet.problems.all.map((problem) => ({ problem }))).inhibits(target)
}
