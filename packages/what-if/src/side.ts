import type { Configuration } from '@windrose/config'
import { LossPredictor, type MeasuredLoads } from '@windrose/guarantees'
import type { Snapshot } from '@windrose/nameserver'

/** One of the two states that are compared: a configuration with verdicts, as a server would use it. */
export interface Side {
  readonly configuration: Configuration
  readonly snapshot: Snapshot
}

/** Predicts losses on top of a state. */
export function predictorOf({ configuration, snapshot }: Side, measured: MeasuredLoads | undefined): LossPredictor {
  return new LossPredictor(configuration, { health: snapshot.health, maps: snapshot.maps, measured })
}
