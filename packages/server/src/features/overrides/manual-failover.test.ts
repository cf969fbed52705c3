import { openSickFleet } from '../../testing/sick-fleet.ts'

const [FRA, IAD] = ['192.0.2.1', '192.0.2.2']
const withSlowCheck = (text) => text.replace('checks:\n', 'checks:\n  slow: { type: tcp, port: 81, interval: 10m }\n')

test.each([
  ['both tiers also have a slow check', '[tcp, slow]', 25],
  ['the standby has only a slow check', '[slow]', 45],
])('clients soon leave a dead primary with manual failback if %s', async (_, standby, seconds) => {
  const pools = `fra: [{ address: ${FRA}, checks: [tcp, slow] }], iad: [{ address: ${IAD}, checks: ${standby} }]`
  const world = await openSickFleet(`policy: [{ failover: { failback: manual } }], pools: { ${pools} }`, withSlowCheck)
  try {
    world.share = (address) => Number(address === FRA)
    expect(await world.watch(seconds)).toEqual([FRA, IAD])
  } finally {
    await world.close()
  }
})

/** The primary has a second check, which is down after one failed probe. */
function openWithSlowCheck() {
  const pools = `fra: [{ address: ${FRA}, checks: [tcp, slow] }], iad: [{ address: ${IAD}, checks: [tcp] }]`
  return openSickFleet(`policy: [{ failover: { failback: manual } }], pools: { ${pools} }`, (text) =>
    text.replace('checks:\n', 'checks:\n  slow: { type: tcp, port: 81, interval: 3m, fall: 1, rise: 1 }\n'),
  )
}

const verdictOf = async (world, address) =>
  (await world.status()).endpoints.find(({ id }) => id.endsWith(address)).verdict

test('a shared failure causes no manual failover while a slow check of the primary has yet to see its end', async () => {
  const world = await openWithSlowCheck()
  try {
    const failedAt = new Set()
    world.share = (_, { port }, vantage) => {
      if (port === 81) failedAt.add(vantage)
      return 1
    }
    while (failedAt.size < 3) await world.pass(1)
    world.share = (address) => Number(address === FRA)
    while ((await verdictOf(world, IAD)) === 'down') await world.pass(1)
    world.share = () => 0
    await world.pass(200)
    expect([world.answer(), (await world.status()).overrides]).toEqual([[FRA], []])
  } finally {
    await world.close()
  }
})

test('clients soon leave a primary that dies while its failover waits for a slow check', async () => {
  const world = await openWithSlowCheck()
  try {
    world.share = (_, { port }) => Number(port === 81)
    while ((await verdictOf(world, FRA)) !== 'down') await world.pass(2)
    await world.pass(4)
    world.share = (address) => Number(address === FRA)
    expect(await world.watch(40)).toEqual([FRA, IAD])
  } finally {
    await world.close()
  }
})
