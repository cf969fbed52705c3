import { play } from '../play.ts'
import { stageScene } from '../subjects/limits/limits.ts'
import { LIMIT_SCENES } from '../subjects/limits/scenes.ts'
import { formatSpread } from './moves.ts'

const COPIES = 12

/** Measures what the clients of a pool behind a rate limit go through, in each scene. */
export async function* limitFigures(seed: number): AsyncGenerator<string> {
  for (const [name, scene] of Object.entries(LIMIT_SCENES)) {
    const copies = Math.max(2, Math.ceil(COPIES / (scene.machines ?? scene.neighbours ?? 1)))
    const { history, outcomes: staged } = stageScene(seed, scene, copies)
    await play(history)
    const outcomes = staged.map(({ outcome }) => outcome)
    const repairedAtMs = typeof scene.fault === 'number' ? scene.fault : 0
    const left = outcomes.flatMap(({ leftAtMs }) => (leftAtMs === undefined ? [] : leftAtMs / 1000))
    const back = outcomes.flatMap(({ backAtMs }) => (backAtMs === undefined ? [] : (backAtMs - repairedAtMs) / 1000))
    const parts = [
      `${outcomes.reduce((sum, { moves }) => sum + moves, 0)} moves`,
      `${outcomes.filter(({ isPaged }) => isPaged).length} paged`,
      outcomes.some(({ hasMovedOthers }) => hasMovedOthers) && 'other services moved',
      left.length > 0 && `${left.length} left (${formatSeconds(left)})`,
      back.length > 0 && `${back.length} back for good after the repair (${formatSeconds(back)})`,
    ]
    yield `${name}, ${copies} services: ${parts.filter(Boolean).join('; ')}`
  }
}

function formatSeconds(seconds: readonly number[]): string {
  return formatSpread(
    seconds.map((value) => Math.round(10 * value) / 10),
    ' s',
  )
}
