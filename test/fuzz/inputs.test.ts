import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { checkTsig, TsigSession } from '@windrose/answering/transfer/tsig'
import { readTsigKey } from '@windrose/config'
import {
  composeMessage,
  EdnsOption,
  formatRr,
  type Name,
  parseMessage,
  queryMessage,
  Rtype,
  readMasterFile,
  readName,
} from '@windrose/dns'
import { ambientFrom, createGains, Exchange, Runtime, respond, SILENCE, type TsigKey } from '@windrose/nameserver'
import { formatEndpointId, formatOverrideTarget, parseEndpointId, parseOverrideTarget } from '@windrose/text'
import fc from 'fast-check'
import { Http1Response } from '../../packages/agent/src/probes/http/http1-response.ts'
import { listProblems } from '../../packages/config/src/testing/written-configuration.ts'
import { readBeat, readPart } from '../../packages/store/src/entry.ts'
import { below, hostilePacket, mutated, seededRandom } from '../support/mutations.ts'
import { THREE_SITES, ZONE } from '../support/zone.ts'
import { anyWorld, nameOf } from './worlds.ts'

/** `npm run fuzz` tries thousands of each; the normal tests only a few. */
const INPUTS = Number(process.env['FUZZ_INPUTS'] ?? 100)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)
const TSIG_KEY = readTsigKey('key "fleet" { algorithm hmac-sha256; secret "c2VjcmV0"; };') as TsigKey

test('any packet gets a matching response, or none', async () => {
  const [world] = await fc.sample(anyWorld, { numRuns: 1, seed: SEED })
  const { snapshot, names } = world!
  const random = seededRandom(SEED)
  const guard = { gains: createGains(1), cookieSecret: new Uint8Array(16) }
  const runtime = new Runtime(
    { ...ambientFrom(() => 0), guard, checkTsig },
    { ...snapshot, settings: { ...snapshot.settings, tsigKeys: [TSIG_KEY] } },
  )
  const exchange = new Exchange(new Uint8Array(0), new Uint8Array(65_535))
  for (let i = 0; i < 10 * INPUTS; i++) {
    const qname = nameOf(names[below(random, names.length)]!)
    const { edns, ...question } = queryMessage({ qname, qtype: Rtype.A, id: i & 0xffff })
    const cookie = { code: EdnsOption.COOKIE, data: Uint8Array.from({ length: below(random, 42) }, () => i) }
    const query = composeMessage({ ...question, edns: { ...edns!, options: i % 3 === 0 ? [cookie] : [] } })
    const isSigned = i % 4 === 0
    const packet = hostilePacket(isSigned ? new TsigSession(TSIG_KEY, () => 0).sign(query) : query, random)
    exchange.take(packet)
    exchange.takeTransport(i % 2 === 0)
    const length = respond(exchange, runtime)
    if (length === SILENCE) continue
    const response = exchange.out.slice(0, length)
    expect([response[0], response[1], response[2]! >> 7]).toEqual([packet[0], packet[1], 1])
    expect(parseMessage(response)).not.toHaveProperty('malformed')
  }
})

test('any master file is refused with a position, or its printed records can be read again unchanged', () => {
  const folder = join(__dirname, '../interop/zones')
  const files = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'latin1'))
  const random = seededRandom(SEED)
  const origin = readName('example.') as Name
  const read = (text: string) =>
    readMasterFile({ file: 'zone', text, origin, include: () => ({ problem: 'not there' }) })
  for (let i = 0; i < INPUTS; i++) {
    const text = mutated(files[i % files.length]!, random)
    const { records, problems } = read(text)
    for (const { position, message } of problems) {
      expect(message).not.toBe('')
      expect(position.line).toBeLessThanOrEqual(text.split('\n').length)
    }
    const printed = records.map(formatRr).join('\n')
    expect(read(printed).records.map(formatRr).join('\n')).toBe(printed)
  }
})

test('any configuration is accepted, or refused with a position', async () => {
  const random = seededRandom(SEED)
  for (let i = 0; i < INPUTS / 5; i++) {
    const text = mutated(THREE_SITES, random)
    const listing = await listProblems({ 'windrose.yaml': text, 'gslb.example.zone': ZONE })
    if (listing !== '') expect(listing).toMatch(/^[^\n]+:\d+:\d+: /)
  }
})

test('any steer_file is accepted, or refused with a position', async () => {
  const random = seededRandom(SEED)
  const yaml = `sites: { fra: {} }
services: { web: { policy: all, pools: { fra: [192.0.2.1] } } }
zones: { gslb.example: { records: zone, steer_file: names } }
`
  for (let i = 0; i < INPUTS / 5; i++) {
    const names = mutated('# shops\nshop web\n*.app\tweb/fra # one site\nme.gslb.example. whoami\n', random)
    const listing = await listProblems({ 'windrose.yaml': yaml, zone: ZONE, names })
    if (listing !== '') expect(listing).toMatch(/^[^\n]+:\d+:\d+: /)
  }
})

test('any entry of a store is accepted, or refused with a reason', () => {
  const random = seededRandom(SEED)
  const good = JSON.stringify({
    format: 1,
    life: 1,
    beat: 2,
    start: 3,
    parts: { detail: 1 },
    part: 1,
    body: { a: [1] },
  })
  for (let i = 0; i < 10 * INPUTS; i++) {
    const json = Buffer.from(mutated(good, random))
    for (const entry of [readBeat(json, []), readPart(json, [], [(body) => body])]) {
      if (typeof entry === 'string') expect(entry).not.toBe('')
      else expect(Number.isSafeInteger(entry.incarnation)).toBe(true)
    }
  }
})

test('any HTTP response gives the same result, however it is split into pieces', () => {
  const random = seededRandom(SEED)
  const good = [
    'HTTP/1.1 200 OK\r\ncontent-length: 4\r\nx: a\r\n b\r\n\r\nbody',
    'HTTP/1.1 103 Hints\r\n\r\nHTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n4;x\r\nbody\r\n2\r\nok\r\n0\r\n\r\n',
    'HTTP/1.0 404 Not Found\n\nuntil the end',
  ]
  const read = (pieces: readonly Buffer[]): string => {
    const response = new Http1Response('GET')
    for (const piece of pieces) {
      const taken = response.take(piece)
      if (typeof taken === 'object') return taken.problem
      if (taken) return `whole ${JSON.stringify(response.head)} ${response.body.toString('latin1')}`
    }
    return `more ${JSON.stringify(response.head)} ${response.body.toString('latin1')}`
  }
  for (let i = 0; i < 10 * INPUTS; i++) {
    const octets = Buffer.from(mutated(good[i % good.length]!, random), 'latin1')
    const pieces: Buffer[] = []
    for (let at = 0; at < octets.length; at += pieces.at(-1)!.length) {
      pieces.push(octets.subarray(at, at + 1 + below(random, 9)))
    }
    expect([octets.toString('latin1'), read(pieces)]).toEqual([octets.toString('latin1'), read([octets])])
  }
})

test('any id and any target of an override is parsed, and the same again after it is formatted', () => {
  const random = seededRandom(SEED)
  const good = ['site:fra', 'service:web', 'team:shop/fra', 'web/fra', 'web/fra/lb.example.net./2001:db8::1']
  for (let i = 0; i < 10 * INPUTS; i++) {
    const text = mutated(good[i % good.length]!, random)
    const id = parseEndpointId(text)
    expect(parseEndpointId(formatEndpointId(id))).toEqual(id)
    const target = parseOverrideTarget(text)
    expect(parseOverrideTarget(formatOverrideTarget(target))).toEqual(target)
  }
})
