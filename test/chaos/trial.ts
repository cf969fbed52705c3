import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { BEAT_MS, SILENCE_MS } from '../../packages/system/src/time/beat.ts'
import { timeExplanation } from './blind-faults.ts'
import { Clients, type Outcome } from './clients.ts'
import type { Fault } from './faults.ts'
import { loopbackNetwork, namespaceNetwork } from './network.ts'
import { countNotices, type NoticeCounts } from './notices.ts'
import { CHECK, SITES, World, type WorldKind } from './world.ts'

/** A world, and the faults that happen in it one after the other. */
export interface Trial {
  readonly kind: WorldKind
  readonly steps: readonly Step[]
}

interface Step {
  readonly fault: Fault
  readonly site: number
}

export interface StepOutcome extends Outcome, NoticeCounts {
  /** Seconds until clients had left a site that nobody can check, and operators knew why; 0 for other faults. */
  readonly explained: number
}

export interface Played {
  readonly trial: Trial
  /** The folder with the history and the output of the programs. */
  readonly folder: string
  /** The outcome of each step. */
  readonly outcomes: readonly StepOutcome[]
  /** The reason if it ended early. */
  readonly problem: string | undefined
}

/** The maximum time from the loss of a site to the last answer with its address, in seconds. */
export const BOUND_S: number = CHECK.intervalS * CHECK.fall + CHECK.timeoutS + 12
/** The maximum time from the end of a fault until all servers give the same answers, in seconds. */
export const ALIKE_S = 12

const START_MS = 120_000
const FAULT_S = BOUND_S + 4
const HEAL_MS = 120_000
/** Answers are watched for at least this long after a repair: servers take some beats to hear each other again. */
const WATCH_MS = 6000

/** Plays a trial in its own world. `slot` is a number that no other running world has. */
export async function play(trial: Trial, slot: number, folder: string, isCuttable: boolean): Promise<Played> {
  const { kind, steps } = trial
  const world = new World(kind, isCuttable ? namespaceNetwork(slot, kind.sites) : loopbackNetwork(slot), folder)
  const clients = new Clients(world)
  const outcomes: StepOutcome[] = []
  world.outside.onNotice = ({ from, text }) => clients.note(`notice from ${from}: ${text}`)
  let problem: string | undefined
  try {
    world.network.drop(lasting(world, steps[0]))
    for (const site of world.sites) world.start(site)
    if (!(await clients.calm(START_MS))) problem = 'not well after the start'
    for (const step of problem === undefined ? steps : []) {
      const { outcome, isCalm } = await playStep(world, clients, step)
      outcomes.push(outcome)
      if (isCalm) continue
      problem = `not well ${HEAL_MS / 1000} s after ${SITES[step.site]} was ${step.fault.name}`
      break
    }
  } catch (error) {
    problem = (error as Error).message
  } finally {
    clients.close()
    await world.close()
    writeFileSync(join(folder, 'history.txt'), clients.history)
    world.saveOutput()
  }
  return { trial, folder, outcomes, problem }
}

/** Begins a fault, repairs it, and waits until all is well again. */
async function playStep(
  world: World,
  clients: Clients,
  step: Step,
): Promise<{ outcome: StepOutcome; isCalm: boolean }> {
  const { fault, site } = step
  const { kind, network, outside } = world
  const lastsMs = (fault.lastsS ?? FAULT_S) * 1000
  // Servers that have just started still go by their disks, and do not know who can probe what.
  if (fault.figure !== undefined) await pause(SILENCE_MS + BEAT_MS)
  const beganAt = performance.now()
  clients.note(`${SITES[site]}: ${fault.name}`)
  const port = network.port(site)
  const next = network.port((site + 1) % kind.sites)
  if (port !== undefined && next !== undefined)
    network.drop([...lasting(world, step), ...(fault.drops?.(port, next) ?? [])])
  const end = await fault.begin?.(world, site, clients)
  clients.lose(fault.loses ? [site] : [])
  const explaining = fault.figure === 'unconfirmed' ? timeExplanation(world, site, lastsMs) : undefined
  await pause(lastsMs)
  network.drop(lasting(world, step))
  clients.heal()
  clients.note('over')
  const overAt = performance.now()
  await end?.()
  await pause(Math.max(0, overAt + WATCH_MS - performance.now()))
  const isCalm = await clients.calm(HEAL_MS)
  const { outcome } = clients
  const episode = { kind, fault, site, beganAt, overAt }
  const notices = countNotices(outside.notices.splice(0), episode, (what) => clients.note(what))
  const explained = explaining === undefined ? 0 : Math.max(outcome.lastDead, await explaining)
  return { outcome: { ...outcome, ...notices, explained }, isCalm }
}

function lasting({ network }: World, step: Step | undefined): readonly string[] {
  const port = step && network.port(step.site)
  return port === undefined ? [] : (step?.fault.always?.(port) ?? [])
}
