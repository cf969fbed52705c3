import { type Message, Rcode, type Rr, Rtype } from '@windrose/dns'
import { Verdict } from '@windrose/steering'
import { ambientFrom, Runtime } from '../runtime.ts'
import { composeQuery, makeKey, Scene } from '../testing/scene.ts'
import { createSignatures, SignatureTable } from './signature-table.ts'

const DAY = 86_400

function sceneOf(): Scene {
  return new Scene({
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

const ask = (scene: Scene, question: string): Message => scene.ask(question, { dnssecOk: true, payload: 1232 })

test('a repeated answer is not signed again, even after health, snapshot and thread have changed', () => {
  const scene = sceneOf()
  const first = ask(scene, 'web.example.org. A')
  expect(scene.count('signatures')).toBe(1)
  scene.setVerdict('203.0.113.2', Verdict.down)
  expect(ask(scene, 'web.example.org. A').answers).toEqual(first.answers)
  scene.runtime.take({ ...scene.snapshot, signing: { ...scene.snapshot.signing! } })
  expect(ask(scene, 'web.example.org. A').answers).toEqual(first.answers)
  expect(scene.count('signatures')).toBe(1)
  scene.setVerdict('203.0.113.2', Verdict.up)
  scene.setVerdict('203.0.113.1', Verdict.down)
  expect(ask(scene, 'web.example.org. A').answers).not.toEqual(first.answers)
  expect(scene.count('signatures')).toBe(2)
})

test('all names below a steered wildcard share its signatures', () => {
  const scene = sceneOf()
  for (let i = 0; i < 50; i++) ask(scene, `n${i}.app.example.org. A`)
  // The addresses, and the NSEC that covers the names.
  expect(scene.count('signatures')).toBe(2)
})

test('when endpoints fail, 500 client classes cost one signature per name and new set of addresses, not one per class', () => {
  const sites = ['s0', 's1', 's2', 's3', 's4', 's5']
  const scene = new Scene({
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
        const { answers } = scene.ask(`${name}.example.org. A`, parts)
        const addresses = answers.filter(({ rtype }) => rtype === Rtype.A).map(({ rdata }) => rdata.join('.'))
        seen.add(addresses.sort().join())
      }
    }
    return seen.size - before
  }
  expect(askAll()).toBeGreaterThanOrEqual(5)
  expect(scene.count('signatures')).toBe(3 * seen.size)
  for (const address of ['10.0.0.1', '10.0.1.1', '10.0.1.2']) {
    const before = scene.count('signatures')
    scene.setVerdict(address, Verdict.down)
    const sets = askAll()
    expect(scene.count('signatures') - before).toBe(3 * sets)
  }
})

/** All orders of some values. */
function orders(values: readonly string[]): string[][] {
  if (values.length === 0) return [[]]
  return values.flatMap((value) => orders(values.filter((other) => other !== value)).map((rest) => [value, ...rest]))
}

test('signatures are valid for resolvers whose clocks differ by hours, and are renewed in time, also after the clock was set back', () => {
  const scene = sceneOf()
  const start = scene.now
  for (const [days, signatures] of [
    [0, 1],
    [5, 1],
    [8, 2],
    // A day too early: the present signature is not valid yet.
    [6, 3],
    [30, 4],
  ] as const) {
    scene.now = start + days * DAY
    for (const { from, until } of validity(ask(scene, 'www.example.org. A'))) {
      expect(from).toBeLessThanOrEqual(scene.now - 3 * 3600)
      expect(until).toBeGreaterThan(scene.now + 5 * DAY)
    }
    expect(scene.count('signatures')).toBe(signatures)
  }
})

describe('names that do not exist', () => {
  const zone = 'a.x A 192.0.2.1\nb.y A 192.0.2.1\n'

  test('a repeated NXDOMAIN has the same proof as the first, for names of any length and below any name', () => {
    const scene = new Scene({ zones: { 'example.org.': zone }, signed: { 'example.org.': makeKey() } })
    // All are between a.x and b.y, but some are below x, some below y, and some below neither.
    const names = ['c.x', 'a.y', 'long.name.x', 'xx', 'much.longer.name.xx', 'a.x.a.y', 'x.a.x']
    const askFor = (name: string): Message => ask(scene, `${name}.example.org. A`)
    const first = names.map((name) => {
      scene.runtime.take({ ...scene.snapshot })
      return askFor(name)
    })
    names.forEach(askFor)
    expect(names.map(askFor)).toEqual(first)
    expect(new Set(first.map(({ authorities }) => authorities.length))).toEqual(new Set([4, 6]))
  })

  test('after a reload, NXDOMAIN is proved with the names of the new zone', () => {
    const signed = { 'example.org.': makeKey() }
    const scene = new Scene({ zones: { 'example.org.': zone }, signed })
    const next = new Scene({ zones: { 'example.org.': zone.replaceAll('A', 'TXT') }, signed })
    const nsecs = (of: Scene): readonly Rr[] =>
      ask(of, 'c.x.example.org. A').authorities.filter(({ rtype }) => rtype === Rtype.NSEC)
    const before = nsecs(scene)
    scene.runtime.take({ ...next.snapshot, signing: scene.snapshot.signing! })
    expect(nsecs(scene)).toEqual(nsecs(next))
    expect(nsecs(scene)).not.toEqual(before)
  })

  test('the signatures of a repeated NXDOMAIN are renewed in time, also after the clock was set back', () => {
    const scene = sceneOf()
    const start = scene.now
    for (const days of [0, 8, 6, 30]) {
      scene.now = start + days * DAY
      for (const { from, until } of validity(ask(scene, 'nope.example.org. A'))) {
        expect(from).toBeLessThanOrEqual(scene.now - 3 * 3600)
        expect(until).toBeGreaterThan(scene.now + 5 * DAY)
      }
    }
  })
})

test('answers for a single client are signed a hundred times per second, then clients are sent to TCP', () => {
  const scene = sceneOf()
  const isTruncated = (tcp: boolean): boolean => scene.ask('me.example.org. TXT', { dnssecOk: true, tcp }).tc
  expect(Array.from({ length: 100 }, () => isTruncated(false))).not.toContain(true)
  expect([isTruncated(false), isTruncated(true)]).toEqual([true, false])
  expect(ask(scene, 'alias.example.org. TXT').tc).toBe(true)
  expect(scene.ask('alias.example.org. TXT').tc).toBe(false)
  scene.now++
  expect(isTruncated(false)).toBe(false)
})

test('a signed answer is complete in a response of exactly its size, and truncated if one octet is missing', () => {
  const scene = sceneOf()
  const question = `${'x'.repeat(63)}.example.org. A`
  const whole = scene.send(composeQuery(question, { dnssecOk: true, payload: 1232 }))!.length
  expect(whole).toBeGreaterThan(512)
  expect(scene.ask(question, { dnssecOk: true, payload: whole })).toMatchObject({ tc: false, rcode: Rcode.NXDOMAIN })
  expect(scene.ask(question, { dnssecOk: true, payload: whole - 1 })).toMatchObject({ tc: true, authorities: [] })
})

test('a query for RRSIG gets a valid signature, with or without DO', () => {
  const scene = sceneOf()
  const response = scene.ask('www.example.org. RRSIG')
  expect(validity(response)).toEqual([{ from: scene.now - 3 * 3600, until: scene.now + 14 * DAY }])
  expect(ask(scene, 'www.example.org. RRSIG').answers).toEqual(response.answers)
})

test('without DO nothing is signed, and a thread that cannot sign answers as if the zone were unsigned', () => {
  const scene = sceneOf()
  expect(scene.ask('www.example.org. A').answers).toHaveLength(1)
  expect(scene.count('signatures')).toBe(0)
  const runtime = new Runtime(
    ambientFrom(() => 0),
    scene.snapshot,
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
