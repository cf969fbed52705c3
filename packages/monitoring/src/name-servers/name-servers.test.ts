import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readName } from '@windrose/dns'
import { Inhibitor } from '@windrose/fleet'
import { NO_ANSWER, ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG, type ServerFixture, startAgain, ZONE } from '@windrose/server/testing/server'
import { resolveHost } from '../delegation/find-parent.ts'

jest.mock('../delegation/find-parent.ts', () => ({
  ...jest.requireActual('../delegation/find-parent.ts'),
  resolveHost: jest.fn(),
}))

const ADDRESSES = { ns1: '192.0.2.53', ns2: '198.51.100.53' }
const NS2 = `@ NS ns2\nns2 A ${ADDRESSES.ns2}\n`
const ALL_LOST = ['error gslb.example.com.', `warn ${ADDRESSES.ns1}`, `warn ${ADDRESSES.ns2}`]

let fleet: ProbingFleet
beforeEach(() => {
  fleet = new ProbingFleet()
})
afterEach(() => fleet.close())

const configOf = (name: string, key = 'on'): string =>
  `${CONFIG.replace('127.0.0.1:5300', `${ADDRESSES[name]}:53`)}server: { check_name_servers: ${key} }\nhealth: { control: ["127.0.0.1:1"] }`

async function start(name: string, records = NS2): Promise<ServerFixture> {
  const server = await fleet.start(name, configOf(name))
  writeFileSync(join(server.directory, 'gslb.zone'), ZONE + records)
  await server.reloader.reload('api')
  return server
}

function block(isBlocked: (server: string, address: string) => boolean): void {
  fleet.resultOf = (server, { address, check }) => (check.type === 'dns' && isBlocked(server, address) ? NO_ANSWER : {})
}

async function problemsAfter(seconds: number, server: ServerFixture): Promise<string[]> {
  await fleet.clock.advance(seconds * 1000)
  return server.fleet.problems.all
    .flatMap(({ kind, level, subject }) => (kind.startsWith('name_server') ? `${level} ${subject}` : []))
    .sort()
}

test('one name server behind a closed firewall is a warning, and both are an error, although each reaches itself', async () => {
  const ns1 = await start('ns1')
  const ns2 = await start('ns2')
  block((server, address) => server === 'ns2' && address === ADDRESSES.ns1)
  expect(await problemsAfter(45, ns1)).toEqual([`warn ${ADDRESSES.ns1}`])
  block((server, address) => address !== ADDRESSES[server])
  expect([await problemsAfter(45, ns1), await problemsAfter(0, ns2)]).toEqual([ALL_LOST, ALL_LOST])
  block(() => false)
  expect(await problemsAfter(20, ns1)).toEqual(ALL_LOST)
  expect(await problemsAfter(25, ns1)).toEqual([])
})

test('an agent reports a name server that it has never reached, and one that it loses', async () => {
  const ns1 = await start('ns1', '')
  fleet.startAgent('sin')
  for (const isBlocked of [true, false, true]) {
    block((server) => isBlocked && server === 'sin')
    expect(await problemsAfter(60, ns1)).toEqual(isBlocked ? ALL_LOST.slice(0, 2) : [])
  }
})

test('vantages that cannot send the query abstain, and report no check as not running', async () => {
  fleet.resultOf = (_, { check }) => (check.type === 'dns' ? { outcome: 'inconclusive' } : {})
  const ns1 = await start('ns1')
  fleet.startAgent('sin')
  await fleet.clock.advance(90_000)
  expect([ns1.fleet.voters().length, ns1.fleet.problems.all]).toEqual([2, []])
})

test('name servers that are all away for 20 s are never reported', async () => {
  const ns1 = await start('ns1')
  block(() => true)
  await fleet.clock.advance(20_000)
  block(() => false)
  await fleet.clock.advance(45_000)
  expect(ns1.lines.filter(({ event }) => /^name_server/.test(event))).toEqual([])
})

test('a name server that nobody can judge prevents the error, but such a second address does not', async () => {
  block(() => true)
  const ns1 = await start('ns1', '@ NS ns2\nns2 AAAA 2001:db8::53\n')
  const ns2 = await start('ns2', `${NS2}ns2 AAAA 2001:db8::53\n`)
  expect([await problemsAfter(45, ns1), await problemsAfter(0, ns2)]).toEqual([[`warn ${ADDRESSES.ns1}`], ALL_LOST])
})

