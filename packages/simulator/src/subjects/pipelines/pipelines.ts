import { type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import { ZONE } from '../../world/configuration.ts'
import { call } from '../../world/user.ts'
import { deployStep } from './deploy.ts'
import { DeployJudge } from './judge-deploys.ts'
import { checkNameServers } from './name-servers.ts'
import { addressOf, TEAM, teamFile } from './team.ts'
import { trespassStep } from './trespass.ts'

/** The subject in which the pipelines of a team deploy with drains, and race each other (T6, T7, T11 and T12). It uses subnet 81. */
export const PIPELINES: Subject = {
  name: 'pipelines',
  share: 0.05,
  // The judges of rollouts take every rollout for one of their own.
  isAlone: true,
  isSigned: true,
  fears: ['burn', 'dead', 'management', 'isolated', 'slow', 'killed'],
  add: (history, draw) => {
    const { layout, steps, busyMs } = history
    const judge = addTeam(history)
    if (draw.fork('name servers').chance(0.7)) checkNameServers(history)
    const server = (): string => draw.pick(layout.servers).name
    for (let atMs = WARM_MS; atMs < WARM_MS + busyMs + 20_000; atMs += draw.between(10_000, 35_000)) {
      for (const site of draw.some(judge.sites, draw.pick([1, 2])))
        steps.push(deployStep(judge, atMs + draw.pick([0, 0, 50, 2000]), server(), site))
    }
    steps.push(trespassStep(WARM_MS + draw.between(0, busyMs), server()))
  },
}

/** Adds the team, whose service has pools at two sites, and the judge. */
export function addTeam({ layout, settings, steps, judges, preparations }: SimulatedHistory): DeployJudge {
  const judge = new DeployJudge(layout.sites.slice(0, 2))
  const networks = judge.sites.map((site) => `${addressOf(layout, site, 0)}/24`)
  settings.more['teams'] = { [TEAM]: { names: [`${TEAM}.${ZONE}`, `*.${TEAM}.${ZONE}`], networks } }
  settings.tokens[TEAM] = { role: 'administer', team: TEAM }
  const body = { files: { 'team.yaml': teamFile(layout, judge.sites) } }
  steps.push({
    atMs: WARM_MS / 2,
    text: `${TEAM} applies its file`,
    run: (world) => call(world, world.servers[0]!, { method: 'PUT', path: `teams/${TEAM}/files`, body, token: TEAM }),
  })
  preparations.push(({ outside }) => Object.assign(outside, { hasRoutine: true }))
  judges.push((world) => judge.judge(world))
  return judge
}
