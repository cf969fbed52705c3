import { type Message, Rcode, type Rr, Rtype } from '@windrose/dns'
import { Verdict } from '@windrose/steering'
import { ambientFrom, Runtime } from '../runtime.ts'
import { composeQuery, Fixture, makeKey } from '../testing/fixture.ts'
import { createSignatures, SignatureTable } from './signature-table.ts'

const DAY = 86_400

function fixtureOf(): Fixture {
  return new Fixture({
    zones: { 'example.org.': 'www A 192.0.2.1\nalias CNAME me\n' },
    steer: { 'web.example.org.': 'web', '*.app.example.org.': 'web', 'me.example.org.': 'whoami' },
    services: {
      web: { pools: { fra: ['203.0.113.1'], iad: ['203.0.113.2'] }, policy: 'failover', ttl: { max: 30, min: 5 } },
    },
    signed: { 'example.org.': makeKey() },
  })
}

/** Inception and expiration of the signatures in a response, in epoch seconds. */
function validity({ answers, authorities }: Message): readonly { readonly from: number; readonly until: number }[] {
  return [...answers, ...authorities]
    .filter(({ rtype }) => rtype === Rtype.RRSIG)
    .map(({ rdata }: Rr) => {
      const view = new DataView(rdata.buffer, rdata.byteOffset)
      return { from: view.getUint32(12), until: view.getUint32(8) }
    })
}

const ask = (fixture: Fixture, question: string): Message => fixture.ask(question, { dnssecOk: true, payload: 1232 })

test('a repeated answer is not signed again, even after health, snapshot and thread have changed', () => {
  const fixture = fixtureOf()
  const first = ask(fixture, 'web.example.org. A')
  expect(fixture.count('signatures')).toBe(1)
  fixture.setVerdict('203.0.113.2', Verdict.down)
  expect(ask(fixture, 'web.example.org. A').answers).toEqual(first.answers)
  fixture.runtime.take({ ...fixture.snapshot, signing: { ...fixture.snapshot.signing! } })
  expect(ask(fixture, 'web.example.org. A').answers).toEqual(first.answers)
  expect(fixture.count('signatures')).toBe(1)
  fixture.setVerdict('203.0.113.2', Verdict.up)
  fixture.setVerdict('203.0.113.1', Verdict.down)
  expect(ask(fixture, 'web.example.org. A').answers).not.toEqual(first.answers)
  expect(fixture.count('signatures')).toBe(2)
})

test.each(['web', 'alias'])(
  'a large pool costs one signature for each set that %s sends, whatever sizes clients ask for',
  (name) => {
    const fixture = new Fixture({
      zones: { 'example.org.': 'alias CNAME web\n' },
      steer: { 'web.example.org.': 'web' },
      services: { web: { pools: { fra: Array.from({ length: 100 }, (_, i) => `10.0.0.${i}`) } } },
      signed: { 'example.org.': makeKey() },
    })
    const sets = new Set<string>()
    for (let payload = 512; payload <= 1232; payload += 16) {
      for (const draw of [0, 2 ** 31, 2 ** 32 - 1]) {
        fixture.draws.push(draw)
        const { answers } = fixture.ask(`${name}.example.org. A`, { dnssecOk: true, payload })
        sets.add(answers.flatMap(({ rtype, rdata }) => (rtype === Rtype.A ? rdata[3]! : [])).join())
      }
    }
    expect(sets.size).toBeLessThanOrEqual(3 * 8)
    // A chain also signs its CNAME, and the whole pool before it is cut.
    expect(fixture.count('signatures')).toBe(sets.size + (name === 'alias' ? 2 : 0))
  },
)

test.each([
  ['example.org.', 'NS'],
  ['mx.example.org.', 'MX'],
  ['_sip._tcp.example.org.', 'SRV'],
])('ANY at %s gets the signed %s records, with the addresses of their hosts', (name, type) => {
  const fixture = new Fixture({
    zones: { 'example.org.': '@ NS host\nhost A 192.0.2.1\nmx MX 10 host\n_sip._tcp SRV 0 0 5060 host\n' },
    signed: { 'example.org.': makeKey() },
  })
  const any = fixture.ask(`${name} ANY`, { dnssecOk: true, tcp: true })
  const { answers, additionals } = fixture.ask(`${name} ${type}`, { dnssecOk: true, tcp: true })
  expect(any).toMatchObject({ answers, additionals })
  expect([answers.at(-1)?.rtype, additionals.at(-1)?.rtype]).toEqual([Rtype.RRSIG, Rtype.RRSIG])
})

