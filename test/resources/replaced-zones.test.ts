import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { describeAsRoot, vethPair } from '../support/veth.ts'
import { THREE_SITES, ZONE } from '../support/zone.ts'
import { startWired } from '../xdp/xdp-server.ts'

/** Long records make a large zone that is quickly compiled. */
const BULK = Array.from(
  { length: 2000 },
  (_, i) => `t${i} TXT ${`"${String(i).padEnd(250, 'x')}" `.repeat(16)}\n`,
).join('')
const zoneOf = (serial: number): string => ZONE.replace('hostmaster 1 ', `hostmaster ${serial} `) + BULK

/** A server that keeps the old zones grows by twice this. Heaps and code grow by less than half of it. */
const GROWTH_MB_MAX = 100
const CHANGES = 16
const TIMEOUT_MS = 900_000

const servers: TestServer[] = []
afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())))

function residentMegabytes({ running }: TestServer): number {
  return Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${running.process.pid}/status`, 'utf8'))![1]) / 1024
}

/** Waits for the memory to return, for longer than an idle compile thread lives. So the speed of the machine does not matter. */
async function expectFreed(change: (serial: number) => Promise<void>): Promise<void> {
  const before = servers.map(residentMegabytes)
  for (let serial = 2; serial < 2 + CHANGES; serial++) await change(serial)
  const grown = (): number[] => servers.map((server, i) => residentMegabytes(server) - before[i])
  // A leak must fail an assertion: a file that only times out is repeated.
  const last = await eventually(grown, (all) => Math.max(...all) < GROWTH_MB_MAX, 180_000).catch(grown)
  expect(Math.max(...last)).toBeLessThan(GROWTH_MB_MAX)
}

async function reloadWith(server: TestServer, serial: number): Promise<void> {
  server.write('gslb.example.zone', zoneOf(serial))
  expect(await server.reload()).toBe(200)
}

test(
  'a primary frees the zones that reloads replace, and a secondary on node:dgram those that transfers replace',
  async () => {
    const own = `${THREE_SITES}    secondaries: { allow: [127.0.0.1] }\nserver: { udp_threads: 2 }\n`
    const primary = await startServer({ 'windrose.yaml': own, 'gslb.example.zone': zoneOf(1) })
    servers.push(primary)
    const copy = `zones: { gslb.example: { records: { primaries: ["127.0.0.1:${primary.port}"] } } }\n`
    const secondary = await startServer({ 'windrose.yaml': copy }, { transport: 'dgram' })
    servers.push(secondary)
    await expectFreed(async (serial) => {
      await reloadWith(primary, serial)
      expect(await secondary.verb('zone', 'retransfer', 'gslb.example')).toMatchObject({ code: 0 })
    })
  },
  TIMEOUT_MS,
)

describeAsRoot('with AF_XDP', () => {
  test(
    'a server that gets no query frees the zones that reloads replace',
    async () => {
      const network = await vethPair()
      try {
        const server = await startWired(network, 'xdp: [eth0]')
        servers.push(server)
        expect((await server.status()).threads.map(({ name }) => name)).toContain('xdp-eth0-0')
        await network.server.within(async () => {
          await reloadWith(server, 1)
          await expectFreed((serial) => reloadWith(server, serial))
        })
      } finally {
        network.close()
      }
    },
    TIMEOUT_MS,
  )
})

test(
  'a server frees the zones that applied revisions replace',
  async () => {
    const server = await startServer({
      'windrose.yaml': `${THREE_SITES}revisions: on\n`,
      'gslb.example.zone': zoneOf(1),
      'laptop/new.yaml': THREE_SITES,
    })
    servers.push(server)
    await expectFreed(async (serial) => {
      server.write('laptop/gslb.example.zone', zoneOf(serial))
      const applied = await server.verb('apply', join(server.folder, 'laptop/new.yaml'), '--yes')
      expect(applied).toMatchObject({ code: 0 })
    })
  },
  TIMEOUT_MS,
)
