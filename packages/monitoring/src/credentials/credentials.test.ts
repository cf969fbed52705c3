import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { CertificateWatch, filesOfChecks, filesOfStores, SCAN_MS } from '@windrose/core'
import { openStore } from '@windrose/server/host/open-store'
import { ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG } from '@windrose/server/testing/server'
import { realMachine } from '@windrose/system'
import { createAuthority } from '../../../agent/src/testing/certificates.ts'
import { freePort } from '../../../store/src/testing/free-port.ts'
import { RedisServer } from '../../../store/src/testing/redis-server.ts'
import { until } from '../../../store/src/testing/until.ts'

const DAY_MS = 86_400_000
const NOW = Date.now()
const authority = createAuthority()
const foreign = createAuthority()
const endingIn = (days, by = authority) =>
  by.issueBetween('IP:127.0.0.1', NOW + (days - 90) * DAY_MS, NOW + days * DAY_MS)
const daysLeft = ({ ends }) =>
  [...new Set(ends.map(({ endsAt }) => Math.round((endsAt - NOW) / DAY_MS)))].sort((a, b) => a - b)

function write(name, ...parts) {
  writeFileSync(join(authority.directory, name), parts.join(''))
  return join(authority.directory, name)
}

let fleet: ProbingFleet
beforeEach(() => {
  fleet = new ProbingFleet()
})
afterEach(() => fleet.close())
afterAll(() => {
  authority.remove()
  foreign.remove()
})

async function notesSoon(server) {
  await fleet.clock.advance(3 * SCAN_MS)
  return server.fleet.problems.listNotes('sent').filter(({ kind }) => kind === 'credential_expires')
}

function token(life, left) {
  const at = (days) => new Date(fleet.clock.wallMs() + days * DAY_MS).toISOString()
  return { name: 'ci', role: 'read', sha256: '', expires: at(left), issued: life && at(left - life) }
}

test.each([
  [90, 15.1, 0],
  [90, 14.9, 1],
  [3650, 30.1, 0],
  [3650, 29.9, 1],
  [7, 1, 1],
  [6.9, -1, 0],
  [90, -400, 1],
  [undefined, 31, 0],
  [undefined, 29, 1],
])('A12: a token for %s days with %s days left makes %i tickets', async (life, left, count) => {
  const server = await fleet.start('ns1', CONFIG)
  server.tokens.set([token(life, left), { name: 'endless', role: 'read', sha256: '' }])
  expect(await notesSoon(server)).toHaveLength(count)
  const gauge = server.metrics.collect().find(({ name }) => name === 'windrose_credentials_expiring')
  expect(gauge.samples).toMatchObject([{ value: count }])
})

test("a team's token is about that team, is logged before and after its end, and is reported until it is revoked", async () => {
  const server = await fleet.start('ns1', CONFIG)
  server.tokens.set([{ ...token(90, (4 * SCAN_MS) / DAY_MS), team: 'shop' }])
  await notesSoon(server)
  expect(await notesSoon(server)).toMatchObject([{ subject: 'token ci', about: { team: 'shop' } }])
  const logged = server.lines.flatMap(({ event, msg }) => (event === 'credential_expires' ? msg.split(' on ')[0] : []))
  expect(logged).toEqual(['token ci expires', 'token ci expired'])
  server.tokens.set([])
  expect(await notesSoon(server)).toEqual([])
})

test('servers report the certificates of agents, once for all agents and at most 20, until they are renewed', async () => {
  const server = await fleet.start('ns1', CONFIG)
  const end = { title: 'certificate', dueAt: 0, endsAt: fleet.clock.wallMs() }
  fleet.agentCertificates = Array.from({ length: 21 }, (_, i) => ({ ...end, subject: `${i}` }))
  const stops = ['iad', 'sin'].map((name) => fleet.startAgent(name))
  const notes = await notesSoon(server)
  expect(notes).toHaveLength(20)
  expect(notes[0].message).toContain(`agent ${notes[0].about.machine}: certificate expired on `)
  for (const stop of stops) await stop()
  expect(await notesSoon(server)).toEqual(notes)
  fleet.agentCertificates = []
  for (const name of ['iad', 'sin']) fleet.startAgent(name)
  await fleet.clock.advance(30_000)
  expect(await notesSoon(server)).toEqual([])
})

