import type { ReplayBody, ReplayRequest } from '@windrose/api'
import { type ConfigurationFiles, Geographies } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import type { Clock } from '../clock.ts'
import {
  compareStates,
  describeSides,
  type PresentState,
  presentFromFile,
  type WhatIfRefusal,
} from '../compare-states.ts'
import { replayQueries } from './replay.ts'

/** A request whose queries may come in pieces. */
export interface StreamedReplay extends Omit<ReplayRequest, 'queries'> {
  readonly queries: string | AsyncIterable<string>
}

/**
 * Replays recorded queries on a candidate, and compares it with the present state of a server, or with another configuration file
 * with every endpoint up.
 */
export async function runReplay(
  from: PresentState | string,
  { config, queries }: StreamedReplay,
  clock: Clock,
  candidate: ConfigurationFiles = { file: config },
): Promise<ReplayBody | WhatIfRefusal> {
  const startedAt = clock.seconds()
  const geographies = new Geographies(realMachine)
  const present = typeof from === 'string' ? await presentFromFile(from, geographies, clock.now()) : from
  if ('refusal' in present) return present
  const states = await compareStates(present, candidate, undefined, geographies)
  if (!('before' in states)) return states
  return {
    ...describeSides(states, present.health === undefined),
    ...(await replayQueries(
      typeof queries === 'string' ? [queries] : queries,
      states.before.snapshot,
      states.after.snapshot,
    )),
    notes: states.notes,
    seconds: clock.seconds() - startedAt,
  }
}
