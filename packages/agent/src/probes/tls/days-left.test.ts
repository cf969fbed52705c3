import { createServer } from 'node:https'
import { createHierarchy } from '../../testing/hierarchy.ts'
import { runProbe, useServers } from '../../testing/served.ts'

const DAY_MS = 86_400_000
const extensions = ['subjectAltName=IP:127.0.0.1']
const made = createHierarchy({
  root: {},
  middle: { by: 'root' },
  leaf: { by: 'middle', extensions },
  old: { to: 30 },
  other: {},
  'ending-root': { as: 'root', to: 2 },
  'ending-v1-root': { as: 'root', to: 2, extensions: [] },
  'ending-middle': { as: 'middle', by: 'root', to: 2 },
  'ending-leaf': { by: 'middle', to: 3, extensions },
  'ending-cross': { as: 'root', by: 'old', to: 2 },
  cross: { as: 'root', by: 'other' },
  expired: { to: -1, extensions },
})
const { listen } = useServers()
afterAll(() => made.remove())

const serve = (sent: string) => createServer(made.identity(sent), (_, response) => response.end())
const warningOf = ({ outcome, degraded, reason }) => {
  expect([outcome, degraded]).toEqual(['success', reason.includes('; ')])
  return reason.split('; ')[1]?.replace(/ on \d{4}-\d\d-\d\d$/, '')
}

describe.each([true, false])('with verify: %s', (verify) => {
  test.each([
    ['leaf middle', 'root', undefined],
    ['ending-leaf middle', 'root', 'certificate expires'],
    ['leaf ending-middle', 'root', 'CA certificate "middle" expires'],
    ['leaf other ending-middle', 'root', 'CA certificate "middle" expires'],
    ['ending-leaf ending-middle', 'root', 'CA certificate "middle" expires'],
    ['leaf middle', 'ending-root', 'CA certificate "root" expires'],
    ['leaf middle', 'ending-v1-root', 'CA certificate "root" expires'],
    ['leaf middle cross', 'other ending-root', 'CA certificate "root" expires'],
    ['leaf middle ending-cross', 'old', 'CA certificate "root" expires'],
    ['leaf middle', 'ending-middle', 'CA certificate "middle" expires'],
    ['leaf middle ending-cross', 'old root', undefined],
    ['leaf ending-middle', 'leaf', undefined],
    ['ending-leaf ending-middle', 'ending-leaf', 'certificate expires'],
    ['leaf middle old', 'root', undefined],
    ['leaf middle ending-root', 'root', undefined],
    ['leaf middle', 'ending-root root', undefined],
    ['leaf middle', 'ending-root middle', undefined],
  ])('min_days_left judges the chain from "%s" to the authorities "%s": %s', async (sent, ca, warning) => {
    const check = { port: await listen(serve(sent)), verify, caFile: made.write(made.pem(ca)), minDaysLeft: 21 }
    expect(warningOf(await runProbe({ type: 'tls', ...check }))).toBe(warning)
  })
})

test.each([
  ['leaf ending-middle', 21, 'CA certificate "middle" expires'],
  ['expired', 21, 'certificate expired'],
  ['expired', 0, undefined],
  ['expired', undefined, undefined],
])('without verification or authorities, "%s" with min_days_left %s gives: %s', async (sent, minDaysLeft, warning) => {
  const port = await listen(serve(sent))
  expect(warningOf(await runProbe({ type: 'https', port, verify: false, minDaysLeft }))).toBe(warning)
})

test('every new connection gets the chain, although the server offers to resume its session', async () => {
  const server = serve('leaf ending-middle')
  const resumed = []
  server.on('secureConnection', (socket) => resumed.push(socket.isSessionReused()))
  const check = {
    type: 'https',
    port: await listen(server),
    verify: true,
    caFile: made.write(made.pem('root')),
  } as const
  expect(warningOf(await runProbe(check))).toBe('CA certificate "middle" expires')
  expect(warningOf(await runProbe(check))).toBe('CA certificate "middle" expires')
  server.setSecureContext(made.identity('leaf middle'))
  expect(warningOf(await runProbe(check))).toBeUndefined()
  expect(resumed).toEqual([false, false, false])
})

test('a kept connection is degraded as soon as its chain has too few days left', async () => {
  const server = serve('leaf ending-middle')
  server.keepAliveTimeout = 0
  let connections = 0
  server.on('connection', () => connections++)
  const check = { port: await listen(server), verify: true, caFile: made.write(made.pem('root')), minDaysLeft: 1 }
  let timeMs = Date.now()
  const surroundings = { now: () => timeMs }
  const probeOn = async (idle) => {
    const reuse = { idle, left: undefined }
    const result = await runProbe({ type: 'https', ...check }, '127.0.0.1', undefined, surroundings, { reuse })
    return { warning: warningOf(result), left: reuse.left }
  }
  const first = await probeOn(undefined)
  timeMs += 1.5 * DAY_MS
  const second = await probeOn(first.left)
  second.left.close()
  expect([first.warning, second.warning, connections]).toEqual([undefined, 'CA certificate "middle" expires', 1])
})
