import { openSickFleet } from '@windrose/server/testing/sick-fleet'

const FRA = '10.0.1.1'
const FRA2 = '10.0.1.2'
const IAD = '10.0.2.1'

let world: Awaited<ReturnType<typeof openSickFleet>>
afterEach(() => world.close())

async function open(pool = FRA, edit = undefined) {
  world = await openSickFleet(`policy: failover, pools: { fra: [${pool}], iad: [${IAD}] }`, edit)
}

async function fail(shares, seconds = 0) {
  world.share = (address) => shares[address] ?? 0
  await world.pass(seconds)
}

const deploy = async (target = 'web/fra') => (await world.api.post('/api/v1/deploys', { target, reason: 'x' })).json()

/** Asks as the command does, until all is proven or the time is over. */
async function check({ override: { id } }, limit = 90) {
  for (let seconds = 0; ; seconds++) {
    const body = (await world.api.post(`/api/v1/deploys/${id}/check`, { isFirst: seconds === 0 })).json()
    if (body.sick.length + body.unproven.length === 0 || seconds === limit) return { ...body, seconds }
    await world.pass(1)
  }
}

test.each([
  ['with quick samples', '', 15, 20],
  ['without them', ', quick_samples: off', 45, 50],
])('a good release is proven %s', async (_, key, least, most) => {
  await open(FRA, (config) => config.replace('when_unreliable: avoid', `$&${key}`))
  const { seconds, excused } = await check(await deploy())
  expect([seconds >= least && seconds <= most ? 'in time' : seconds, excused]).toEqual(['in time', []])
})

test('a release that fails a share is not proven, also at the second attempt, but its repair is', async () => {
  await open()
  const first = await deploy()
  await fail({ [FRA]: 0.3 })
  const failing = [
    { pool: 'web/fra', fails: true, message: expect.stringMatching(/^web\/fra fails \d+ of \d+ probes$/) },
  ]
  expect((await check(first)).unproven).toEqual(failing)
  expect((await check(await deploy())).unproven).toEqual(failing)
  await fail({})
  expect(await check(first)).toMatchObject({ unproven: [], excused: [] })
})

test('the observation ends before the drain expires, and says so', async () => {
  await open()
  const made = (
    await world.api.post('/api/v1/deploys', { target: 'web/fra', reason: 'x', for: '50s', linger: '0s' })
  ).json()
  await world.pass(35)
  expect(await check(made)).toMatchObject({ isInForce: true, excused: [expect.stringContaining('leaves no time')] })
})

test('a restart that begins after the command has ended counts as no failure', async () => {
  await open()
  const made = await deploy()
  const endedAt = world.server.fleet.clock.now()
  world.share = (address) =>
    Number(address === FRA && Math.abs(world.server.fleet.clock.now() - endedAt - 20_000) < 12_000)
  const { seconds } = await check(made)
  expect([seconds > 32, seconds < 60]).toEqual([true, true])
})

test.each([
  [{ [FRA]: 0.2, [IAD]: 0.2 }, { [FRA]: 0.2, [IAD]: 0.2 }, true],
  [{ [FRA]: 0.2, [IAD]: 0.2 }, { [FRA]: 0.45, [IAD]: 0.45 }, false],
  [{ [FRA]: 0.2 }, { [FRA]: 0.2 }, false],
  [{}, { [FRA]: 0.2, [IAD]: 0.2 }, false],
  [{ [FRA]: 1, [IAD]: 1 }, { [FRA]: 0.2, [IAD]: 1 }, true],
])(
  'with the shares %j before a deploy and %j after it, the failures are excused: %s',
  async (before, after, isExcused) => {
    await open()
    await fail(before, 240)
    const made = await deploy()
    await fail(after)
    const { unproven, excused } = await check(made)
    expect([unproven.map(({ fails }) => fails), excused]).toEqual(
      isExcused ? [[], [expect.stringMatching(/^web\/fra fails .* not more than before .* serve now/)]] : [[true], []],
    )
  },
)

test('a machine that its pool had left out is named and excused, unless it is the target', async () => {
  await open(`${FRA}, ${FRA2}`)
  await fail({ [FRA2]: 0.4 }, 60)
  const pool = await deploy()
  const machine = await deploy(`web/fra/${FRA2}`)
  expect(await check(pool)).toMatchObject({ unproven: [], excused: [expect.stringContaining(`${FRA2} was failing`)] })
  expect((await check(machine)).unproven).toMatchObject([{ fails: true }])
})

test('a deploy does not move clients from a sound pool to an unreliable one, but the other way', async () => {
  await open()
  await fail({ [IAD]: 0.4 }, 60)
  expect(await deploy()).toMatchObject({ status: 409, detail: expect.stringContaining(`web/iad/${IAD} is unreliable`) })
  expect(await deploy('web/iad')).toHaveProperty('override')
})

test.each([
  [IAD, undefined],
  ['10.0.3.1', 409],
])('with %s unreliable, the refusal of a deploy is %s, by where its clients really go', async (sick, status) => {
  // The file lists iad first, but sin is the neighbour of fra.
  const edit = (config) =>
    config
      .replace(/( {2}fra: .*\n)( {2}iad: .*\n)/, '$2$1')
      .replace('when_unreliable: avoid', 'when_unreliable: note')
      .replace('[1.35, 103.99], country: SG', '[50.11, 8.68], country: DE')
  world = await openSickFleet(`policy: nearest, pools: { iad: [${IAD}], fra: [${FRA}], sin: [10.0.3.1] }`, edit)
  await fail({ [sick]: 0.4 }, 240)
  expect((await deploy()).status).toBe(status)
})

test('a pool that half works is not deployed while the other one is dead', async () => {
  await open()
  await fail({ [FRA]: 0.4, [IAD]: 1 }, 40)
  expect(await deploy()).toMatchObject({ status: 409, detail: expect.stringContaining('is down') })
})

test.each([
  [0.3, IAD],
  [0.01, FRA],
])(
  'if a pool has failed under a drain, and fails a share of %d after it, its clients get %s',
  async (share, address) => {
    await open()
    const { override } = await deploy()
    await fail({ [FRA]: 0.3 }, 90)
    await fail({ [FRA]: share }, 5)
    await world.api.clear(override.id)
    await world.pass(45)
    expect(world.answer()).toEqual([address])
  },
)
