import { play } from '../play.ts'
import { RandomStream } from '../random-stream.ts'
import { watchScenes } from '../subjects/regret/histories.ts'
import type { RegretJudge } from '../subjects/regret/judge-regret.ts'
import { drawScene, REGRET_SCENES, type RegretScene } from '../subjects/regret/scenes.ts'

type Figures = (seed: number) => AsyncGenerator<string>

/** The seconds that users lose with windrose, and with a fixed answer. With `kept`, half of them keep their connections. */
export const REGRET_FIGURES: Readonly<Record<string, Figures>> = {
  regret: writtenFigures(false),
  'regret-kept': writtenFigures(true),
  random: randomFigures(false),
  'random-kept': randomFigures(true),
}

function writtenFigures(keepsConnections: boolean): Figures {
  return async function* (seed) {
    for (const [title, scene] of Object.entries(REGRET_SCENES)) {
      const scenes = Array(scene.forMs > LONG_MS ? SERVICES : 4 * SERVICES).fill({ ...scene, keepsConnections })
      const goal = keepsConnections ? '' : ` (goal ${scene.goal})`
      yield `${title}${goal}: ${formatLosses(await playScenes(seed, scenes))}`
    }
  }
}

function randomFigures(keepsConnections: boolean): Figures {
  return async function* (seed) {
    const draw = new RandomStream(seed)
    const scenes = Array.from({ length: 100 }, () => ({ ...drawScene(draw), keepsConnections }))
    yield `random scenes: ${formatLosses(await playScenes(seed, scenes))}`
  }
}

/** Plays scenes of equal length, SERVICES in each fleet. */
export async function playScenes(seed: number, scenes: readonly RegretScene[]): Promise<readonly RegretJudge[]> {
  const histories = Array.from({ length: Math.ceil(scenes.length / SERVICES) }, (_, i) =>
    watchScenes(seed * scenes.length + i, scenes.slice(i * SERVICES, (i + 1) * SERVICES)),
  )
  for (const history of histories) {
    const { breach } = await play(history)
    if (breach !== undefined) throw new Error(breach.text)
  }
  return histories.flatMap(({ watchers }) => watchers)
}

function formatLosses(watchers: readonly RegretJudge[]): string {
  const losses = watchers.map(({ crowd }) => crowd.secondsLost)
  const mean = (field: 'steered' | 'fixed'): string =>
    (losses.reduce((sum, loss) => sum + loss[field], 0) / losses.length).toFixed(1)
  const regret = losses.reduce((most, { steered, fixed }) => Math.max(most, steered - fixed), 0)
  const count = (holds: (judge: RegretJudge) => boolean): number => watchers.filter(holds).length
  return [
    `${mean('steered')} s lost, ${mean('fixed')} s with a fixed answer, at worst ${regret.toFixed()} s more;`,
    `of ${watchers.length} services ${count(({ crowd }) => crowd.leftAt.size > 0)} moved,`,
    `${count(({ lateMoves }) => lateMoves.length > 0)} moved late,`,
    `${count(({ latePages }) => latePages.length > 0)} paged late`,
  ].join(' ')
}

const SERVICES = 5
const LONG_MS = 900_000
