import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { brokenBy, type Line } from '../../ruling.ts'
import { ask, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { addInitService, type InitService, initFleet } from '../gray/init-fleet.ts'
import { checkNameServers } from './name-servers.ts'
import { type Job, type JobOutcome, release, runJob } from './runner.ts'

/** A fleet of three sites, whose one service has the default check. */
interface Day extends InitService {
  readonly world: World
  readonly draw: RandomStream
  readonly wait: (seconds: number) => Promise<void>
  /** Deploys the pool at the site with this number, through the first or the second server. By default the release is good. */
  readonly deploy: (site: number, command?: Job['command']) => Promise<JobOutcome>
  /** The same for a deploy that must succeed. */
  readonly pass: (line: Line, site: number, command?: Job['command']) => Promise<JobOutcome>
}

const PLOTS: Readonly<Record<string, (day: Day) => Promise<void>>> = {
  'a site burns': async ({ world, draw, wait, pass }) => {
    world.begin({ kind: 'burn', at: 'sin' })
    await wait(draw.pick([0, 3, 9, 60]))
    await pass('T7 admitted', 0)
    for (const at of ['ns1', 'ns2']) world.timeline.after(3000, world.begin({ kind: 'killed', at }))
    await wait(30)
    await pass('T7 admitted', 1)
  },
  'a server answers, but is not heard': async ({ world, draw, wait, deploy }) => {
    world.begin({ kind: 'management', at: 'sin' })
    await wait(draw.pick([0, 9, 60]))
    world.rule('T7 clients', brokenBy((await deploy(0)).hasRun && 'a deploy runs, although ns3 has no drain'))
  },
  'the service is dead everywhere': async ({ world, pools, wait, pass }) => {
    failEverywhere(world, pools, 1)
    await wait(20)
    for (const site of pools.keys()) await pass('T7 admitted', site)
  },
  'a release half works everywhere': async ({ world, draw, pools, wait, pass }) => {
    failEverywhere(world, pools, draw.pick([0.3, 0.5, 0.7]))
    await wait(draw.between(90, 200))
    for (const site of pools.keys()) await pass('T7 admitted', site)
  },
  'a dependency fails everywhere': async ({ world, pools, wait, pass }) => {
    failEverywhere(world, pools, 0.25)
    await wait(300)
    await pass('T10 excused', 0, release(world, pools[0]!, 0.25))
  },
  'a bad release is repaired': async (day) => {
    const { world, pools, deploy, pass } = day
    const { failure } = await deploy(0, release(world, pools[0]!, 0.4))
    world.rule('T10 stopped', brokenBy(failure === undefined && 'a release that fails 40 % passes'))
    await pass('T10 passed', 0)
    await expectLeft(day, 0, 0)
    await pass('T7 admitted', 1)
  },
  'a runner is killed': async (day) => {
    const { world, draw, name, pools, wait, deploy, pass } = day
    await new Promise((killed) => void deploy(0, async (kill) => killed(kill())))
    if (draw.chance(0.5)) {
      await wait(35)
      await expectLeft(day, 1, 1)
    }
    await pass('T11 retry', 0)
    await expectLeft(day, 0, 0)
    await wait(60)
    const isBack = ask(world, world.servers[0]!, name)!.addresses.some((address) => pools[0]!.includes(address))
    world.rule('T11 retry', brokenBy(!isBack && 'the clients are not back after a successful retry'))
  },
  'a slow deploy loses its server': async (day) => {
    const { world, wait, pass } = day
    const slow = pass('T11 running', 0, () => wait(240))
    await wait(40)
    for (const at of ['ns1', 'ns2']) {
      world.timeline.after(15_000, world.begin({ kind: 'killed', at }))
      await wait(35)
    }
    await pass('T11 running', 0)
    await expectLeft(day, 1, 0)
    await slow
  },
}

/** The names of the bad days of a pipeline. */
export const BAD_DAYS: readonly string[] = Object.keys(PLOTS)

/** Builds a history of deploys while something is wrong already, or goes wrong with them (T7, T10 and T11). */
export function badDay(seed: number, plot: string = BAD_DAYS[seed % BAD_DAYS.length]!): SimulatedHistory {
  const history = initFleet(seed, DAY_MS)
  const draw = new RandomStream(seed).fork('bad day')
  const service = addInitService(history, { sizes: Array(3).fill(draw.pick([1, 1, 2])) })
  checkNameServers(history)
  const run = async (world: World): Promise<void> => {
    const deploy: Day['deploy'] = (site, command = release(world, service.pools[site]!)) =>
      runJob(world, {
        target: `${service.name}/${world.layout.sites[site]}`,
        server: draw.pick(['ns1', 'ns2']),
        command,
      })
    const pass: Day['pass'] = async (line, site, command) => {
      const outcome = await deploy(site, command)
      world.rule(line, brokenBy(outcome.failure))
      return outcome
    }
    world.timeline.after(DAY_MS, () => world.fail('the deploys do not end'))
    await PLOTS[plot]!({
      ...service,
      world,
      draw,
      deploy,
      pass,
      wait: (seconds) => world.timeline.sleep(seconds * 1000),
    })
    history.endMs = world.timeline.now
  }
  history.steps.push({ atMs: WARM_MS + draw.between(5000, 10_000), text: plot, run })
  return history
}

const DAY_MS = 1_200_000

function failEverywhere({ network }: World, pools: InitService['pools'], share: number): void {
  for (const address of pools.flat()) network.grayFailures.set(address, { effect: 'errors', share })
}

/** Each server must have so many drains, and call so many of them abandoned. */
async function expectLeft({ world, wait }: Day, drains: number, abandoned: number): Promise<void> {
  await wait(5)
  for (const server of world.servers) {
    const { overrides, notes = [] } = (await world.timeline.hold(read(world, server, 'GET /api/v1/status')))!.body
    const { length } = notes.filter(({ kind }) => kind === 'deploy_abandoned')
    const isRight = overrides.length === drains && length === abandoned
    world.rule(
      'T11 told',
      brokenBy(!isRight && `${server.name} has ${overrides.length} drains, ${length} of them abandoned`),
    )
  }
}
