import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { type Dug, dig } from '../support/dig.ts'
import { Origin } from '../support/origins.ts'
import { eventually, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric, verdictOf } from '../support/status.ts'
import { SINGAPORE, THREE_SITES, ZONE } from '../support/zone.ts'

const ENDPOINT = '127.0.4.40'

describe('a signed zone', () => {
  const keys = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
  let origin: Origin
  let server: TestServer

  beforeAll(async () => {
    const port = await freePort(ENDPOINT)
    origin = Origin.http(ENDPOINT, port)
    await origin.open()
    expect((await windrose('keys', 'dnssec', 'generate', 'gslb.example', '--dir', keys)).code).toBe(0)
    // The endpoint is down after 35 s of failures, which is longer than the longest TTL.
    const check = `{ type: http, port: ${port}, interval: 2s, fast_interval: 1s, timeout: 900ms, jitter: 0, fall: 35 }`
    const configuration = THREE_SITES.replace('services:', `checks: { http: ${check} }\nservices:`)
      .replace('ttl: 30s', 'ttl: { max: 30s, min: 1s }\n    checks: [http]')
      .replace(/192\.0\.2\.10.*/, `${ENDPOINT}]`)
      // These are probed too, and nothing listens there.
      .replace(/198\.51\.100\.10.*/, '127.0.4.41, "::1"]')
      .replace(SINGAPORE, '127.0.4.42')
      .replace('records: gslb.example.zone', `records: gslb.example.zone\n    dnssec: { keys: ${keys} }`)
    server = await startServer({ 'windrose.yaml': configuration, 'gslb.example.zone': ZONE })
  })

  afterAll(async () => {
    expect(await server.stop()).toBe(0)
    await origin.close()
    rmSync(keys, { recursive: true })
  })

  const ask = (): Promise<Dug> => dig('127.0.0.1', server.port, 'www.gslb.example', '+dnssec', '+subnet=81.2.69.0/24')
  const ttlOf = ({ answer }: Dug): number => Number(answer[0]!.split(' ')[1])
  const signatureOf = ({ answer }: Dug): string =>
    answer
      .find((line) => line.includes(' RRSIG '))!
      .split(' ')
      .at(-1)!

  test('gets no new signature for failed probes that change only the TTL, or for a reload', async () => {
    const first = await eventually(ask, (dug) => dug.answer.length === 2 && ttlOf(dug) === 30)
    const signatures = await metric(server, 'windrose_dnssec_signatures_total')
    expect(signatures).toBe(1)
    await origin.close()
    const later = await eventually(ask, (dug) => ttlOf(dug) < 30)
    expect(await verdictOf(server, `web/fra/${ENDPOINT}`)).toBe('up')
    expect(signatureOf(later)).toBe(signatureOf(first))
    expect((await server.verb('reload')).code).toBe(0)
    expect(signatureOf(await ask())).toBe(signatureOf(first))
    expect(await metric(server, 'windrose_dnssec_signatures_total')).toBe(signatures)
  })
})
