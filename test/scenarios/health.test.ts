import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { headersOf, startServer, type TestServer } from '../support/server.ts'
import { statusOf, verdictOf } from '../support/status.ts'
import { type Answered, UdpClient } from '../support/udp-client.ts'
import { TESTBURG, ZONE } from '../support/zone.ts'

/** On a busy machine an answer may take long, which must not count as a failure. */
const FAST = 'interval: 2s, fast_interval: 200ms, timeout: 1900ms, jitter: 0, rise: 2, fall: 3'
const SITES = `
sites:
  fra: { at: [50.11, 8.68], country: DE }
  iad: { at: [38.95, -77.45], country: US }
`

/** Each test uses other endpoints, so that none goes down twice: it would be flapping. */
const ONE = { fra: ['127.0.4.10', '127.0.4.11'], iad: ['127.0.5.10'] }
const HALF = { fra: ['127.0.4.20', '127.0.4.21', '127.0.4.22', '127.0.4.23'], iad: ['127.0.5.20'] }
const ALL = { fra: ['127.0.4.30', '127.0.4.31'], iad: ['127.0.5.30'] }

describe('health', () => {
  let origins: Map<string, Origin>
  let server: TestServer
  let client: UdpClient

  beforeAll(async () => {
    const port = await freePort(ONE.fra[0]!)
    const addresses = [ONE, HALF, ALL].flatMap(({ fra, iad }) => [...fra, ...iad])
    origins = new Map(addresses.map((address) => [address, Origin.http(address, port)]))
    for (const origin of origins.values()) await origin.open()
    const service = (name: string, { fra, iad }: typeof ONE): string =>
      `  ${name}: { policy: nearest, answers: all, checks: [http], ttl: 2s, pools: { fra: [${fra}], iad: [${iad}] } }\n`
    const configuration = `${SITES}
checks:
  http: { type: http, port: ${port}, ${FAST} }
services:
${service('one', ONE)}${service('half', HALF)}${service('all', ALL)}
  shares:
    policy: weighted
    checks: [http]
    pools:
      fra: [{ address: ${ALL.fra[0]}, weight: 7 }, { address: ${ALL.fra[1]}, weight: 2 }]
      iad: [{ address: ${ALL.iad[0]}, weight: 1 }]
zones:
  gslb.example: { records: gslb.example.zone, steer: { one: one, half: half, all: all, shares: shares } }
`
    server = await startServer({ 'windrose.yaml': configuration, 'gslb.example.zone': ZONE })
    client = new UdpClient('127.0.0.1', server.port)
  })

  afterAll(async () => {
    client.close()
    expect(await server.stop()).toBe(0)
    for (const origin of origins.values()) await origin.close()
  })

  const close = async (...which: string[]): Promise<void> => {
    for (const address of which) await origins.get(address)!.close()
  }
  const becomes = (name: string, wanted: readonly string[]): Promise<Answered | undefined> =>
    eventually(
      () => client.ask({ name: `${name}.gslb.example`, subnet: TESTBURG }),
      (answer) => answer?.addresses === [...wanted].sort().join(' '),
    )

  test('every endpoint gets its share of 2,000 queries', async () => {
    await eventually(
      async () => (await statusOf(server)).endpoints.every(({ verdict }) => verdict === 'up'),
      (all) => all,
    )
    const total = 2000
    const questions = Array.from({ length: total }, () => ({ name: 'shares.gslb.example' }))
    const answers = await client.askAll(questions, 32)
    for (const [address, share] of [
      [ALL.fra[0], 0.7],
      [ALL.fra[1], 0.2],
      [ALL.iad[0], 0.1],
    ] as const) {
      const count = answers.filter((answer) => answer?.addresses === address).length
      const deviation = Math.sqrt(total * share * (1 - share))
      // The chance of a failure is below one in a trillion.
      expect(Math.abs(count - total * share)).toBeLessThan(8 * deviation)
    }
  })

  test('a stopped origin disappears from the answers, and returns when it is started', async () => {
    await becomes('one', ONE.fra)
    await close(ONE.fra[0]!)
    await becomes('one', ONE.fra.slice(1))
    const down = (await statusOf(server)).endpoints.find(({ id }) => id === `one/fra/${ONE.fra[0]}`)
    expect(down).toMatchObject({ verdict: 'down', reason: expect.stringMatching(/refused/i) })
    await origins.get(ONE.fra[0]!)!.open()
    await becomes('one', ONE.fra)
  })

  test('a pool is used while half of it is up; below that, its healthy endpoints are served only if there is no better pool', async () => {
    await close(...HALF.fra.slice(0, 2))
    await becomes('half', HALF.fra.slice(2))
    await close(HALF.fra[2]!)
    await becomes('half', HALF.iad)
    await close(...HALF.iad)
    await becomes('half', HALF.fra.slice(3))
  })

  test('clients of a failed site get the other one; if all are down, every endpoint is served, and status begins with that', async () => {
    await close(...ALL.fra)
    await becomes('all', ALL.iad)
    await close(...ALL.iad)
    expect((await becomes('all', ALL.fra))?.rcode).toBe(0)
    const { output } = await server.verb('status')
    expect(output).toMatch(/^error for \d+ s: service all has no healthy endpoints, answering anyway/)
  })
})