test('a question for KEY follows a signed CNAME, because validators refuse a denial at its owner', () => {
  const { answers } = ask(fixtureOf(), 'alias.example.org. KEY')
  expect(answers.map(({ rtype }) => rtype)).toEqual([Rtype.CNAME, Rtype.RRSIG])
})

test('all names below a steered wildcard share its signatures', () => {
  const fixture = fixtureOf()
  for (let i = 0; i < 50; i++) ask(fixture, `n${i}.app.example.org. A`)
  // The addresses, and the NSEC that covers the names.
  expect(fixture.count('signatures')).toBe(2)
})

test('when endpoints fail, 500 client classes cost one signature per name and new set of addresses, not one per class', () => {
  const sites = ['s0', 's1', 's2', 's3', 's4', 's5']
  const fixture = new Fixture({
    zones: { 'example.org.': '' },
    steer: { 'a.example.org.': 'web', 'b.example.org.': 'web', 'c.example.org.': 'web' },
    services: { web: { pools: Object.fromEntries(sites.map((site, i) => [site, [`10.0.${i}.1`, `10.0.${i}.2`]])) } },
    clients: Object.fromEntries(
      orders(sites)
        .slice(0, 500)
        .map((order, i) => [`81.${i >> 8}.${i & 255}.0/24`, order]),
    ),
    signed: { 'example.org.': makeKey() },
  })
  const seen = new Set<string>()
  /** The number of address sets that are answered for the first time. */
  const askAll = (): number => {
    const before = seen.size
    for (const name of ['a', 'b', 'c']) {
      for (let i = 0; i < 500; i++) {
        const parts = { dnssecOk: true, payload: 1232, ecs: `81.${i >> 8}.${i & 255}.0/24` }
        const { answers } = fixture.ask(`${name}.example.org. A`, parts)
        const addresses = answers.filter(({ rtype }) => rtype === Rtype.A).map(({ rdata }) => rdata.join('.'))
        seen.add(addresses.sort().join())
      }
    }
    return seen.size - before
  }
  expect(askAll()).toBeGreaterThanOrEqual(5)
  expect(fixture.count('signatures')).toBe(3 * seen.size)
  for (const address of ['10.0.0.1', '10.0.1.1', '10.0.1.2']) {
    const before = fixture.count('signatures')
    fixture.setVerdict(address, Verdict.down)
    const sets = askAll()
    expect(fixture.count('signatures') - before).toBe(3 * sets)
  }
})

/** All orders of some values. */
function orders(values: readonly string[]): string[][] {
  if (values.length === 0) return [[]]
  return values.flatMap((value) => orders(values.filter((other) => other !== value)).map((rest) => [value, ...rest]))
}

test('signatures are valid for resolvers whose clocks differ by hours, and are renewed in time, also after the clock was set back', () => {
  const fixture = fixtureOf()
  const start = fixture.now
  for (const [days, signatures] of [
    [0, 1],
    [5, 1],
    [8, 2],
    // A day too early: the present signature is not valid yet.
    [6, 3],
    [30, 4],
  ] as const) {
    fixture.now = start + days * DAY
    for (const { from, until } of validity(ask(fixture, 'www.example.org. A'))) {
      expect(from).toBeLessThanOrEqual(fixture.now - 3 * 3600)
      expect(until).toBeGreaterThan(fixture.now + 5 * DAY)
    }
    expect(fixture.count('signatures')).toBe(signatures)
  }
})

describe('names that do not exist', () => {
  const zone = 'a.x A 192.0.2.1\nb.y A 192.0.2.1\n'

  test('a repeated NXDOMAIN has the same proof as the first, for names of any length and below any name', () => {
    const fixture = new Fixture({ zones: { 'example.org.': zone }, signed: { 'example.org.': makeKey() } })
    // All are between a.x and b.y, but some are below x, some below y, and some below neither.
    const names = ['c.x', 'a.y', 'long.name.x', 'xx', 'much.longer.name.xx', 'a.x.a.y', 'x.a.x']
    const askFor = (name: string): Message => ask(fixture, `${name}.example.org. A`)
    const first = names.map((name) => {
      fixture.runtime.take({ ...fixture.snapshot })
      return askFor(name)
    })
    names.forEach(askFor)
    expect(names.map(askFor)).toEqual(first)
    expect(new Set(first.map(({ authorities }) => authorities.length))).toEqual(new Set([4, 6]))
  })

  test('after a reload, NXDOMAIN is proved with the names of the new zone', () => {
    const signed = { 'example.org.': makeKey() }
    const fixture = new Fixture({ zones: { 'example.org.': zone }, signed })
    const next = new Fixture({ zones: { 'example.org.': zone.replaceAll('A', 'TXT') }, signed })
    const nsecs = (of: Fixture): readonly Rr[] =>
      ask(of, 'c.x.example.org. A').authorities.filter(({ rtype }) => rtype === Rtype.NSEC)
    const before = nsecs(fixture)
    fixture.runtime.take({ ...next.snapshot, signing: fixture.snapshot.signing! })
    expect(nsecs(fixture)).toEqual(nsecs(next))
    expect(nsecs(fixture)).not.toEqual(before)
  })

  test('the signatures of a repeated NXDOMAIN are renewed in time, also after the clock was set back', () => {
    const fixture = fixtureOf()
    const start = fixture.now
    for (const days of [0, 8, 6, 30]) {
      fixture.now = start + days * DAY
      for (const { from, until } of validity(ask(fixture, 'nope.example.org. A'))) {
        expect(from).toBeLessThanOrEqual(fixture.now - 3 * 3600)
        expect(until).toBeGreaterThan(fixture.now + 5 * DAY)
      }
    }
  })
})

