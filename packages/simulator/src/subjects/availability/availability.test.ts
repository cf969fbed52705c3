import { PromiseCoverage } from '../../coverage.ts'
import { faultStep } from '../../history.ts'
import { play } from '../../play.ts'
import { read } from '../../world/user.ts'
import { addInitService, grayStep, initFleet } from '../gray/init-fleet.ts'
import { availabilityHistory, PLOTS } from './histories.ts'

jest.setTimeout(600_000)

const DAY_MS = 86_400_000

/** Plays a history, and returns what each server responds at its end. */
async function responsesAfter(history, ask) {
  const responses = []
  history.judges.push(async (world) => {
    if (world.timeline.now < history.endMs) return
    for (const server of world.servers)
      responses.push(await ask(async (path) => (await read(world, server, `GET /api/v1/${path}`)).body))
  })
  expect((await play(history)).breach).toBeUndefined()
  return responses
}

test.each(Object.keys(PLOTS))('all servers report what the fleet has measured if %s', async (plot) => {
  const coverage = new PromiseCoverage()
  expect((await play(availabilityHistory(1, plot), undefined, coverage)).breach).toBeUndefined()
  expect(coverage.judged('A14 gaps')).toBe(4)
})

test('a server that was killed in an outage lists it as one loss, and its incidents have the whole cost', async () => {
  const responses = await responsesAfter(availabilityHistory(1, 'one is killed'), async (get) => {
    const [report] = (await get('availability?service=web1')).services
    const costs = []
    for (const { id } of (await get('incidents')).incidents) costs.push(...(await get(`incidents/${id}`)).services)
    const sum = (name, key) => costs.reduce((all, cost) => all + (cost.service === name ? cost[key] : 0), 0)
    return { report, lost: sum('web1', 'lostSeconds'), lastResort: sum('web2', 'lastResortSeconds') }
  })
  for (const { report, lost, lastResort } of responses) {
    expect(report.costliest.filter(({ site }) => site === 'ams')).toHaveLength(1)
    expect(lost).toBeCloseTo(report.lostSeconds, 1)
    expect(Math.abs(lost - 240)).toBeLessThan(10)
    expect(Math.abs(lastResort - 240)).toBeLessThan(30)
  }
})

test('the incident of an unreliable pool has the loss from before its clients left', async () => {
  // At 300 s the report waits for simulated time, which stands still while a judge waits.
  const history = { ...initFleet(1, 0), endMs: 310_000 }
  const { pools } = addInitService(history, { policy: 'failover' })
  history.steps.push(grayStep(pools[0], { effect: 'errors', share: 0.4 }, 60_000))
  const responses = await responsesAfter(history, async (get) => {
    const [{ id }] = (await get('incidents')).incidents
    return [(await get(`incidents/${id}`)).services[0], (await get('availability')).services[0]]
  })
  for (const [cost, report] of responses) {
    expect(report.lostSeconds).toBeGreaterThan(1)
    expect(cost.lostSeconds).toBeCloseTo(report.lostSeconds, 1)
  }
})

test('a server with a wrong clock takes nothing, and fills its gap once the clock is right', async () => {
  const measuredUntil = (endMs) => {
    const history = { ...initFleet(1, 0), endMs }
    addInitService(history)
    history.steps.push(
      faultStep({ kind: 'wiped', at: 'ns2' }, 100_000, 20_000),
      faultStep({ kind: 'clock', at: 'ns2', skewMs: 900_000 }, 110_000, 90_000),
    )
    return responsesAfter(history, async (get) => (await get('availability')).services[0].measuredSeconds)
  }
  expect((await measuredUntil(190_000))[1]).toBeLessThan(70)
  const [first, second] = await measuredUntil(260_000)
  expect(second).toBeGreaterThan(first - 3)
})

test('a new fleet requests nothing once its servers have met, also over midnight', async () => {
  const history = { ...initFleet(1, 0), endMs: 240_000 }
  addInitService(history)
  history.preparations.push(({ network }) => {
    const skewMs = DAY_MS - (network.wallMs(history.layout.servers[0]) % DAY_MS) - 150_000
    network.add({ kind: 'days', at: 'the fleet', skewMs })()
  })
  const parts = new Set()
  history.judges.push(({ timeline, stores: [store] }) => {
    if (timeline.now < 60_000) return
    for (const key of store.keys().filter((name) => name.endsWith(':days')))
      parts.add(`${key} ${Buffer.from(store.get(key))}`)
  })
  expect((await play(history)).breach).toBeUndefined()
  // Each of the three servers publishes once more, for the new day.
  expect([...parts]).toHaveLength(6)
  expect([...parts].filter((part) => part.includes('"request"'))).toEqual([])
})