describe('a start', () => {
  test('a starting server is not ready before the first verdicts, shows what it waits for, and is ready after them', async () => {
    const port = await freePort('127.0.4.20')
    // This origin accepts the request but answers late, so its health is unknown until then.
    let release = (): void => {}
    const released = new Promise<void>((resolve) => {
      release = resolve
    })
    const origin = Origin.http('127.0.4.20', port, (_, response) => void released.then(() => response.end('ok')))
    await origin.open()
    const configuration = `${SITES}
checks:
  http: { type: http, port: ${port}, interval: 20s, timeout: 15s }
services:
  web: { policy: weighted, checks: [http], pools: { fra: [127.0.4.20] } }
zones:
  gslb.example: { records: gslb.example.zone, steer: { www: web } }
`
    const server = await startServer({ 'windrose.yaml': configuration, 'gslb.example.zone': ZONE }, { early: true })
    try {
      const early = await fetch(`${server.api}/readyz`, { headers: headersOf(server) })
      expect(early.status).toBe(503)
      expect(await early.json()).toMatchObject({
        ready: false,
        waitingFor: expect.arrayContaining([expect.stringContaining('1 targets not probed')]),
      })
      expect((await fetch(`${server.api}/livez`)).status).toBe(200)
      release()
      await eventually(
        async () => (await fetch(`${server.api}/readyz`)).status,
        (status) => status === 200,
      )
      expect(await verdictOf(server, 'web/fra/127.0.4.20')).toBe('up')
    } finally {
      release()
      expect(await server.stop()).toBe(0)
      await origin.close()
    }
  })
})

describe('kinds of checks', () => {
  const HTTPS = '127.0.4.30'
  const TCP = '127.0.4.31'
  let server: TestServer
  let origins: Origin[]
  let folder: string

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'windrose-certificate-'))
    const key = join(folder, 'key.pem')
    const cert = join(folder, 'cert.pem')
    const subject = ['-subj', '/CN=www.gslb.example', '-addext', 'subjectAltName=DNS:www.gslb.example']
    const curve = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes']
    execFileSync('openssl', ['req', '-x509', ...curve, '-keyout', key, '-out', cert, '-days', '2', ...subject], {
      stdio: 'ignore',
    })
    const certificate = { key: readFileSync(key, 'utf8'), cert: readFileSync(cert, 'utf8') }
    const port = await freePort(HTTPS)
    origins = [Origin.https(HTTPS, port, certificate), Origin.tcp(TCP, port, '220 ready\r\n')]
    for (const origin of origins) await origin.open()
    const tls = 'tls: { ca: ca.pem }'
    const configuration = `${SITES}
health: { local_dir: . }
checks:
  right: { type: https, port: ${port}, host: www.gslb.example, ${tls}, ${FAST} }
  wrong: { type: https, port: ${port}, host: api.gslb.example, ${tls}, ${FAST} }
  untrusted: { type: https, port: ${port}, host: www.gslb.example, ${FAST} }
  banner: { type: tcp, port: ${port}, expect_text: "220 ", ${FAST} }
  other: { type: tcp, port: ${port}, expect_text: "SSH-", ${FAST} }
services:
  right: { policy: weighted, checks: [right], pools: { fra: [${HTTPS}] } }
  wrong: { policy: weighted, checks: [wrong], pools: { fra: [${HTTPS}] } }
  untrusted: { policy: weighted, checks: [untrusted], pools: { fra: [${HTTPS}] } }
  banner: { policy: weighted, checks: [banner], pools: { fra: [${TCP}] } }
  other: { policy: weighted, checks: [other], pools: { fra: [${TCP}] } }
zones:
  gslb.example:
    records: gslb.example.zone
    steer: { right: right, wrong: wrong, untrusted: untrusted, banner: banner, other: other }
`
    server = await startServer({
      'windrose.yaml': configuration,
      'gslb.example.zone': ZONE,
      'ca.pem': certificate.cert,
    })
  })

  afterAll(async () => {
    expect(await server.stop()).toBe(0)
    for (const origin of origins) await origin.close()
    rmSync(folder, { recursive: true, force: true })
  })

  test.each([
    ['a certificate that is trusted and for the name', `right/fra/${HTTPS}`, 'up', /200/],
    ['a certificate for another name', `wrong/fra/${HTTPS}`, 'down', /certificate.*(api\.gslb\.example|name)/i],
    ['a certificate from an unknown authority', `untrusted/fra/${HTTPS}`, 'down', /certificate/i],
    ['a TCP server that sends the expected text', `banner/fra/${TCP}`, 'up', /./],
    ['a TCP server that sends another text', `other/fra/${TCP}`, 'down', /before the expected text/],
  ])('%s: %s is %s, with the reason', async (_, id, verdict, reason) => {
    const endpoint = await eventually(
      async () => (await statusOf(server)).endpoints.find((endpoint) => endpoint.id === id),
      (endpoint) => endpoint?.verdict === verdict,
    )
    expect(endpoint?.reason).toMatch(reason)
  })
})
