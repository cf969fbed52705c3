import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { composeMessage, formatRr, parseMessage, queryMessage, readName, rtypeOf } from '@windrose/dns'
import { ambientFrom, Exchange, Runtime, respond } from '@windrose/nameserver'
import { realMachine } from '@windrose/system'
import { createGeneration } from '../served.ts'
import { compileEverything } from './compile-everything.ts'

const HEAD = '$TTL 60\n@ SOA ns.test. host.test. 1 1h 15m 1w 30\n@ NS ns.test.\n'
const CONFIG = `
health: { control: [] }
state_dir: state
sites: { fra: { at: [50.11, 8.68] } }
services:
  web: { policy: nearest, pools: { fra: [192.0.2.10] } }
  api: { policy: all, pools: { fra: [192.0.2.20] } }
zones:
  large.example: { records: large.zone, steer: { www: web } }
  small.example: { records: small.zone, steer: { api: api } }
`
// Large enough to keep buffers of their own, by which the test sees that nothing was made again.
const HOSTS = Array.from({ length: 8000 }, (_, i) => `h${i} A 10.0.${i >> 8}.${i & 255}\n`).join('')

let folder: string
const write = (name, text) => writeFileSync(join(folder, name), text)
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-again-'))
  write('windrose.yaml', CONFIG)
  write('large.zone', `${HEAD}@ MX 10 mail.small.example.\nto CNAME new.example.\n$INCLUDE part.zone\n${HOSTS}`)
  write('part.zone', 'part TXT one\n')
  write('small.zone', `${HEAD}mail A 192.0.2.1\n`)
})
afterEach(() => {
  jest.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

async function compile(last?) {
  const before = last && { ...last.kept, geography: last.geography }
  const compiled = await compileEverything(realMachine, { file: join(folder, 'windrose.yaml'), before })
  if ('refusal' in compiled) throw new Error(JSON.stringify(compiled.problems))
  return compiled
}

function ask(compiled, name, type) {
  const runtime = new Runtime(
    ambientFrom(() => 0),
    createGeneration(compiled).snapshot,
  )
  const exchange = new Exchange(new Uint8Array(0), new Uint8Array(512))
  // Over UDP, the hosts of MX records come without addresses.
  exchange.takeTransport(true)
  exchange.take(composeMessage(queryMessage({ qname: readName(name), qtype: rtypeOf(type) })))
  const { answers, additionals } = parseMessage(exchange.out.subarray(0, respond(exchange, runtime)))
  return [...answers, ...additionals].map((record) => formatRr(record).replace(/^.* IN /, ''))
}

/** Whether the image and the bodies of the large zone are the very same. */
function kept(first, other) {
  return [
    first.zones.images.buffers[0] === other.zones.images.buffers[0],
    first.bodies.buffers[0] === other.bodies.buffers[0],
  ]
}

test('a change in one zone, or in the lines of the configuration, leaves the other zone as it is', async () => {
  const first = await compile()
  write('small.zone', `${HEAD}mail A 192.0.2.1\nnew TXT new\n`)
  write('windrose.yaml', `# A comment\n${CONFIG}`)
  const second = await compile(first)
  expect(kept(first, second)).toEqual([true, true])
  expect(ask(second, 'new.small.example.', 'TXT')).toEqual(['TXT "new"'])
  expect(second.configuration.revision).toBe((await compile()).configuration.revision)
})

test('the additional records of an unchanged zone follow a host in another zone', async () => {
  const first = await compile()
  write('small.zone', `${HEAD}mail A 192.0.2.2\n`)
  const second = await compile(first)
  expect(kept(first, second)).toEqual([true, false])
  expect(ask(second, 'large.example.', 'MX')).toEqual(['MX 10 mail.small.example.', 'A 192.0.2.2'])
})

test('a CNAME record of an unchanged zone is followed into a new zone', async () => {
  const first = await compile()
  write('new.zone', `${HEAD}@ A 192.0.2.3\n`)
  write('windrose.yaml', `${CONFIG}  new.example: { records: new.zone }\n`)
  expect(ask(await compile(first), 'to.large.example.', 'A')).toEqual(['CNAME new.example.', 'A 192.0.2.3'])
})

test('a zone is compiled again when an included file or the number of its service changes', async () => {
  const first = await compile()
  write('part.zone', 'part TXT two\n')
  const second = await compile(first)
  expect(ask(second, 'part.large.example.', 'TXT')).toEqual(['TXT "two"'])
  write(
    'windrose.yaml',
    CONFIG.replace('services:', 'services:\n  first: { policy: all, pools: { fra: [192.0.2.9] } }'),
  )
  expect(ask(await compile(second), 'www.large.example.', 'A')).toEqual(['A 192.0.2.10'])
})

test('files and client maps that have settled are not read again, until a file is written', async () => {
  const now = Date.now
  jest.spyOn(Date, 'now').mockImplementation(() => now() + 60_000)
  const first = await compile()
  const second = await compile(first)
  const path = join(folder, 'large.zone')
  expect(second.kept.files.get(path)).toBe(first.kept.files.get(path))
  expect(second.geography.maps[0]).toBe(first.geography.maps[0])
  write('small.zone', `${HEAD}mail A 192.0.2.22\n`)
  expect(ask(await compile(second), 'mail.small.example.', 'A')).toEqual(['A 192.0.2.22'])
})

test('the warnings of an unchanged zone are repeated', async () => {
  write('small.zone', `${HEAD}mail.example.net. A 192.0.2.1\n`)
  const first = await compile()
  expect(first.warnings).toContainEqual(expect.objectContaining({ sourceLine: 'mail.example.net. A 192.0.2.1' }))
  expect((await compile(first)).warnings).toEqual(first.warnings)
})

test('the test queries try only the names whose zone or service has changed', async () => {
  const take = jest.spyOn(Exchange.prototype, 'take')
  const countQueries = async (last) => {
    take.mockClear()
    return [await compile(last), take.mock.calls.length]
  }
  const [first, all] = await countQueries()
  write('windrose.yaml', CONFIG.replace('192.0.2.20', '192.0.2.21'))
  const [second, ofService] = await countQueries(first)
  write('part.zone', 'part TXT two\n')
  const [third, ofZone] = await countQueries(second)
  expect([all, ofService, ofZone, (await countQueries(third))[1]]).toEqual([6, 2, 3, 0])
})
