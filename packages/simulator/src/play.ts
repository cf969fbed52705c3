import { inspect } from 'node:util'
import type { PromiseCoverage } from './coverage.ts'
import type { SimulatedHistory } from './history.ts'
import { RandomStream } from './random-stream.ts'
import { type Breach, World } from './world/world.ts'

/** The result of playing a history. */
export interface PlayOutcome {
  /** The first broken promise. */
  readonly breach: Breach | undefined
  /** How much time has passed in the world. */
  readonly playedMs: number
}

/** Plays a history to its end, or until a promise breaks. Only one history may be played at a time. */
export async function play(
  history: SimulatedHistory,
  trace?: (at: number, text: string) => void,
  coverage?: PromiseCoverage,
): Promise<PlayOutcome> {
  const world = new World(history.layout, new RandomStream(history.seed).fork('world'), trace, coverage)
  const { timeline, breaches } = world
  const onBug = (error: unknown): void => world.fail(inspect(error, { depth: 3 }))
  process.on('unhandledRejection', onBug)
  try {
    world.configure(history.settings)
    for (const prepare of history.preparations) prepare(world)
    for (const machine of world.machines) machine.start()
    for (const { atMs, text, run } of history.steps) {
      timeline.after(atMs, () => {
        world.trace?.(`STEP ${text}`)
        run(world)
      })
    }
    while (timeline.now < history.endMs && breaches.length === 0) {
      await timeline.runUntil(timeline.now + JUDGE_MS)
      // The servers take turns, which keeps a large fleet quick.
      const text = world.servers[Math.floor(timeline.now / JUDGE_MS) % world.servers.length]?.findBrokenRecord()
      if (text !== undefined) breaches.push({ at: timeline.now, promise: 'an invariant', text })
      for (const judge of history.judges) await judge(world)
    }
  } catch (error) {
    onBug(error)
  } finally {
    world.close()
    await timeline.settle()
    process.off('unhandledRejection', onBug)
  }
  return { breach: breaches[0], playedMs: timeline.now }
}

/** How often the judges are called, in simulated time. */
export const JUDGE_MS = 500
