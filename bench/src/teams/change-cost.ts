import { setTimeout as pause } from 'node:timers/promises'
import { controlCall } from '../measure/control-call.ts'
import { processSeconds } from '../measure/threads.ts'
import { commandIn } from '../peers/windrose.ts'
import { type PlatformFiles, type RunningFleet, untilSettled, withFleet } from '../peers/windrose-fleet.ts'
import type { Bench } from '../suites/bench.ts'
import { isInForce, platformAlone, platformWithTeams, TEAMS, type TeamState } from './company.ts'
import { putFiles } from './put-files.ts'

export const SERVICES = 1000
/** A server saves the revision and collects garbage after the rollout is done, and that counts too. */
export const AFTER_MS = 1000
const IDLE_MS = 3000

/** Processor seconds of the first server without its idle work, one value for each round. */
export interface Costs {
  readonly service: number[]
  readonly record: number[]
  /** In one second without a change. */
  readonly idle: number[]
}

/** A fleet, and the way in which its first server takes the files of the changed team. It returns the id of the rollout. */
interface Version {
  readonly fleet: RunningFleet
  readonly apply: (changed: TeamState) => Promise<string>
}

const STATES: readonly TeamState[] = Array.from({ length: TEAMS }, (_, team) => ({
  team,
  services: SERVICES / TEAMS,
  host: 1,
  text: 'first',
}))

/** The costs of one team's changes. With `against`, they are followed by the costs of the same changes in that version. */
export function measureChanges(bench: Bench): Promise<readonly Costs[]> {
  return withFleet(bench, { size: 1, filesOf: platformWithTeams }, async (fleet) => {
    const own: Version = { fleet, apply: (changed) => putFiles(fleet.servers[0]!, changed) }
    for (const state of STATES) await own.apply(state)
    if (bench.against === undefined) return takeTurns(bench, [own])
    const filesOf = (port: number): PlatformFiles => platformAlone(port, STATES)
    const compare = (other: RunningFleet): Promise<readonly Costs[]> => takeTurns(bench, [own, withoutTeams(other)])
    return withFleet(bench, { size: 1, filesOf, command: commandIn(bench.against) }, compare)
  })
}

function withoutTeams(fleet: RunningFleet): Version {
  let parent: string | null = null
  const apply = async (changed: TeamState): Promise<string> => {
    const files = platformAlone(fleet.originPort, [changed, ...STATES.slice(1)])
    const { id } = (await controlCall(fleet.servers[0]!, 'POST', '/rollouts', { files, parent })) as { id: string }
    parent = id
    return id
  }
  return { fleet, apply }
}

async function takeTurns({ rounds, say }: Bench, versions: readonly Version[]): Promise<readonly Costs[]> {
  const costs = versions.map((): Costs => ({ service: [], record: [], idle: [] }))
  let state: TeamState = { ...STATES[0]!, text: 'warm' }
  // The first rollout of a fleet also keeps the server's own files, so it does not count.
  await Promise.all(versions.map((version) => timeChange(version, state)))
  for (let round = 0; round < rounds; round++) {
    const idle = await Promise.all(versions.map(({ fleet }) => timeIdleSecond(fleet)))
    for (const [i, seconds] of idle.entries()) costs[i]!.idle.push(seconds)
    for (const kind of ['service', 'record'] as const) {
      state = kind === 'service' ? { ...state, host: 2 + (round % 250) } : { ...state, text: `round-${round}` }
      for (const [i, version] of versions.entries()) {
        const { cpu, elapsed } = await timeChange(version, state)
        costs[i]![kind].push(cpu - idle[i]! * elapsed)
        say(`one ${kind}: ${cpu.toFixed(2)} CPU s in ${elapsed.toFixed(1)} s, ${idle[i]!.toFixed(3)} in an idle second`)
      }
    }
  }
  return costs
}

/** In seconds. */
interface Times {
  readonly cpu: number
  readonly elapsed: number
}

async function timeChange({ fleet, apply }: Version, state: TeamState): Promise<Times> {
  const times = await timeFirstServer(fleet, async () => {
    await untilSettled(fleet.servers, await apply(state))
    await pause(AFTER_MS)
  })
  if (!(await isInForce(fleet.servers[0]!, state))) throw new Error(`${JSON.stringify(state)} is not answered`)
  return times
}

async function timeIdleSecond(fleet: RunningFleet): Promise<number> {
  // The work after a change must have ended.
  await pause(IDLE_MS)
  const { cpu, elapsed } = await timeFirstServer(fleet, () => pause(IDLE_MS))
  return cpu / elapsed
}

async function timeFirstServer({ servers }: RunningFleet, run: () => Promise<void>): Promise<Times> {
  const before = processSeconds(servers[0]!.pid)
  const start = performance.now()
  await run()
  return { cpu: processSeconds(servers[0]!.pid) - before, elapsed: (performance.now() - start) / 1000 }
}
