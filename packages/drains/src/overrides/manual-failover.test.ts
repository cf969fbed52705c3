import { openSickFleet } from '@windrose/server/testing/sick-fleet'

const FRA = '192.0.2.1'
const IAD = '192.0.2.2'
const withSlowCheck = (text) => text.replace('checks:\n', 'checks:\n  slow: { type: tcp, port: 81, interval: 10m }\n')

test.each([
  ['both tiers also have a slow check', '[tcp, slow]', 25],
  ['the standby has only a slow check', '[slow]', 25],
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
function openWithSlowCheck(rise = 1) {
  const pools = `fra: [{ address: ${FRA}, checks: [tcp, slow] }], iad: [{ address: ${IAD}, checks: [tcp] }]`
  return openSickFleet(`policy: [{ failover: { failback: manual } }], pools: { ${pools} }`, (text) =>
    text.replace('checks:\n', `checks:\n  slow: { type: tcp, port: 81, interval: 3m, fall: 1, rise: ${rise} }\n`),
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

test('clients leave a primary within seconds of the verdict of its slow second check', async () => {
  const world = await openWithSlowCheck()
  try {
    world.share = (_, { port }) => Number(port === 81)
    while ((await verdictOf(world, FRA)) !== 'down') await world.pass(1)
    expect(await world.watch(12)).toEqual([FRA, IAD])
  } finally {
    await world.close()
  }
})

test('clients soon leave a primary that dies while its slow check recovers', async () => {
  const world = await openWithSlowCheck(5)
  try {
    world.share = (_, { port }) => Number(port === 81)
    while ((await verdictOf(world, FRA)) !== 'down') await world.pass(1)
    world.share = () => 0
    await world.pass(8)
    world.share = (address, { port }) => Number(address === FRA && port !== 81)
    expect(await world.watch(45)).toEqual([FRA, IAD])
  } finally {
    await world.close()
  }
})

test('a standby that is seldom probed gets no clients while it shares the fault, and keeps the patience of its check', async () => {
  const pools = `fra: [${FRA}], iad: [{ address: ${IAD}, checks: [slow] }]`
  const world = await openSickFleet(`policy: [{ failover: { failback: manual } }], pools: { ${pools} }`, (text) =>
    text.replace('checks:\n', 'checks:\n  slow: { type: tcp, port: 81, interval: 10m, fall: 2 }\n'),
  )
  try {
    const probedFrom = []
    world.share = (address, _, vantage) => {
      if (address === IAD) probedFrom.push(vantage)
      return 1
    }
    while ((await verdictOf(world, FRA)) !== 'down') await world.pass(1)
    expect(await world.watch(14)).toEqual([FRA])
    expect([probedFrom.sort(), await verdictOf(world, IAD)]).toEqual([['iad', 'ns1', 'sin'], 'up'])
  } finally {
    await world.close()
  }
})

test('slow checks return to their interval after the failover', async () => {
  const world = await openWithSlowCheck()
  try {
    let probes = 0
    world.share = (_, { port }) => {
      probes += Number(port === 81)
      return Number(port === 81)
    }
    while (world.answer()[0] === FRA) await world.pass(1)
    await world.pass(20)
    probes = 0
    await world.pass(180)
    expect(probes).toBe(3)
  } finally {
    await world.close()
  }
})

test.each([
  [500, 'a short round', false],
  [501, 'for the regular probes', true],
])('with %d seldom probed endpoints at the standby, a manual failover waits %s', async (length, _, stays) => {
  const standby = Array.from({ length }, (_, i) => `{ address: 10.0.${i >> 7}.${1 + (i & 127)}, checks: [slow] }`)
  const pools = `fra: [${FRA}], iad: [${standby}]`
  const world = await openSickFleet(`policy: [{ failover: { failback: manual } }], pools: { ${pools} }`, withSlowCheck)
  try {
    world.share = (address) => Number(address === FRA)
    while (world.server.fleet.verdicts.records.pools.get('web/fra').failure === undefined) await world.pass(1)
    await world.pass(14)
    expect(world.answer().includes(FRA)).toBe(stays)
  } finally {
    await world.close()
  }
})
