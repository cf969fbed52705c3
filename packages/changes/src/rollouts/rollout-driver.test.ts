import { realCompression } from '@windrose/server/host/real-host'
import { PatientClock } from '@windrose/server/testing/patient-clock'
import { CONFIG, openFixture, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { compressRevision, RevisionCache } from './revision-cache.ts'
import { RolloutPeers } from './rollout-peers.ts'
import { nextRollout } from './step-rollouts.ts'

const FLEET = CONFIG.replace(/^(listen|state_dir|geo):.*\n/gm, '')
const pack = (text = FLEET) =>
  compressRevision(realCompression, { files: { 'windrose.yaml': text, 'gslb.zone': ZONE } })
const ASKED = { kind: 'apply', author: 'ann', reason: '', plan: '' }
let server
let clock
let peers

beforeEach(async () => {
  clock = new PatientClock()
  server = await openFixture(`${CONFIG}revisions: on\n`, { clock, host: { compression: clock.compression } })
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  peers = []
  jest.spyOn(RolloutPeers.prototype, 'all', 'get').mockImplementation(() => peers)
  server.lifecycle.run()
})

afterEach(async () => {
  jest.restoreAllMocks()
  await server.close()
})

const peer = (reported, more = {}) => ({
  server: 'iad/ns2',
  takesPart: true,
  isLost: false,
  reported: { ledger: [], serving: null, ...reported },
  ...more,
})
const own = () => server.rollouts.list().servers[0]
const problems = (kind) => server.fleet.problems.all.filter((problem) => problem.kind === kind)

/** Another server tells of a rollout that it has passed. */
function hear(content, facts = {}) {
  const rollout = nextRollout([], { ...ASKED, id: 'x', content, first: 'iad/ns2', at: 0 })
  peers = [peer({ ledger: [{ ...rollout, agreed: ['iad/ns2'], ...facts }], serving: content })]
}

test('only a living server that takes part holds up the turn of a team', () => {
  const { rollouts } = server
  const waiter = rollouts.turns.join('shop', server.fleet.clock.now())
  const seen = [{}, { isLost: true }, { takesPart: false }, { reported: undefined }].map((state) => {
    peers = [peer({ waiting: [{}] }, state)]
    return rollouts.isDue(waiter)
  })
  expect(seen).toEqual([false, true, true, true])
})

test('a rollout waits for no server that is lost or takes no part', async () => {
  peers = [peer({}, { isLost: true }), peer({}, { server: 'ams/ns3', takesPart: false })]
  const packed = await pack()
  await server.rollouts.begin({ ...ASKED, content: packed.hash }, packed)
  await clock.until(() => server.rollouts.ledger[0].agreed.length > 0)
  expect(server.rollouts.list().rollouts[0].phase).toBe('done')
})

test.each([
  ['runs', {}],
  ['is done', { doneAt: 1 }],
])('a server says that it lacks the revision of a rollout that %s, until another offers it', async (_, facts) => {
  const packed = await pack()
  hear(packed.hash, facts)
  await clock.until(() => own().problem !== undefined)
  expect(own().problem).toBe('lacks the revision of rollout x: no server offers it')
  jest.spyOn(RolloutPeers.prototype, 'fetch').mockResolvedValue(packed)
  await clock.until(() => server.rollouts.list().settled)
  expect(server.reloader.applied).toEqual(packed.revision)
})

test('a server aborts a rollout whose revision it refuses, and names the first error', async () => {
  const packed = await pack(`${FLEET}nonsense: 1\n`)
  jest.spyOn(RolloutPeers.prototype, 'fetch').mockResolvedValue(packed)
  hear(packed.hash)
  await clock.until(() => server.rollouts.ledger[0]?.aborted !== undefined)
  expect(server.rollouts.ledger[0].aborted).toMatchObject({
    by: server.id,
    why: expect.stringMatching(/^refused: .*: .*nonsense/),
  })
})

test('a server that refuses the revision in force tries it again after five minutes, or after a reload', async () => {
  const packed = await pack(`${FLEET}nonsense: 1\n`)
  jest.spyOn(RolloutPeers.prototype, 'fetch').mockResolvedValue(packed)
  const apply = jest.spyOn(server.reloader, 'apply')
  hear(packed.hash, { doneAt: 1 })
  await clock.until(() => own().problem !== undefined)
  expect(own().problem).toMatch(/^refuses the revision of rollout x: /)
  const triesAfter = async (ms) => {
    const now = server.fleet.clock.now() + ms
    jest.spyOn(server.fleet.clock, 'now').mockReturnValue(now)
    await server.rollouts.untilBack()
    return apply.mock.calls.length
  }
  expect([await triesAfter(290_000), await triesAfter(10_000)]).toEqual([1, 2])
  await server.reloader.reload('api')
  expect(await triesAfter(0)).toBe(3)
})

test('a living server that does not serve what it should is a problem after ten seconds', async () => {
  peers = [peer({ problem: 'lacks it' }), peer({ problem: 'lacks it' }, { server: 'ams/ns3', isLost: true })]
  await clock.advance(6000)
  expect(problems('revision_not_served')).toEqual([])
  await clock.advance(8000)
  expect(problems('revision_not_served')).toMatchObject([
    { level: 'error', subject: 'iad/ns2', message: 'server iad/ns2 lacks it' },
  ])
})

test('rollouts that cannot be saved are a problem, and are saved ten seconds later', async () => {
  const keep = jest.spyOn(RevisionCache.prototype, 'keep').mockRejectedValueOnce(new Error('no space'))
  hear(null, { doneAt: 1 })
  await clock.until(() => keep.mock.calls.length > 0)
  await clock.advance(9900)
  expect(keep).toHaveBeenCalledTimes(1)
  expect(problems('revision_not_saved')).toMatchObject([{ level: 'warn', message: expect.stringMatching(/no space$/) }])
  await clock.advance(100)
  await server.rollouts.settled()
  expect(keep).toHaveBeenCalledTimes(2)
  expect(problems('revision_not_saved')).toEqual([])
})

describe('a change beside teams, on a server that has heard of the revision in force, and lacks it', () => {
  async function ask() {
    const packed = await pack()
    hear(packed.hash, { doneAt: 1, heads: {} })
    await clock.until(() => own().problem !== undefined)
    const askedAt = clock.monotonicMs()
    const asked = { packed, waitedMs: () => clock.monotonicMs() - askedAt }
    const keep = (outcome) => Object.assign(asked, { outcome })
    server.rollouts.obtainInForce().then(keep, keep)
    return asked
  }

  test('goes on when another server offers the revision', async () => {
    const asked = await ask()
    await clock.until(() => asked.waitedMs() > 2000)
    jest.spyOn(RolloutPeers.prototype, 'fetch').mockResolvedValue(asked.packed)
    await clock.until(() => asked.outcome !== undefined)
    expect(asked.outcome).toEqual(asked.packed.revision)
  })

  test('is refused if no server offers the revision in time', async () => {
    const asked = await ask()
    await clock.until(() => asked.outcome !== undefined)
    expect(asked.outcome).toMatchObject({ status: 503, message: expect.stringContaining('ask another server') })
  })
})
