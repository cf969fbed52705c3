import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { ExplanationBody } from '@windrose/api'
import { composeMmdb } from '@windrose/geo'
import { readPrefix } from '@windrose/ip'
import { explainFromFile } from './from-file.ts'

const CONFIGURATION = `listen: [127.0.0.1:0]
server: { ecs: [17.0.53.0/24] }
sites:
  ham: { country: DE }
  par: { country: FR }
geo:
  databases: [places.mmdb]
  networks: [{ prefix: 17.0.5.0/24, sites: [par], comment: office move, until: 2199-01-01 }]
services:
  web:
    policy: [{ geo: { areas: { country:KP: nodata, country:FR: { sites: [par], fence: on }, default: [] } } }, nearest]
    on_all_down: sorry
    pools: { ham: [192.0.2.1], par: [192.0.2.2] }
  near: { policy: nearest, ecs: off, pools: { ham: [192.0.2.1], par: [192.0.2.2] } }
  sorry: { policy: weighted, pools: { ham: [192.0.2.9] } }
zones:
  example.org: { records: org.zone, steer: { www: web, ham-www: web/ham, near: near } }
`

const ZONE = `@ 3600 SOA ns1 hostmaster 1 7200 1800 1209600 30
@ NS ns1
@ MX 5 www
ns1 A 192.0.2.53
`

let folder: string

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-explain-'))
  const countries = { '17.0.0.0/16': 'DE', '17.1.0.0/16': 'FR', '17.2.0.0/16': 'KP' }
  const entries = Object.entries(countries).map(([text, country_code]) => ({
    prefix: readPrefix(text)!.prefix,
    record: { country_code },
  }))
  const content = { databaseType: 'test', buildEpoch: 1, ipVersion: 6 as const, recordSize: 24 as const, entries }
  writeFileSync(join(folder, 'places.mmdb'), composeMmdb(content))
  writeFileSync(join(folder, 'windrose.yaml'), CONFIGURATION)
  writeFileSync(join(folder, 'org.zone'), ZONE)
})

afterAll(() => rmSync(folder, { recursive: true }))

test.each([
  ['a country without an answer', 'www', '17.2.1.0/24', {}, [], 'the area country:KP gets no answer'],
  ['a network by hand', 'www', '17.0.5.0/24', {}, ['192.0.2.2'], 'listed in geo.networks; sites: par'],
  [
    'its comment',
    'www',
    '17.0.5.0/24',
    {},
    ['192.0.2.2'],
    'in network 17.0.5.0/24 until 2199-01-01T00:00Z (office move)',
  ],
  ['one site of a service', 'ham-www', '17.0.1.0/24', {}, ['192.0.2.1'], 'ham: the service web'],
  ['its fence', 'ham-www', '17.1.1.0/24', {}, [], 'web tier: the area country:FR gets no answer'],
  ['a last resort', 'www', '17.0.1.0/24', {}, ['192.0.2.1'], 'sorry: the service sorry, when all else is down'],
  ['a resolver that counts', 'near', '17.1.1.0/24', { resolver: '17.0.53.1' }, ['192.0.2.1'], 'ecs is off'],
  ['one that does not', 'www', '17.0.1.0/24', { resolver: '17.1.1.1' }, ['192.0.2.2'], 'in the area country:FR'],
  ['any resolver', 'www', '17.1.1.0/24', {}, ['192.0.2.2'], 'in the area country:FR'],
])('explains %s', async (_, name, client, more, addresses, line) => {
  const body = (await explainFromFile(join(folder, 'windrose.yaml'), {
    name: `${name}.example.org`,
    client,
    ...more,
  })) as ExplanationBody
  expect(body.response.answers.map((record) => record.split(' ').at(-1))).toEqual(addresses)
  expect(body.names[0]!.decision!.trace.map(({ text }) => text).join('\n')).toContain(line)
  const rule = { prefix: '17.0.5.0/24', comment: 'office move', until: '2199-01-01T00:00:00.000Z' }
  if (client === '17.0.5.0/24') expect(body.names[0]!.clientClass!.rule).toEqual(rule)
})

test.each([
  [100, 100, undefined],
  [300, 64, 236],
])('explains every answer of a pool of %d, and lists %d addresses of each', async (count, listed, more) => {
  const pool = Array.from({ length: count }, (_, i) => `198.18.${i >> 8}.${i & 255}`)
  const file = join(folder, `${count}.yaml`)
  const large = `sorry: { policy: [failover, consistent], answers: all, pools: { ham: [${pool}] } }\n`
  writeFileSync(file, CONFIGURATION.replace(/sorry: \{.*\n/, large).replace('near: near', 'near: sorry'))
  const question = { name: 'near.example.org', client: '17.0.1.0/24' }
  const { names, response } = (await explainFromFile(file, question)) as ExplanationBody
  const { decision, picked } = names[0]!
  expect(decision!.variants.map((variant) => [variant.endpoints.length, variant.more])).toEqual(
    Array(count).fill([listed, more]),
  )
  expect(picked!.buckets).toBe(262_144)
  const answered = response.answers.map((record) => `sorry/ham/${record.split(' ').at(-1)}`)
  expect(picked!.endpoints.slice(0, answered.length)).toEqual(answered)
  expect([picked!.endpoints.length, answered.length > 0]).toEqual([count, true])
})
