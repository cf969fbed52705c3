import { reportSummary, trafficGaps } from '@windrose/messages'
import { Reporter } from '../../../packages/agent/src/reporter.ts'
import { RandomConfigurations, seedsOf } from '../random-configurations.ts'
import { addressAt, ZONE } from '../world.ts'
import { withHistory } from './play-history.ts'

const configurations = new RandomConfigurations()
afterAll(() => configurations.remove())

const figuresOf = ({ services }) =>
  services.map(({ service, answers, lostSeconds, destinations }) => ({
    service,
    answers,
    lostSeconds,
    first: destinations?.[0]?.moved,
  }))

/** A site dies under queries, and returns while all servers are away. */
async function interrupt(history, draw, end) {
  const { fleet } = history
  const query = { name: `web.${ZONE}.`, family: 'ipv4', resolver: addressAt('fra', 'ipv4', 53), subnet: '5.1.0.0/24' }
  fleet.traffic = () => fleet.resolve({ ...query, weight: 10 })
  const site = history.ask('web')[0].sites[0]
  await history.wait(draw.between(20, 60) * 1000)
  history.kill(site)
  await history.wait(draw.between(35, 50) * 1000)
  fleet.traffic = undefined
  const [{ id }] = (await history.get('incidents')).incidents
  const read = async () => ({ report: await history.get(`incidents/${id}`), traffic: await history.get('traffic') })
  const shown = await read()
  await history.wait(1000)
  const leftAt = history.nowMs
  for (const server of fleet.world.servers) end(server)
  await history.wait(20_000)
  history.repair(site)
  await history.wait(10_000)
  await fleet.start()
  await history.wait(20_000)
  return { shown, later: await read(), leftAt, outage: history.outages[0] }
}

// It is known to fail with "npm run fuzz -- --predictions 1 --seed 2019559476" (EA14): after the crash, the server takes its last
// seconds from the other one, whose estimate is higher. The time lost grows by 0.05 s.
describe.each([
  ['a restart', (server) => server.stop(), 0],
  ['a crash', (server) => server.process.kill(), 1],
])('after %s during an outage', (_, end, crashes) => {
  test.each(seedsOf(1))(
    'the figures stay or are called incomplete, and the recovery has true bounds (seed %i)',
    (seed) =>
      withHistory(configurations, seed, async (history, draw) => {
        const { shown, later, leftAt, outage } = await interrupt(history, draw, end)
        const web = ({ report }) => figuresOf(report).find(({ service }) => service === 'web')
        expect(web(shown).lostSeconds).toBeGreaterThan(0)
        expect(web(later)).toEqual(web(shown))
        for (const { outages } of later.report.services) {
          const [earliest, latest] = [outages[0].ended.earliest, outages[0].ended.latest].map(Date.parse)
          expect(earliest).toBeGreaterThan(leftAt - 20_000)
          expect([earliest <= outage.toMs, outage.toMs <= latest]).toEqual([true, true])
        }
        expect(reportSummary(later.report).gaps.join(' ')).toMatch(/time lost may be too small/)
        expect(trafficGaps(later.traffic).length).toBe(crashes)
        if (crashes === 0) expect(later.traffic.queries).toBeGreaterThanOrEqual(shown.traffic.queries)
      }),
  )
})

/** A real server gets the memory of its prober from another thread, every two seconds. Returns the function that passes it on. */
function delayProberMemory() {
  const { memory } = Reporter.prototype
  const passed = new Map()
  jest.spyOn(Reporter.prototype, 'memory').mockImplementation(function () {
    return passed.getOrInsertComputed(this, () => memory.call(this))
  })
  return () => {
    for (const reporter of passed.keys()) passed.set(reporter, memory.call(reporter))
  }
}

afterEach(() => jest.restoreAllMocks())

test.each(seedsOf(6))('a crash of all servers just after a recovery invents no incident (seed %i)', (seed) => {
  const passMemory = delayProberMemory()
  return withHistory(configurations, seed, async (history, draw) => {
    let seconds = 0
    history.judge = { second: () => ++seconds % 2 === 0 && passMemory() }
    const site = history.ask('web')[0].sites[0]
    await history.wait(20_000)
    history.kill(site)
    await history.wait(15_000)
    history.repair(site)
    while ((await history.fleet.status()).incidents.length > 0) await history.wait(1000)
    await history.wait(draw.between(1, 4) * 1000)
    for (const server of history.fleet.world.servers) server.process.kill()
    await history.fleet.start()
    await history.wait(20_000)
    const { incidents } = await history.get('incidents')
    expect(incidents.map((incident) => [incident.site, incident.outages.length])).toEqual([[site, 1]])
    const { services } = await history.get(`incidents/${incidents[0].id}`)
    expect(services.find(({ service }) => service === 'web').lostSeconds).toBeGreaterThan(0)
  })
})
