import type { Prober } from '@windrose/agent'
import type { DoubtingProber } from './doubt-exchange.ts'

/** The methods of this server's prober that the fleet calls. The prober may run in another thread. */
export type FleetProber = Pick<
  Prober,
  'setTargets' | 'states' | 'detail' | 'unreliable' | 'isCut' | 'revision' | 'memory' | 'stop' | 'stats'
> &
  DoubtingProber &
  Partial<Pick<Prober, 'changeTargets' | 'doubtClock' | 'counted' | 'passive' | 'early' | 'sampled' | 'sample'>>