test('a server that is cut off blames no name server', async () => {
  const ns1 = await start('ns1')
  await fleet.clock.advance(10_000)
  fleet.resultOf = () => NO_ANSWER
  fleet.controlAnswers = false
  expect(await problemsAfter(60, ns1)).toEqual([])
  expect(ns1.fleet.prober.isCut).toBe(true)
})

test('a name server at the address of an endpoint changes neither the verdicts nor the counts', async () => {
  fleet.resultOf = (_, { address, check }) => (check.type === 'tcp' && address === '192.0.2.1' ? NO_ANSWER : {})
  const servers = [await start('ns1', 'ns1 A 192.0.2.1\n'), await fleet.start('ns2', configOf('ns2', 'off'))]
  await fleet.clock.advance(45_000)
  const [on, off] = servers.map(({ fleet: { prober, endpointIndex, state } }) => [
    prober.states(endpointIndex.list),
    endpointIndex.list,
    state.prober.seenUp.toSorted(),
  ])
  expect(on).toEqual(off)
  expect(servers.map((fixture) => fixture.fleet.prober.stats().targets)).toEqual([5, 3])
})

test('a host outside the zones keeps its addresses when the resolver fails, and a reload turns the check off', async () => {
  resolveHost.mockResolvedValueOnce([ADDRESSES.ns2]).mockRejectedValue(new Error('no response'))
  block(() => true)
  const ns1 = await start('ns1', '@ NS secondary.example.net.\n')
  expect(await problemsAfter(302, ns1)).toEqual(ALL_LOST)
  expect(resolveHost).toHaveBeenCalledTimes(2)
  ns1.writeConfig(configOf('ns1', 'off'))
  await ns1.reloader.reload('api')
  expect(await problemsAfter(5, ns1)).toEqual([])
  expect(ns1.fleet.prober.stats().targets).toBe(3)
})

test('at most 100 addresses are queried, and 100 hosts are looked up', async () => {
  resolveHost.mockReset().mockResolvedValue([])
  const ns1 = await start(
    'ns1',
    Array.from({ length: 101 }, (_, i) => `ns1 A 203.0.113.${i}\n@ NS n${i}.example.net.\n`).join(''),
  )
  await fleet.clock.advance(1000)
  expect(ns1.fleet.prober.stats().targets).toBe(3 + 100)
  expect(resolveHost).toHaveBeenCalledTimes(100)
})

const CLIENT = { resolver: Uint8Array.of(203, 0, 113, 1), qname: readName('static.gslb.example.com.') }
const PROBE = { ...CLIENT, qname: readName('GSLB.example.com.') }
const TICKET = [`warn ${ADDRESSES.ns2}`]
const PAGE = [ALL_LOST[0], ...TICKET]

async function receive(server: ServerFixture, query: object | undefined): Promise<string[]> {
  for (let i = 0; i < 15; i++) {
    server.traffic.samples.set(query ? Array(10).fill(query) : [])
    await fleet.clock.advance(5000)
  }
  return problemsAfter(0, server)
}

test.each([
  ['pages if its queries stop', CLIENT, undefined, PAGE],
  ['pages if only loopback still asks', CLIENT, { ...CLIENT, resolver: Uint8Array.of(127, 0, 0, 1) }, PAGE],
  ['pages if only its own address still asks', CLIENT, { ...CLIENT, resolver: Uint8Array.of(192, 0, 2, 53) }, PAGE],
  ['does not page while resolvers ask', CLIENT, CLIENT, TICKET],
  ['does not page while resolvers ask for a steered apex', CLIENT, { ...PROBE, service: 'web' }, TICKET],
  ['does not page if only the fleet has ever asked', PROBE, undefined, TICKET],
])('A10: a server that hears nobody and loses the other name server %s', async (_, before, during, expected) => {
  const ns1 = await start('ns1')
  await receive(ns1, before)
  block((_, address) => address === ADDRESSES.ns2)
  expect(await receive(ns1, during)).toEqual(expected)
  const ticket = ns1.fleet.problems.all.find(({ kind }) => kind === 'name_server_unreachable')
  expect(isInhibited(ns1, ticket)).toBe(expected === PAGE)
  expect(await receive(ns1, CLIENT)).toEqual(TICKET)
})

