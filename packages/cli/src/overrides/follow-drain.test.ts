import { CommandFailure } from '@windrose/terminal'
import { awaitCaches, awaitHealth } from './follow-drain.ts'

const override = { id: 'a', target: 'site:fra', outage: ['tax'] }
const FINE = {
  override,
  isInForce: true,
  servers: { have: ['fra/ns1'], missing: [] },
  staying: [],
  retreats: 3,
  sick: [],
  unproven: [],
  excused: [],
  silentSeconds: [],
  checkSeconds: 10,
}
const staying = (service) => ({ staying: [{ service, message: `${service} stays` }] })

/** The server reports `news` from one second until another. Resolves with the second in which the wait ends, and its error. */
async function play(wait, news, from, to) {
  let seconds = 0
  const call = async () => {
    if (seconds < from || seconds >= to) return FINE
    const now = typeof news === 'function' ? news(seconds) : news
    if (now === 'silence') throw new CommandFailure('no server', 3)
    return { ...FINE, ...now }
  }
  const pipeline = { note() {}, nowMs: () => seconds * 1000, sleep: async () => seconds++ }
  return wait(pipeline, [{ id: 'a', client: { call, forgetServer() {} } }]).then(
    (healthy) => `${seconds} done ${healthy?.excused}`,
    ({ message }) => `${seconds} ${message}`,
  )
}

test.each([
  [staying('tax'), 0, 99, /^32 done/],
  [
    { override: { ...override, team: 'shop' }, staying: [{ service: 'tax', message: 'x', defeatsPlatform: true }] },
    5,
    99,
    /^5 .*refused: x/,
  ],
  [staying('web'), 32, 33, /^32 .*refused: web stays/],
  [{ isInForce: false }, 5, 99, /^5 .*somebody has ended it/],
  [{ servers: { missing: ['sin/ns3'] } }, 5, 99, /^14 .*has not reached sin/],
  [{ servers: { missing: ['sin/ns3'] } }, 5, 8, /^40 done/],
  [{ servers: { have: ['fra/ns1', 'sin/ns3'], missing: [] } }, 10, 99, /^42 done/],
  [{ retreats: 4 }, 10, 99, /^42 done/],
  ['silence', 5, 20, /^52 done/],
  ['silence', 5, 99, /^65 no server/],
])('the wait for a TTL of 30 s, with %j from second %d to %d, ends as %s', async (news, from, to, end) => {
  expect(await play((...given) => awaitCaches(...given, 30), news, from, to)).toMatch(end)
})

test.each([
  [0, 0, /^10 done/],
  [9, 20, /^21 done/],
  [9, 99, /^60 not healthy after 60 s: web\/fra/],
])('the wait for a pool that is down from second %d to %d ends as %s', async (from, to, end) => {
  expect(await play((...given) => awaitHealth(...given, 60_000), { sick: ['web/fra'] }, from, to)).toMatch(end)
})

const unproven = (fails) => ({ unproven: [{ pool: 'web/fra', message: 'it fails 3', fails }] })

test.each([
  ['is proven after failures', unproven(true), 40, /^41 done $/],
  ['fails a share', unproven(true), 99, /^60 not healthy after 60 s: it fails 3/],
  [
    'fails a share until its drain expires',
    (s) => (s < 30 ? unproven(true) : { isInForce: false }),
    99,
    /^30 not healthy/,
  ],
  ['has too few probes', unproven(false), 99, /^61 done it fails 3; --timeout/],
  ['fails a share until its server changes', (s) => (s === 58 ? 'silence' : unproven(s < 58)), 99, /^60 not healthy/],
  ['has the drain of a killed deploy', (s) => ({ silentSeconds: [s + 2] }), 28, /^28 done/],
  ['has the drain of a running deploy', (s) => ({ silentSeconds: [s % 5] }), 99, /^10 done/],
])('the wait for a pool that %s ends in time', async (_, news, to, end) => {
  expect(await play((...given) => awaitHealth(...given, 60_000), news, 0, to)).toMatch(end)
})
