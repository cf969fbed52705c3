import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { eventually, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'
import { UdpClient } from '../support/udp-client.ts'
import { ZONE } from '../support/zone.ts'

const CONFIG = `
geo: { learnt: learnt.csv }
sites: { fra: { at: [50.1, 8.7] }, iad: { at: [39, -77.5] } }
services: { web: { policy: nearest, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`
let server: TestServer
let client: UdpClient
const file = (name: string) => join(server.folder, name)
const answer = async () => (await client.ask({ name: 'www.gslb.example', subnet: '81.2.69.0/24' }))?.addresses

beforeAll(async () => {
  server = await startServer({ 'windrose.yaml': CONFIG, zone: ZONE })
  client = new UdpClient('127.0.0.1', server.port)
})
afterAll(async () => {
  client.close()
  await server.stop()
})

/** The networks of one /20 in Britain measure these round trips. */
function learn(times: (network: number) => readonly [fra: number, iad: number], ageMs = 0, ...options: string[]) {
  const time = new Date(Date.now() - ageMs).toISOString()
  const rows = Array.from({ length: 16 }, (_, i) =>
    times(i).map((ms, site) => `${time},81.2.${64 + i}.9,${['fra', 'iad'][site]},${ms}`),
  )
  writeFileSync(file('samples.csv.gz'), gzipSync(rows.flat().join('\r\n')))
  return windrose('learn', file('samples.csv.gz'), '-c', file('windrose.yaml'), ...options)
}

test('no map is written from old samples, from too few networks, in a dry run, or from a missing file', async () => {
  expect(await learn(() => [200, 90], 8 * 86_400_000)).toMatchObject({
    code: 1,
    output: expect.stringContaining('older than a week'),
  })
  expect(await learn((i) => (i < 8 ? [200, 90] : [200]))).toMatchObject({
    code: 1,
    output: expect.stringContaining('collect more'),
  })
  expect((await learn(() => [200, 90], 0, '--dry-run')).code).toBe(0)
  expect((await windrose('learn', file('missing'), '-c', file('windrose.yaml'))).code).toBe(1)
  expect((await windrose('learn')).code).toBe(2)
  expect(existsSync(file('learnt.csv'))).toBe(false)
})

test('an unreadable line makes the exit code 1 in a CSV file, but not in an access log, where visitors write', async () => {
  expect(await learn((i) => [200, i === 0 ? Number.NaN : 90], 0, '--dry-run')).toMatchObject({
    code: 1,
    output: expect.stringContaining('the result is incomplete'),
  })
  writeFileSync(file('log'), '81.2.69.7 - - [25/Dec/2026:19:00:00 +0000] "GET /?windrose-rtt=fra:x HTTP/1.1" 204 0\n')
  expect(await learn(() => [200, 90], 0, '--dry-run', file('log'))).toMatchObject({
    code: 0,
    output: expect.stringContaining('skipped 1: unreadable lines'),
  })
})

test('a map that is worse than distance for the networks kept back is refused', async () => {
  // Each network in turn is the only one for which Frankfurt is much better. Only one that was kept back can refute the map.
  const codes = []
  for (let i = 0; i < 16 && !codes.includes(1); i++) {
    const { code, output } = await learn((network) => (network === i ? [10, 200] : [100, 90]), 0, '--dry-run')
    codes.push(code)
    if (code === 1) expect(output).toContain('slower than routing by distance')
  }
  expect(codes).toContain(1)
})

test('a running server takes a new map by itself and explains it, without a half-edited configuration; a bad map changes nothing', async () => {
  const { revision } = (await statusOf(server)).config
  expect(await answer()).toBe('192.0.2.1')
  expect((await learn(() => [200, 90])).code).toBe(0)
  server.write('zone', 'half edited')
  await eventually(answer, (addresses) => addresses === '192.0.2.2')
  expect((await statusOf(server)).config.revision).not.toBe(revision)
  const { output } = await server.verb('explain', 'www.gslb.example', '--client', '81.2.69.0/24')
  expect(output).toMatch(/iad: [\d,]+ km via London and New York/)
  expect(output).toMatch(/81.2.64.0\/20: iad is 1[01]\d ms faster than fra, by 16 networks/)
  server.write('learnt.csv', `${server.read('learnt.csv')}garbage`)
  await eventually(
    async () => server.running.output,
    (log) => log.includes('learnt.csv, line 5'),
  )
  expect(await answer()).toBe('192.0.2.2')
})

test('a map that is older than two weeks is not used, and check says so', async () => {
  server.write('zone', ZONE)
  server.write(
    'learnt.csv',
    server
      .read('learnt.csv')
      .replace('garbage', '')
      .replace(/made at .*/, 'made at 2020-01-01T00:00:00Z'),
  )
  expect(await server.reload()).toBe(200)
  await eventually(answer, (addresses) => addresses === '192.0.2.1')
  expect((await windrose('check', file('windrose.yaml'))).output).toContain('older than two weeks')
})

test('a service cannot measure distance in two ways', async () => {
  const steps = ['cables', 'great_circle'].map((distance) => `{ nearest: { distance: ${distance} } }`)
  server.write('windrose.yaml', CONFIG.replace('policy: nearest', `policy: [${steps}]`))
  expect(await windrose('check', file('windrose.yaml'))).toMatchObject({
    code: 1,
    output: expect.stringContaining('has both'),
  })
})