test('the certificate that the API presents has the same subject on all servers, wherever its file is', async () => {
  const now = fleet.clock.wallMs()
  const text = `${authority.issueBetween('IP:127.0.0.1', now - 89 * DAY_MS, now + DAY_MS).cert}`
  const servers = [await fleet.start('ns1', CONFIG), await fleet.start('ns2', CONFIG)]
  for (const server of servers) server.apiCertificate.set({ file: `${server.self.name}.crt`, text })
  const [first] = await notesSoon(servers[0])
  const [second] = await notesSoon(servers[1])
  expect(first.message).toMatch(/^certificate "test" for the control API in ns1.crt expires on .* UTC: replace it$/)
  expect(second.subject).toBe(first.subject)
})

test('of a bundle, only the authority in use and the last one to expire count', async () => {
  const caFile = write(
    'bundle',
    endingIn(-5, foreign).cert,
    readFileSync(authority.caFile),
    endingIn(900, foreign).cert,
  )
  const scan = (access) => new CertificateWatch(realMachine, [], undefined).scan(filesOfStores([access]))
  expect(daysLeft(await scan({ caFile }))).toEqual([900])
  expect(daysLeft(await scan({ caFile, certFile: endingIn(50).certFile }))).toEqual([50, 365, 900])
})

test('a file that is damaged or missing keeps its end, until it has a new certificate', async () => {
  const watch = new CertificateWatch(realMachine, [], undefined)
  const certFile = write('client', endingIn(-1).cert)
  const scan = () => watch.scan(filesOfStores([{ certFile }]))
  const { ends } = await scan()
  write('client', 'damaged')
  expect(await scan()).toEqual({ ends, unreadable: [certFile] })
  rmSync(certFile)
  expect(daysLeft(await scan())).toEqual([-1])
  write('client', '\ufeff', `${endingIn(80).cert}`.replaceAll('\n', '\r\n'))
  expect(daysLeft(await scan())).toEqual([80])
})

test('the client certificates of checks are read, but only in the local directory', async () => {
  const [first, second] = [1, 2].map((days) => basename(endingIn(days).certFile))
  const checks = [{ certFile: first }, { tls: { certFile: second } }, { certFile: endingIn(3, foreign).certFile }, {}]
  const watch = new CertificateWatch(realMachine, [], authority.directory)
  expect(daysLeft(await watch.scan(filesOfChecks(checks)))).toEqual([1, 2])
})

test("a store's certificate is seen if it has expired, if it is renewed under an open connection, and while the store is down", async () => {
  const port = await freePort()
  const settings = ({ certFile, keyFile }, dashes = '') => [
    `${dashes}tls-cert-file`,
    certFile,
    `${dashes}tls-key-file`,
    keyFile,
  ]
  const redis = await RedisServer.start([
    '--tls-port',
    `${port}`,
    '--tls-auth-clients',
    'no',
    ...settings(endingIn(-1), '--'),
  ])
  const access = { url: `rediss://127.0.0.1:${port}`, caFile: authority.caFile }
  const store = openStore(realMachine, access, { namespace: 'a', name: 'a' })
  const admin = redis.client()
  let passedMs = 0
  const clock = { ...realMachine.clock, monotonicMs: () => passedMs }
  const watch = new CertificateWatch({ ...realMachine, clock }, [store], undefined)
  const scan = async () => {
    passedMs += 2 * SCAN_MS
    return daysLeft(await watch.scan(filesOfStores([access])))
  }
  try {
    expect(await scan()).toEqual([-1, 365])
    for (const days of [1, 80]) {
      await admin.config('SET', ...settings(endingIn(days)))
      await until(() => store.link.up)
      expect(await scan()).toEqual([days, 365])
    }
    admin.disconnect()
    await redis.kill()
    await until(() => !store.link.up)
    expect(await scan()).toEqual([80, 365])
  } finally {
    admin.disconnect()
    await Promise.all([store.close(), redis.stop()])
  }
})
