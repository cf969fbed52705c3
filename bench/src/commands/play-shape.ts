import { setTimeout as pause } from 'node:timers/promises'
import { processSeconds } from '../measure/threads.ts'
import { versionsOf } from '../peers/windrose.ts'
import type { Bench } from '../suites/bench.ts'
import { delayOfFailover } from './failover-in-reload.ts'
import type { Shape } from './shapes.ts'
import { HEALTHY_STEPS, OFFLINE_STEPS, OUTAGE_STEPS, RECOVERED_STEPS, type Step } from './steps.ts'
import { type Cost, medianCosts, timeStep, watchServer } from './time-step.ts'
import { TimedFleet } from './timed-fleet.ts'

/** What was measured with one shape. */
export interface Played {
  /** By the name of the step: the cost in this version, and in that of `--against`. */
  readonly costs: ReadonlyMap<string, readonly Cost[]>
  /** How much later this version leaves a site that has gone silent during a reload than otherwise. */
  readonly failoverDelayS: number
}

/** Runs all steps on a fleet of each version. The fleets run at the same time, and take turns at each step. */
export async function playShape(bench: Bench, shape: Shape): Promise<Played> {
  const fleets = versionsOf(bench).map((version) => new TimedFleet(bench, shape, version))
  const own = fleets[0]!
  const runs = new Map<string, readonly (readonly Cost[])[]>()
  const note = (name: string, ...more: readonly (readonly Cost[])[]): void => {
    runs.set(name, [...(runs.get(name) ?? []), ...more])
    const found = medianCosts(more)
    bench.say(`${name}: ${found.map(({ seconds, failure }) => `${seconds.toFixed(3)} s ${failure ?? ''}`).join(' ')}`)
  }
  const play = async (steps: readonly Step[]): Promise<void> => {
    for (const step of steps)
      if (shape.teams > 0 || !step.needsTeams) note(step.name, ...(await timeStep(step, fleets)))
  }
  const inAll = <T>(run: (fleet: TimedFleet) => Promise<T>): Promise<T[]> => Promise.all(fleets.map(run))
  try {
    await play(OFFLINE_STEPS)
    note('serve, until it answers', await inAll(start))
    await inAll((fleet) => fleet.settle())
    note('at rest, 20 s', await inAll(rest))
    await play(HEALTHY_STEPS)
    note('GET events, 10 s', await inAll(followEvents))
    await inAll((fleet) => fleet.untilServedBy(0))
    await own.estate.fail('silent', async () => {
      note('a lost site, 25 s', await inAll(loseSite))
      await play(OUTAGE_STEPS)
    })
    await inAll((fleet) => fleet.untilServedBy(0))
    await play(RECOVERED_STEPS)
  } finally {
    await inAll((fleet) => fleet.stop())
  }
  const costs = new Map(runs.entries().map(([name, all]) => [name, medianCosts(all)]))
  // A server that has an applied revision reloads no edits of its files.
  const fresh = new TimedFleet(bench, shape, own.version)
  return { costs, failoverDelayS: await delayOfFailover(fresh, bench.say).finally(() => fresh.stop()) }
}

async function start(fleet: TimedFleet): Promise<Cost> {
  await fleet.startServer()
  return { seconds: processSeconds(fleet.servers[0]!.pid) }
}

async function rest(fleet: TimedFleet): Promise<Cost> {
  const used = watchServer(fleet)
  const cost = await withProbes(fleet, () => pause(20_000))
  fleet.idleRate = used() / 20
  return cost
}

function loseSite(fleet: TimedFleet): Promise<Cost> {
  return withProbes(fleet, () => Promise.all([fleet.untilServedBy(1), pause(25_000)]))
}

/** All that the first server uses during `wait`. */
async function withProbes(fleet: TimedFleet, wait: () => Promise<unknown>): Promise<Cost> {
  const { pid } = fleet.servers[0]!
  const before = processSeconds(pid)
  await wait()
  return { seconds: processSeconds(pid) - before }
}

async function followEvents(fleet: TimedFleet): Promise<Cost> {
  const used = watchServer(fleet)
  const { body } = await fleet.get('/api/v1/events')
  await body!.pipeTo(new WritableStream(), { signal: AbortSignal.timeout(10_000) }).catch(() => undefined)
  return { seconds: used() }
}
