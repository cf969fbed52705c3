import type { SimulatedHistory } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { addInitService, type InitKeys } from '../gray/init-fleet.ts'
import { spellStep } from '../services/routine.ts'
import { FAILS_AT } from '../shares/scene.ts'
import { nightFleet } from './night-fleet.ts'

/** The setups of an origin that wobbles, by name. It stands behind so many services, at their first sites. */
export const ORIGINS: Readonly<Record<string, InitKeys & { readonly services: number; readonly sites: number }>> = {
  'a primary with a standby': { policy: 'failover', sizes: [1, 1], services: 1, sites: 1 },
  'the only site': { sizes: [1], services: 1, sites: 1 },
  'one of three sites, for five services': { services: 5, sites: 1 },
  'all three sites, for five services': { services: 5, sites: 3 },
}

/** The rhythms of a wobble: the longest failure, and the longest calm between two. Each lasts at least a third of that. */
export const RHYTHMS: readonly (readonly [failsMs: number, worksMs: number])[] = [
  [3000, 6000],
  [9000, 20_000],
  [30_000, 45_000],
  [90_000, 90_000],
]

/** How long a site wobbles. */
export const WOBBLE_MS = 600_000

/** Builds a history in which one origin fails and recovers for ten minutes. By default the seed chooses how. */
export function wobbleHistory(
  seed: number,
  receiver: object,
  origin: string = Object.keys(ORIGINS)[seed % 4]!,
  [failsMs, worksMs]: (typeof RHYTHMS)[number] = RHYTHMS[Math.floor(seed / 4) % RHYTHMS.length]!,
): SimulatedHistory {
  const draw = new RandomStream(seed)
  const history = nightFleet(seed, FAILS_AT + WOBBLE_MS + 120_000, receiver)
  const { services, sites, ...keys } = ORIGINS[origin]!
  const addresses = Array.from({ length: services }, () => addInitService(history, keys).pools.slice(0, sites)).flat(2)
  const condition = draw.pick(['erring', 'restarting', 'overloaded'] as const)
  for (let atMs = FAILS_AT; atMs < FAILS_AT + WOBBLE_MS;) {
    const forMs = Math.min(draw.between(failsMs / 3, failsMs), FAILS_AT + WOBBLE_MS - atMs)
    history.steps.push(spellStep({ addresses, condition, atMs, forMs }))
    atMs += forMs + draw.between(worksMs / 3, worksMs)
  }
  return history
}
