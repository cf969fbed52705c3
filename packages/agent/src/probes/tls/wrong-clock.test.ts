import { createServer } from 'node:https'
import { NOT_BEFORE_MS } from '@windrose/system'
import { createAuthority } from '../../testing/certificates.ts'
import { runProbe, useServers } from '../../testing/served.ts'
import { checkCertificateDates } from './certificate-dates.ts'

const DAY_MS = 86_400_000
const { listen } = useServers()
const authority = createAuthority()
const stranger = createAuthority()
afterAll(() => {
  authority.remove()
  stranger.remove()
})

const day = (number: number) => NOT_BEFORE_MS + number * DAY_MS
const NO_DATE = Number.NaN

test.each([
  ['is before the build', -700, false, NO_DATE, 'success'],
  ['is before the build, and the reply is in time', -700, false, 150, 'success'],
  ['is before the build, as is that of the server', -700, false, -700, 'success'],
  ['is before the build, and the reply is too late', -700, false, 250, 'failure'],
  ['is before the build, and the reply is too early', -700, false, 50, 'failure'],
  ['is too early, and nothing contradicts it', 50, false, NO_DATE, 'failure'],
  ['is too early, and the reply is in time', 50, false, 150, 'success'],
  ['is too early and doubted', 50, true, NO_DATE, 'success'],
  ['is too late, and only the reply contradicts it', 250, false, 150, 'failure'],
  ['is too late and doubted, and the reply is in time', 250, true, 150, 'success'],
  ['is too late and doubted, and the reply is too late', 900, true, 250, 'failure'],
  ['is too late and doubted, and there is no other time', 250, true, NO_DATE, 'inconclusive'],
])(
  'if the clock %s (day %i, %s, reply of day %d), the dates of a certificate are a %s',
  (_, own, isDoubted, reply, outcome) => {
    const checked = checkCertificateDates({ from: day(100), to: day(200) }, { timeMs: day(own), isDoubted }, day(reply))
    expect(checked.outcome).toBe(outcome)
  },
)

/** OpenSSL reads the machine's clock, so it is the certificate and the server that are in the future here. */
async function serveFuture(issuer = authority, names = 'IP:127.0.0.1', dateInDays = 40) {
  const requests: unknown[] = []
  const identity = issuer.issueBetween(names, Date.now() + 30 * DAY_MS, Date.now() + 60 * DAY_MS)
  const server = createServer(identity, (request, response) => {
    requests.push(request.url)
    response.setHeader('date', new Date(Date.now() + dateInDays * DAY_MS).toUTCString()).end()
  })
  return { check: { port: await listen(server), verify: true, caFile: authority.caFile }, requests }
}

const probeDoubted = (check) => runProbe(check, '127.0.0.1', undefined, { isClockDoubted: () => true })

test('an https check goes by the Date of the reply when the clock is behind, and is degraded', async () => {
  expect(await runProbe({ type: 'https', ...(await serveFuture()).check })).toMatchObject({
    outcome: 'success',
    degraded: true,
    reason: 'status 200; the prober\u2019s clock is wrong: certificate checked by the Date header',
  })
})

test.each([
  [0, /^certificate is not valid before/],
  [70, /^certificate expired on/],
])(
  'an https check fails if the certificate is not valid at the Date of the reply, in %i days',
  async (days, reason) => {
    const { check } = await serveFuture(authority, 'IP:127.0.0.1', days)
    const result = await probeDoubted({ type: 'https', ...check })
    expect(result).toMatchObject({ outcome: 'failure', reason: expect.stringMatching(reason) })
  },
)

test('a tls check accepts a certificate that is not yet valid only if the clock is doubted', async () => {
  const check = { type: 'tls', ...(await serveFuture()).check } as const
  expect(await runProbe(check)).toMatchObject({ outcome: 'failure' })
  const doubted = await probeDoubted(check)
  expect(doubted).toMatchObject({ outcome: 'success', degraded: true })
  expect(doubted).not.toHaveProperty('isExpiring')
})

test('a wrong clock does not excuse a wrong name or an unknown authority, and such a server gets no request', async () => {
  const misnamed = await serveFuture(authority, 'DNS:other.test')
  const untrusted = await serveFuture(stranger)
  expect(await probeDoubted({ type: 'https', ...misnamed.check })).toMatchObject({
    outcome: 'failure',
    reason: 'certificate is for other.test, not 127.0.0.1',
  })
  expect(await runProbe({ type: 'https', ...untrusted.check })).toMatchObject({ outcome: 'failure' })
  expect(await probeDoubted({ type: 'https', ...untrusted.check })).toMatchObject({ outcome: 'inconclusive' })
  expect([...misnamed.requests, ...untrusted.requests]).toEqual([])
})

test('a certificate that had expired before the program was built fails whatever the clock says', async () => {
  const port = await listen(createServer(authority.issueBetween('IP:127.0.0.1', day(-90), day(-1))))
  const check = { type: 'tls', port, verify: true, caFile: authority.caFile } as const
  expect(await runProbe(check, '127.0.0.1', undefined, { now: () => day(-30) })).toMatchObject({
    outcome: 'failure',
    reason: expect.stringMatching(/^certificate expired on/),
  })
})
