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
