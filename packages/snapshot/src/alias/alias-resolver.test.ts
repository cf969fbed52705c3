import { queryMessage, Rclass, Rtype, readName } from '@windrose/dns'
import type { ServerQuery } from '@windrose/dns-client'
import { readAddress } from '@windrose/ip'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { AliasResolver } from './alias-resolver.ts'

/** What the resolver returns, by type: addresses, or an rcode. */
let answers: { A: readonly string[] | number; AAAA: readonly string[] | number }
let ttl: number
let clock: TestClock
/** The times of the questions for A records. */
let askedAt: number[]
let resolver: AliasResolver
let changes: number

async function ask({ qname, qtype }: ServerQuery) {
  if (qtype === Rtype.A) askedAt.push(clock.monotonicMs())
  const answer = answers[qtype === Rtype.A ? 'A' : 'AAAA']
  const response = { ...queryMessage({ id: 0, qname, qtype }), qr: true }
  if (typeof answer === 'number') return { ...response, rcode: answer }
  const record = { owner: qname, rtype: qtype, rclass: Rclass.IN, ttl }
  return { ...response, answers: answer.map((address) => ({ ...record, rdata: readAddress(address) })) }
}

beforeEach(() => {
  answers = { A: ['192.0.2.1'], AAAA: ['2001:db8::1'] }
  ttl = 60
  clock = new TestClock(5000)
  askedAt = []
  changes = 0
  resolver = new AliasResolver({
    servers: [],
    log: { info: () => undefined, warn: () => undefined, error: () => undefined },
    clock,
    dns: { ask, systemResolvers: () => [{ address: '127.0.0.1', port: 53 }] },
  })
  resolver.follow(() => changes++)
})

const failures = (): readonly string[] =>
  resolver.states.map(({ failure }) => failure).filter((failure) => failure !== '')

const NAME = { key: 'cdn', text: 'cdn.example.net', name: readName('cdn.example.net.') }

test('resolves both address families, and notifies once', async () => {
  resolver.setNames([NAME])
  await resolver.settled()
  expect(changes).toBe(1)
  const found = resolver.current.get('cdn')!
  expect(found.ipv4).toEqual([Uint8Array.of(192, 0, 2, 1)])
  expect(found.ipv6[0]!.length).toBe(16)
  expect(found.ttl).toBe(60)
  expect(resolver.states).toMatchObject([{ name: 'cdn.example.net', resolvedAt: 5000, failure: '' }])
})

test('a name with addresses of one family has none of the other', async () => {
  answers.AAAA = []
  resolver.setNames([NAME])
  await resolver.settled()
  expect(resolver.current.get('cdn')).toMatchObject({ ipv6: [] })
  expect(failures()).toEqual([])
})

test('a lookup that fails for one address family does not affect the other', async () => {
  answers.AAAA = 2
  resolver.setNames([NAME])
  await resolver.settled()
  expect(resolver.current.get('cdn')!.ipv4).toEqual([Uint8Array.of(192, 0, 2, 1)])
  expect(failures()).toEqual(['AAAA: the resolver answered SERVFAIL'])
})

test('addresses of one family are refreshed when their TTL ends, although the lookup of the other always fails', async () => {
  answers.AAAA = 2
  ttl = 10
  resolver.setNames([NAME])
  await clock.advance(60_000)
  const delays = askedAt.slice(1).map((at, i) => at - askedAt[i])
  expect(delays.length).toBeGreaterThan(6)
  expect(Math.max(...delays)).toBe(10_000)
})

test('when the resolver fails, the alias has no addresses and its state says why', async () => {
  answers = { A: 2, AAAA: 2 }
  resolver.setNames([NAME])
  await resolver.settled()
  expect(resolver.current.size).toBe(0)
  expect(changes).toBe(1)
  expect(failures()).toEqual(['the resolver answered SERVFAIL'])
})

test.each([
  ['does not exist', { A: 3, AAAA: 3 }, 'the name does not exist'],
  ['has no address', { A: [], AAAA: [] }, 'the name has no address'],
])('a name that %s keeps its addresses for half a minute, and then has none', async (_, given, failure) => {
  ttl = 1
  resolver.setNames([NAME])
  await resolver.settled()
  answers = given
  await clock.advance(5000)
  expect(failures()).toEqual([failure])
  expect(resolver.current.get('cdn')!.ipv4).toHaveLength(1)
  await clock.advance(29_000)
  expect(changes).toBe(1)
  await clock.advance(2000)
  expect(changes).toBe(2)
  expect(resolver.current.get('cdn')).toMatchObject({ ipv4: [], ipv6: [] })
})

test('retries after a failure', async () => {
  answers = { A: 2, AAAA: 2 }
  resolver.setNames([NAME])
  await resolver.settled()
  expect(failures()).toHaveLength(1)
  answers = { A: ['192.0.2.7'], AAAA: [] }
  await clock.advance(1000)
  expect(changes).toBe(2)
  expect(resolver.current.get('cdn')!.ipv4).toEqual([Uint8Array.of(192, 0, 2, 7)])
})

test('keeps the addresses of names that stay, and forgets the others', async () => {
  resolver.setNames([NAME, { key: 'old', text: 'old.example.net', name: readName('old.example.net.') }])
  await resolver.settled()
  resolver.setNames([NAME])
  expect(resolver.states).toMatchObject([{ name: 'cdn.example.net', resolvedAt: 5000 }])
  expect(changes).toBe(2)
})
