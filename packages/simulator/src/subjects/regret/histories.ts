import { faultStep, type SimulatedHistory } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { Crowd, SURGE_AT } from '../gray/crowd.ts'
import { addInitService, initFleet } from '../gray/init-fleet.ts'
import { RegretJudge } from './judge-regret.ts'
import { drawScene, REGRET_SCENES, type RegretScene } from './scenes.ts'

/** A history with the judges that count what its users lose. */
export interface RegretHistory extends SimulatedHistory {
  readonly watchers: readonly RegretJudge[]
}

/** Builds a history in which the scenes are services of one fleet, which the first one chooses. They are watched, but not ruled on. */
export function watchScenes(seed: number, scenes: readonly RegretScene[]): RegretHistory {
  const { forMs, isAlone } = scenes[0]!
  const fleet = initFleet(seed, forMs)
  const layout = { ...fleet.layout, servers: fleet.layout.servers.slice(0, isAlone ? 1 : undefined) }
  const history = { ...fleet, layout, endMs: SURGE_AT + forMs }
  const watchers = scenes.map((scene) => {
    const service = addInitService(history, scene)
    const watcher = new RegretJudge(service, new Crowd(service, scene, new RandomStream(seed).fork(service.name)))
    history.judges.push(watcher.crowd.observe, watcher.observe)
    return watcher
  })
  return { ...history, watchers }
}

/** The same under the judge of C13. A server loses its disk at `replacedAtMs` after the start of the faults. */
function judgeScenes(
  seed: number,
  scenes: readonly RegretScene[],
  { regretMax, replacedAtMs }: { readonly regretMax: number; readonly replacedAtMs: number },
): SimulatedHistory {
  const history = watchScenes(seed, scenes)
  for (const watcher of history.watchers) history.judges.push((world) => watcher.rule(world, regretMax))
  history.steps.push(faultStep({ kind: 'wiped', at: 'ns2' }, SURGE_AT + replacedAtMs, 5000))
  return history
}

/** Builds a history of five minutes with faults at a primary with a small standby, a shared fault and a surge. */
export function writtenRegret(seed: number): SimulatedHistory {
  const small = REGRET_SCENES['a burst, small standby']!
  const others = ['a shared fault, busy sites', 'a surge'].map((title) => REGRET_SCENES[title]!)
  // So small a standby falls in some runs, which excuses its service. One of three stays under the judge.
  const tiny = { ...small, capacities: [2, 0.45], faults: () => [0.2] }
  const scenes = [{ ...small, forMs: 330_000 }, tiny, ...others, tiny, tiny]
  // A fleet with backoffs loses about 8 s here, and one without them 14 to 17 s.
  return judgeScenes(seed, scenes, { regretMax: 12, replacedAtMs: 250_000 })
}

/** Builds a history of three random scenes. In one of them, half of the users keep their connections. */
export function regretHistory(seed: number): SimulatedHistory {
  const draw = new RandomStream(seed)
  const scenes = [false, false, true].map((keepsConnections) => ({ ...drawScene(draw), keepsConnections }))
  return judgeScenes(seed, scenes, { regretMax: REGRET_MAX, replacedAtMs: draw.between(0, 800_000) })
}

/** EC13: only a move shows what a substitute can carry, and two faults in a row look like overload. */
const REGRET_MAX = 90