test.each([
  ['an agent reaches the server', NS2, TICKET],
  ['the zone has no other name server', '', []],
])('queries that stop page nobody if %s', async (_, records, expected) => {
  const ns1 = await start('ns1', records)
  if (records === NS2) fleet.startAgent('sin')
  await receive(ns1, CLIENT)
  block((_, address) => address === ADDRESSES.ns2)
  expect(await receive(ns1, undefined)).toEqual(expected)
})

const messagesOf = ({ fleet: { problems } }: ServerFixture): string =>
  problems.all.flatMap(({ kind, message }) => (kind.startsWith('name_server') ? message : [])).join('\n')

test('A10: queries that still arrive do not outweigh two vantages', async () => {
  const ns1 = await start('ns1')
  await start('ns2')
  block(() => true)
  expect(await receive(ns1, CLIENT)).toEqual(ALL_LOST)
  expect(messagesOf(ns1)).toContain('are unreachable: most vantages get no valid answer')
})

describe('without the key', () => {
  const startAt = async (name: string, listen = `${ADDRESSES[name]}:53`): Promise<ServerFixture> => {
    const server = await fleet.start(name, `${CONFIG.replace('127.0.0.1:5300', listen)}health: { control: [] }`)
    writeFileSync(join(server.directory, 'gslb.zone'), ZONE + NS2)
    await server.reloader.reload('api')
    return server
  }

  test('by default, a server that listens only on loopback queries no name server', async () => {
    const ns1 = await startAt('ns1', '127.0.0.1:53')
    await fleet.clock.advance(10_000)
    expect(ns1.fleet.prober.stats().targets).toBe(3)
  })

  test.each([
    ['are behind NAT without hairpin', '10.0.0.5:53', (server, address) => address === ADDRESSES[server]],
    ['have outbound port 53 blocked', undefined, (server, address) => address !== ADDRESSES[server]],
    ['are air-gapped, or listen on another port', '0.0.0.0:5300', () => true],
  ])('by default, servers that %s report no name server, alone or together', async (_, listen, isBlocked) => {
    block(isBlocked)
    const ns1 = await startAt('ns1', listen)
    await fleet.clock.advance(60_000)
    const ns2 = await startAt('ns2', listen)
    await fleet.clock.advance(60_000)
    expect([...ns1.lines, ...ns2.lines].filter(({ event }) => /^name_server/.test(event))).toEqual([])
    expect(ns1.fleet.prober.stats().targets).toBe(5)
  })

  test.each([
    ['their addresses', undefined, (server, address) => address !== ADDRESSES[server]],
    ['a wildcard', '0.0.0.0:53', (server) => server === 'ns2'],
  ])(
    'A10: one bad path between two servers that listen on %s pages only without queries',
    async (_, listen, isBlocked) => {
      const ns1 = await startAt('ns1', listen)
      await startAt('ns2', listen)
      await fleet.clock.advance(20_000)
      block(isBlocked)
      expect(await receive(ns1, CLIENT)).toEqual(ALL_LOST.slice(1))
      expect(ns1.lines.filter(({ event }) => /^name_servers_unreachable/.test(event))).toEqual([])
      expect(ns1.fleet.problems.all.filter((problem) => isInhibited(ns1, problem))).toEqual([])
      expect(await receive(ns1, undefined)).toEqual(ALL_LOST)
      expect(messagesOf(ns1)).toContain('one vantage for each gets no valid answer')
      expect(messagesOf(ns1)).not.toContain('most vantages')
      expect(await receive(ns1, CLIENT)).toEqual(ALL_LOST.slice(1))
    },
  )

  test('A10: the queries to a lone hidden primary do not speak for its secondaries', async () => {
    const ns1 = await startAt('ns1', '10.0.0.5:53')
    await fleet.clock.advance(20_000)
    block(() => true)
    expect(await receive(ns1, CLIENT)).toEqual(ALL_LOST)
  })

  test('A10: by default, name servers that were reached and are lost during a restart are a page', async () => {
    const ns1 = await startAt('ns1')
    await startAt('ns2')
    expect(await problemsAfter(20, ns1)).toEqual([])
    await ns1.lifecycle.stop()
    block((server, address) => address !== ADDRESSES[server])
    const next = startAgain({ ...ns1, host: { ...ns1.host, clock: fleet.clock } })
    next.lifecycle.run()
    const problems = await problemsAfter(60, next)
    await next.lifecycle.stop()
    expect(problems).toEqual(ALL_LOST)
  })
})

function isInhibited({ fleet }, target) {
  return new Inhibitor(fleet.problems.all.map((problem) => ({ problem }))).inhibits(target)
}
