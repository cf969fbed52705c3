import { faultStep, type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import { addressAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import { drawFault } from '../../world/faults.ts'
import { call } from '../../world/user.ts'
import { passDays } from '../sources/days.ts'
import { type CallerInstruction, drain, drawInstruction, drill, SITE } from './callers.ts'
import { addDeploy } from './deploys.ts'
import { InstructionJudge } from './judge-instruction.ts'

/** The subject for drains, alerts, drills and challenges, which begin at one server and end at another, or by themselves. */
export const INSTRUCTIONS: Subject = {
  name: 'instructions',
  share: 0.3,
  fears: ['clock', 'storeless', 'management', 'isolated', 'restored', 'old', 'killed'],
  add: (history, draw) => {
    const { layout, steps, busyMs } = history
    const { drilled, endpoints } = addService(history)
    const follow = (instruction: CallerInstruction, atMs: number): void => {
      const endMs = Math.min(WARM_MS + busyMs, atMs + draw.between(1000, 30_000))
      addInstruction(
        history,
        draw,
        instruction,
        atMs,
        draw.chance(instruction.endsAnywhere ? 0.8 : 0.5) ? endMs : undefined,
      )
    }
    // A drill is refused while anything is drained, so it comes first.
    follow(drill(drilled, 40_000), WARM_MS + 1000)
    for (const endpoint of endpoints)
      follow(drawInstruction(draw, endpoint), WARM_MS + draw.between(5000, busyMs - 10_000))
    const { name } = draw.pick(layout.servers)
    steps.push({
      atMs: WARM_MS + draw.between(0, busyMs),
      text: `${name} is reloaded`,
      run: (world) => call(world, world.server(name), { method: 'POST', path: 'reload' }),
    })
    if (draw.chance(0.3)) {
      const fault = drawFault(draw, 'clock', layout, [])
      steps.push(faultStep(fault, draw.pick([0, WARM_MS]), draw.between(WARM_MS + 5000, busyMs)))
    }
  },
}

/** The subject for drains that were cleared long ago: they take no room, and no backup brings them back. */
export const DEPLOYS: Subject = {
  name: 'deploys',
  share: 0.03,
  isAlone: true,
  fears: ['restored', 'old', 'stopped', 'wiped'],
  add: (history, draw) => {
    const { layout, steps, busyMs } = history
    const [deployed, old, fresh] = addService(history).endpoints as [string, string, string]
    const daysAt = WARM_MS + busyMs - 24_000
    addDeploy(history, drain(deployed, undefined), 150)
    addInstruction(history, draw, drain(old, undefined), WARM_MS / 3, daysAt - 6000)
    passDays(history, daysAt, draw.pick([2, 9, 400]))
    steps.push(faultStep({ kind: 'restored', at: draw.pick(layout.servers).name }, daysAt + 15_000, 3000))
    addInstruction(history, draw, drain(fresh, undefined), WARM_MS + busyMs)
  },
}

/** Adds the service `ops`. Returns the address at SITE, and the ids of endpoints that may be drained. */
export function addService({ layout, settings }: SimulatedHistory): { drilled: string; endpoints: readonly string[] } {
  const site = layout.sites[0]!
  const [spare, ...addresses] = Array.from({ length: 9 }, (_, i) => addressAt(layout, site, SUBNET, i + 1))
  // It shares the fate of another site than the others, as `status` assumes.
  const drilled = addressAt(layout, layout.sites[1]!, SUBNET, 1)
  settings.sites[SITE] = { at: [-60, 0] }
  settings.services['ops'] = { policy: 'all', pools: { [SITE]: [drilled], [site]: [spare, ...addresses] } }
  settings.zone.steer['ops'] = 'ops'
  settings.zone['acme'] = [...((settings.zone['acme'] as string[]) ?? []), 'ops']
  return { drilled, endpoints: addresses.map((address) => `ops/${site}/${address}`) }
}

const SUBNET = 70

function addInstruction(
  history: SimulatedHistory,
  draw: RandomStream,
  instruction: CallerInstruction,
  atMs: number,
  endMs?: number,
): void {
  const { layout, steps, judges } = history
  const judge = new InstructionJudge(instruction)
  steps.push(judge.make(atMs, draw.pick(layout.servers).name))
  if (endMs !== undefined) steps.push(judge.end(endMs, draw.pick(layout.servers).name))
  judges.push((world) => (world.timeline.now % JUDGE_MS === 0 ? judge.judge(world) : undefined))
}

const JUDGE_MS = 2000
