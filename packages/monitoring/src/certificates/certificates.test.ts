import { NO_ANSWER, ProbingFleet } from '@windrose/server/testing/probing-fleet'
import { CONFIG, type ServerFixture } from '@windrose/server/testing/server'
import { openTeams } from '@windrose/server/testing/teams'

const TLS = CONFIG.replace('type: tcp', 'type: tls')
const DEGRADED = { degraded: true, reason: 'certificate expires on 2030-01-01' }
const EXPIRING = { ...DEGRADED, isExpiring: true }

let fleet: ProbingFleet
beforeEach(() => {
  fleet = new ProbingFleet()
})
afterEach(() => fleet.close())

async function problemsSoon(server: ServerFixture) {
  await fleet.clock.advance(30_000)
  return server.fleet.problems.all.filter(({ kind }) => kind === 'certificate_expires')
}

test('certificates that expire soon are one problem of their service, until they are renewed', async () => {
  fleet.resultOf = (_, { address }) => (address === '192.0.2.2' ? {} : EXPIRING)
  const server = await fleet.start('ns1', TLS)
  const message = expect.stringMatching(/^web needs a new certificate at 2 endpoints \(web\/fra\/.* on 2030-01-01\)$/)
  expect(await problemsSoon(server)).toMatchObject([{ level: 'warn', subject: 'web', message }])
  fleet.resultOf = () => NO_ANSWER
  expect(await problemsSoon(server)).toHaveLength(1)
  fleet.resultOf = () => ({})
  expect(await problemsSoon(server)).toEqual([])
})

test('an endpoint that is degraded for another cause is not this problem, whatever its reason says', async () => {
  fleet.resultOf = () => DEGRADED
  expect(await problemsSoon(await fleet.start('ns1', TLS))).toEqual([])
})

test('a server reports a certificate that only another vantage can see', async () => {
  fleet.resultOf = (server) => (server === 'ns1' ? NO_ANSWER : EXPIRING)
  await fleet.start('ns2', TLS)
  expect(await problemsSoon(await fleet.start('ns1', TLS))).toMatchObject([{ subject: 'web' }])
})

test('only the team that owns the service sees the problem in its status', async () => {
  const { server, close } = await openTeams([])
  server.fleet.problems.set('certificate_expires', [
    { level: 'warn', subject: 'jobs', about: { services: ['jobs'] }, message: '' },
  ])
  const shown = ['shop', 'mail'].filter((team) =>
    server.status.summary('', team).problems.some(({ kind }) => kind === 'certificate_expires'),
  )
  await close()
  expect(shown).toEqual(['shop'])
})
