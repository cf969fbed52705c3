import type {
  AreaExplanationBody,
  ExplainRequest,
  ExplanationBody,
  PlanBody,
  ReplayBody,
  SimulationBody,
  SimulationRequest,
} from '@windrose/api'
import { ConfigurationRefused, StartRefused } from '@windrose/snapshot'
import { CLOCK } from './clock.ts'
import type { WhatIfRefusal } from './compare-states.ts'
import { describeChain } from './plan/plan-chains.ts'
import type { StreamedReplay } from './replay/run-replay.ts'
import type { MovedShare } from './simulate/simulate-database.ts'

/**
 * Simulates changes on a configuration without a running server, with every endpoint up. Throws a ConfigurationRefused, or a
 * StartRefused with any other reason.
 */
export async function simulateFromFile(file: string, request: SimulationRequest): Promise<SimulationBody> {
  // Loaded here, so that a server starts without it.
  const api = await import('@windrose/api')
  const { runSimulation } = await import('./simulate/run-simulation.ts')
  const read = api.parseRequest(api.SimulationRequest, request)
  if ('problem' in read) throw new StartRefused(read.problem)
  return orThrow(await runSimulation(file, read.value, CLOCK))
}

/** Compares two configurations with every endpoint up, and runs no check. Throws like `simulateFromFile`. */
export async function planFromFile(file: string, candidate: string): Promise<PlanBody> {
  const { runPlan } = await import('./plan/run-plan.ts')
  const files = { file: candidate, allowsFleetFile: true }
  const whyNotRun = 'needs a running server'
  const { chainRisks, warnings, ...plan } = orThrow(await runPlan(file, files, { whyNotRun }, CLOCK))
  return {
    ...plan,
    chains: chainRisks.map((risk) => describeChain(risk, { unknown: whyNotRun })),
    // A line of the file may have a secret, and plans end up in pull requests.
    warnings: warnings.map(({ position, ...problem }) => ({ ...problem, ...position, sourceLine: '' })),
  }
}

/** Replays recorded queries on two configurations with every endpoint up. Throws like `simulateFromFile`. */
export async function replayFromFile(file: string, request: StreamedReplay): Promise<ReplayBody> {
  const { runReplay } = await import('./replay/run-replay.ts')
  return orThrow(await runReplay(file, request, CLOCK))
}

/**
 * Explains an answer of a configuration without a running server, with every endpoint up. Throws a ConfigurationRefused, a
 * StartRefused, or an error that states what is wrong with the question.
 */
export async function explainFromFile(
  file: string,
  request: ExplainRequest,
): Promise<ExplanationBody | AreaExplanationBody> {
  const { explainCompiled } = await import('./explain-compiled.ts')
  return orThrow(await explainCompiled(file, request))
}

/**
 * Computes how many clients of each service would move to another site if a geo database replaced the present ones, with every
 * endpoint up. Throws like `simulateFromFile`.
 */
export async function simulateDatabase(file: string, databases: readonly string[]): Promise<readonly MovedShare[]> {
  const { runDatabaseSimulation } = await import('./simulate/simulate-database.ts')
  return orThrow(await runDatabaseSimulation(file, databases, CLOCK))
}

/** Returns the result, or throws as described at `simulateFromFile`. */
function orThrow<Body extends object>(result: Body | WhatIfRefusal): Body {
  if ('problem' in result) throw new StartRefused(result.problem)
  if (!('refusal' in result)) return result
  if (result.problems.length > 0) throw new ConfigurationRefused(result.problems, result.refusal)
  throw new StartRefused(result.refusal)
}
