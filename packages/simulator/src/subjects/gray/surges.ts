import type { SimulatedHistory } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { Crowd, type Surge } from './crowd.ts'
import { addInitService, type InitKeys, type InitService } from './init-fleet.ts'

/** A surge, and the number of sites at which the service has a pool. */
export interface SurgeScene extends Surge {
  readonly sites: number
}

const HOT = [1.4, 0.3, 0.3]

/** The scenes of overload, by name. The clients at the first site are too many for any one pool. */
export const SURGES: Readonly<Record<string, SurgeScene>> = {
  '2 sites shed': { sites: 2, demand: [1.4] },
  '2 sites collapse': { sites: 2, demand: [1.4], collapses: true },
  '3 sites shed': { sites: 3, demand: HOT },
  '3 sites collapse': { sites: 3, demand: HOT, collapses: true },
}

/**
 * Returns a scene in which the loss of a site overloads the others. Three sites have equal loads, and each can serve `capacity` times its
 * own. Then the first one dies.
 */
export function fire(capacity: number): SurgeScene {
  return { sites: 3, demand: Array(3).fill(1 / capacity), faults: () => [1] }
}

/** Two faults that only look like overload. */
export const COINCIDENCES: Readonly<Record<string, SurgeScene>> = {
  'the spare fails 50 %, then the first site 15 %': {
    sites: 2,
    demand: [0.5],
    faults: (ms) => [ms < 100_000 ? 0 : 0.15, 0.5],
  },
  'the first site fails 15 %, then the spare 50 %': {
    sites: 2,
    demand: [0.5],
    faults: (ms) => [0.15, ms < 400_000 ? 0 : 0.5],
  },
  'the first site fails 50 % for 30 s, then the spare for good': {
    sites: 2,
    demand: [0.5],
    faults: (ms) => (ms < 30_000 ? [0.5, 0] : [0, ms < 40_000 ? 0 : 0.5]),
  },
}

/** Adds a service whose pools fail by their load. */
export function addSurge(
  history: SimulatedHistory,
  scene: SurgeScene,
  keys: InitKeys = {},
): InitService & { readonly crowd: Crowd } {
  const service = addInitService(history, { sizes: Array(scene.sites).fill(1), ...keys })
  const crowd = new Crowd(service, scene, new RandomStream(history.seed).fork(service.name))
  history.judges.push(crowd.observe)
  return { ...service, crowd }
}