test('answers for a single client are signed a hundred times per second, then clients are sent to TCP', () => {
  const fixture = fixtureOf()
  const isTruncated = (tcp: boolean): boolean => fixture.ask('me.example.org. TXT', { dnssecOk: true, tcp }).tc
  expect(Array.from({ length: 100 }, () => isTruncated(false))).not.toContain(true)
  expect([isTruncated(false), isTruncated(true)]).toEqual([true, false])
  expect(ask(fixture, 'alias.example.org. TXT').tc).toBe(true)
  expect(fixture.ask('alias.example.org. TXT').tc).toBe(false)
  fixture.now++
  expect(isTruncated(false)).toBe(false)
})

test('a signed answer is complete in a response of exactly its size, and truncated if one octet is missing', () => {
  const fixture = fixtureOf()
  const question = `${'x'.repeat(63)}.example.org. A`
  const whole = fixture.send(composeQuery(question, { dnssecOk: true, payload: 1232 }))!.length
  expect(whole).toBeGreaterThan(512)
  expect(fixture.ask(question, { dnssecOk: true, payload: whole })).toMatchObject({ tc: false, rcode: Rcode.NXDOMAIN })
  expect(fixture.ask(question, { dnssecOk: true, payload: whole - 1 })).toMatchObject({ tc: true, authorities: [] })
})

test('a query for RRSIG gets a valid signature, with or without DO', () => {
  const fixture = fixtureOf()
  const response = fixture.ask('www.example.org. RRSIG')
  expect(validity(response)).toEqual([{ from: fixture.now - 3 * 3600, until: fixture.now + 14 * DAY }])
  expect(ask(fixture, 'www.example.org. RRSIG').answers).toEqual(response.answers)
})

test('without DO nothing is signed, and a thread that cannot sign answers as if the zone were unsigned', () => {
  const fixture = fixtureOf()
  expect(fixture.ask('www.example.org. A').answers).toHaveLength(1)
  expect(fixture.count('signatures')).toBe(0)
  const runtime = new Runtime(
    ambientFrom(() => 0),
    fixture.snapshot,
  )
  expect(runtime.signer).toBeUndefined()
})

describe('the signature table', () => {
  const signatureOf = (number: number): Int32Array => new Int32Array(16).fill(number)
  const now = 2_000_000_000

  test('the signature table keeps the newest signatures if many belong in the same slots', () => {
    const table = new SignatureTable(createSignatures(0))
    for (let i = 0; i < 20; i++) table.keep(7, i, signatureOf(i), now + i, now + 14 * DAY)
    const kept = Array.from({ length: 20 }, (_, i) => table.find(7, i, now + 100))
    expect(kept).toEqual(Array.from({ length: 20 }, (_, i) => i >= 12))
  })

  test('the signature table does not return a signature that is only half written', () => {
    const words = createSignatures(0)
    const table = new SignatureTable(words)
    table.keep(7, 8, signatureOf(1), now, now + 14 * DAY)
    expect(table.find(7, 8, now)).toBe(true)
    words[words.indexOf(1)] = 2
    expect(table.find(7, 8, now)).toBe(false)
  })

  test('the signature table keeps its signatures when it grows', () => {
    const small = createSignatures(0)
    for (let i = 1; i <= 500; i++) new SignatureTable(small).keep(i * 7919, i, signatureOf(i), now, now + 14 * DAY)
    const large = createSignatures(50_000, small)
    expect(createSignatures(100, large)).toBe(large)
    const table = new SignatureTable(large)
    for (let i = 1; i <= 500; i++) {
      expect(table.find(i * 7919, i, now)).toBe(true)
      expect(table.signature.subarray(0, 16)).toEqual(signatureOf(i))
    }
  })
})
