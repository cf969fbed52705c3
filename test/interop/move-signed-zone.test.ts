import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Rcode } from '@windrose/dns'
import { readKeyFolder } from '../../packages/dnssec/src/read-key-folder.ts'
import { nameOf } from '../../packages/nameserver/src/testing/fixture.ts'
import { dig } from '../support/dig.ts'
import { eventually, windrose } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { UdpClient } from '../support/udp-client.ts'
import { startValidator } from './validator.ts'

const ZONE = '$TTL 60\n@ SOA ns h 1 3600 600 86400 60\n@ NS ns\nns A 127.0.0.1\nshop CNAME www\n*.wild TXT "text"\n'
const folder = mkdtempSync(join(tmpdir(), 'windrose-move-'))
afterAll(() => rmSync(folder, { recursive: true }))

const bind = (program, ...args) => execFileSync(program, args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' }).trim()
const keysOf = (zone, dir) => readKeyFolder(dir, nameOf(`${zone}.`))
const configurationOf = (zones) => `
sites: { p: {} }
services: { web: { policy: failover, pools: { p: [192.0.2.1, 192.0.2.2] } } }
zones:
${Object.entries(zones)
  .map(([zone, keys]) => `  ${zone}: { records: ${zone}, steer: { www: web }, dnssec: { keys: ${keys} } }`)
  .join('\n')}
`

/** The answers of a new unbound that trusts these keys, as the parent's DS records would make it. */
async function expectValid(server, anchors) {
  const { running, port } = await startValidator('unbound', { folder, anchors, host: '127.0.0.1', port: server.port })
  const client = new UdpClient('127.0.0.1', port)
  try {
    for (const { apex } of anchors) {
      await eventually(
        // The first query may be sent before unbound listens.
        () => client.ask({ name: apex.slice(0, -1), type: 'SOA', isRecursive: true }, 1000),
        (answer) => answer?.rcode === Rcode.NOERROR,
      )
      for (const question of ['www A', 'shop A', 'www MX', 'none A', 'a.wild TXT', 'ns A']) {
        const [label, type] = question.split(' ')
        const { flags } = await dig('127.0.0.1', port, `${label}.${apex}`, type, '+rec', '+dnssec')
        expect([apex, question, flags]).toEqual([apex, question, expect.arrayContaining(['ad'])])
      }
    }
  } finally {
    client.close()
    await running.stop()
  }
}

/** Moves all dates of the keys into the past, as if days had gone by. */
function passDays(dir, days) {
  for (const file of readdirSync(dir).filter((name) => name.endsWith('.private'))) {
    const earlier = (_, head, y, m, d, clock) =>
      `${head}${new Date(Date.UTC(y, m - 1, d - days)).toISOString().slice(0, 10).replaceAll('-', '')}${clock}`
    const text = readFileSync(join(dir, file), 'utf8').replace(/^(\w+: )(\d{4})(\d\d)(\d\d)(\d{6})$/gm, earlier)
    writeFileSync(join(dir, file), text)
  }
}

test('a zone that BIND signed with RSA moves here and rolls to ECDSA, and unbound validates it at every step', async () => {
  const dir = join(folder, 'rolled')
  const made = [
    ['-f', 'KSK', '-b', '2048'],
    ['-b', '1032'],
  ].map((more) => bind('dnssec-keygen', '-q', '-a', 'RSASHA256', ...more, 'moved.test'))
  writeFileSync(join(folder, 'unsigned'), ZONE)
  bind('dnssec-signzone', '-q', '-S', '-3', '-', '-o', 'moved.test', '-f', 'signed', 'unsigned')
  for (const key of made)
    expect(await windrose('keys', 'dnssec', 'import', join(folder, `${key}.key`), '--dir', dir)).toMatchObject({
      code: 0,
    })
  const anchorOf = (algorithm) => [
    {
      apex: 'moved.test.',
      dnskey: keysOf('moved.test', dir).find((key) => key.isEntry && key.algorithm === algorithm).dnskey,
    },
  ]
  const files = {
    // A reload that retires a key asks the parent zone.
    'windrose.yaml': `server: { resolvers: ["127.0.0.1:1"] }\n${configurationOf({ 'moved.test': dir })}`,
    'moved.test': readFileSync(join(folder, 'signed'), 'utf8'),
  }
  const server = await startServer(files)
  const rollover = (...args) => windrose('keys', 'dnssec', 'rollover', 'moved.test', '--dir', dir, ...args)
  const signers = async () => {
    expect(await server.reload()).toBe(200)
    const output = bind('dig', '@127.0.0.1', '-p', `${server.port}`, '+dnssec', '+noall', '+answer', 'www.moved.test')
    return [...output.matchAll(/RRSIG\s+A (\d+)/g)].map(([, algorithm]) => Number(algorithm))
  }
  try {
    expect(await signers()).toEqual([8])
    await expectValid(server, anchorOf(8))

    server.write('moved.test', ZONE)
    expect(await rollover('--algorithm', 'ecdsa')).toMatchObject({ code: 0 })
    expect(await signers()).toEqual([8, 13])
    await expectValid(server, anchorOf(8))

    passDays(dir, 2)
    expect(await signers()).toEqual([8, 13])
    await expectValid(server, anchorOf(8))
    await expectValid(server, anchorOf(13))

    expect(await rollover('--finish')).toMatchObject({ code: 0 })
    passDays(dir, 3)
    expect(await signers()).toEqual([13])
    await expectValid(server, anchorOf(13))
  } finally {
    await server.stop()
  }
})

test('keys of BIND with every other algorithm sign, under the names that a Secret of Kubernetes allows', async () => {
  const zones = ['RSASHA512', 'ECDSAP384SHA384', 'ED25519'].map((algorithm) => {
    const zone = `${algorithm.toLowerCase()}.test`
    const key = bind('dnssec-keygen', '-q', '-a', algorithm, '-f', 'KSK', zone)
    for (const half of ['key', 'private'])
      renameSync(join(folder, `${key}.${half}`), join(folder, `${algorithm}.${half}`))
    return zone
  })
  const files = Object.fromEntries(zones.map((zone) => [zone, ZONE]))
  const server = await startServer({
    ...files,
    'windrose.yaml': configurationOf(Object.fromEntries(zones.map((zone) => [zone, folder]))),
  })
  try {
    await expectValid(
      server,
      zones.map((zone) => ({ apex: `${zone}.`, dnskey: keysOf(zone, folder)[0].dnskey })),
    )
  } finally {
    await server.stop()
  }
})
