import type { HistoryStep } from '../../history.ts'
import { brokenBy } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import type { DeployJudge } from './judge-deploys.ts'
import { release, runJob } from './runner.ts'
import { addressOf, TEAM } from './team.ts'

/** Returns a step in which a pipeline of the team restarts one of its pools behind `windrose drain`. */
export function deployStep(judge: DeployJudge, atMs: number, server: string, site: string): HistoryStep {
  const run = async (world: World): Promise<void> => {
    const command = (): Promise<void> => {
      judge.judgeCommand(world, site)
      return release(world, [addressOf(world.layout, site)])()
    }
    const { failure, takenOver } = await runJob(world, { target: `${TEAM}/${site}`, server, token: TEAM, command })
    if (failure !== undefined) return
    // No runner is killed here, so only a fault can keep one from renewing or ending its drain.
    const isExcused = takenOver.length > 0 && world.network.episodes.length > 0
    world.rule(
      'T11 running',
      isExcused ? 'ET12' : brokenBy(takenOver.length > 0 && `a deploy ends the drain ${takenOver}`),
    )
  }
  return { atMs, text: `a pipeline deploys ${TEAM}/${site} through ${server}`, run }
}
