import type { GeneratorProcess } from '../load/generator-process.ts'
import type { Load, LoadResult } from '../load/load.ts'
import type { RunningPeer } from '../peers/peer.ts'
import { machineTime } from './machine-time.ts'
import { cpuBetween, threadTimes } from './threads.ts'

/** The result of one load on one server, with the server's CPU time. */
export interface Sample {
  readonly result: LoadResult
  /** Microseconds of CPU per query: of each thread that answers over UDP, of all of these together, and of all other threads. */
  readonly byThread: readonly number[]
  readonly answering: number
  readonly rest: number
  /** Microseconds per query for which the cores were not idle, with the generator and all other programs. */
  readonly machine: number
  readonly queriesPerSecond: number
}

/** Runs one load on a server and measures its CPU time. */
export async function takeSample(
  generator: GeneratorProcess,
  server: RunningPeer,
  load: Omit<Load, 'target'>,
): Promise<Sample> {
  const before = threadTimes(server.pid)
  const machineBefore = machineTime()
  const result = await generator.run({ ...load, target: server.target })
  const machine = machineTime() - machineBefore
  const use = cpuBetween(before, threadTimes(server.pid), server.peer.answers)
  const perQuery = (ns: number): number => ns / 1000 / result.answered
  return {
    result,
    byThread: use.answering.map(perQuery),
    answering: perQuery(use.answering.reduce((sum, ns) => sum + ns, 0)),
    rest: perQuery(use.rest),
    machine: perQuery(machine),
    queriesPerSecond: result.answered / result.seconds,
  }
}

/** A server with its load. */
export interface Contender {
  readonly server: RunningPeer
  readonly load: Omit<Load, 'target' | 'seed'>
}

/**
 * Loads the servers in turn, round after round (A B C A B C ...), so that other work on the machine affects all of them equally.
 * A first round for warming up is not counted. Returns the samples of each server by round.
 */
export async function alternate(
  generator: GeneratorProcess,
  contenders: readonly Contender[],
  rounds: number,
): Promise<Sample[][]> {
  const samples: Sample[][] = contenders.map(() => [])
  for (let round = 0; round <= rounds; round++) {
    for (const [i, { server, load }] of contenders.entries()) {
      const sample = await takeSample(generator, server, { ...load, seed: round })
      if (round > 0) samples[i]!.push(sample)
    }
  }
  return samples
}
