import type { Failover } from '../outage/rivals.ts'

/** Something that happens to the first machine of a site. */
export interface Scene {
  readonly title: string
  /**
   * Clients should leave a `partial` failure, a `bad machine` and a `dead` site. A move is needless if the scene is `harmless`.
   * With a `small standby`, it can cost more than staying.
   */
  readonly group: 'partial' | 'bad machine' | 'dead' | 'harmless' | 'small standby'
  /** The number of its trials in each batch. */
  readonly trials: readonly number[]
  readonly fault?: Fault
  /** The size of the site's pool. Default: 1. */
  readonly machines?: number
  /** The length of a burst. Other faults last until the end. */
  readonly burstMs?: number
}

/**
 * `percent` is the share of the packets in each direction that are lost, or of the requests that get status 503.
 * An application that hangs accepts connections, and never responds.
 */
export type Fault =
  | { readonly kind: 'loss' | 'errors' | 'errors everywhere'; readonly percent: number }
  | { readonly kind: 'silence' | 'refusal' | 'hang' }

const loss = (percent: number): Fault => ({ kind: 'loss', percent })
const errors = (percent: number): Fault => ({ kind: 'errors', percent })
const noise = (percent: number): Fault => ({ kind: 'errors everywhere', percent })
const PARTIAL = { group: 'partial', trials: [8, 12] } as const
const MACHINE = { group: 'bad machine', trials: [3, 5] } as const
const STEADY = { group: 'harmless', trials: [6, 0] } as const
const BURST = { group: 'harmless', trials: [12, 0] } as const
const SMALL = { group: 'small standby', trials: [0, 0, 8] } as const

export const SCENES: readonly Scene[] = [
  { ...PARTIAL, title: '10 % packet loss', fault: loss(10) },
  { ...PARTIAL, title: '25 % packet loss', fault: loss(25) },
  { ...PARTIAL, title: '40 % packet loss', fault: loss(40) },
  { ...PARTIAL, title: '20 % errors', fault: errors(20) },
  { ...PARTIAL, title: '50 % errors', fault: errors(50) },
  { ...MACHINE, title: 'one of two has 50 % errors', fault: errors(50), machines: 2 },
  { ...MACHINE, title: 'one of four has 20 % errors', fault: errors(20), machines: 4 },
  { group: 'dead', trials: [8, 0], title: 'dead', fault: loss(100) },
  { group: 'dead', trials: [8, 0], title: 'the application hangs', fault: { kind: 'hang' } },
  { ...STEADY, title: 'no fault' },
  { ...STEADY, title: '1 % errors everywhere', fault: noise(1) },
  { ...STEADY, title: '2 % errors everywhere', fault: noise(2) },
  { ...BURST, title: '50 % errors for 5 s', fault: errors(50), burstMs: 5000 },
  { ...BURST, trials: [36, 0], title: '50 % errors for 10 s', fault: errors(50), burstMs: 10_000 },
  { ...BURST, title: 'silence for 1 s', fault: { kind: 'silence' }, burstMs: 1000 },
  { ...BURST, title: 'refusals for 1 s', fault: { kind: 'refusal' }, burstMs: 1000 },
  { ...SMALL, title: '40 % errors for 20 s', fault: errors(40), burstMs: 20_000 },
  { ...SMALL, title: '30 % errors everywhere for 120 s', fault: noise(30), burstMs: 120_000 },
]

/** The column for doing nothing: the answer always has the site's machines. */
export const FIXED = 'fixed answer'
/** The share of the users that a small standby can serve. */
export const STANDBY_CAPACITY = 0.6
/** The users come to a small standby in this many equal groups. */
export const CACHES = 10

/** The whole percentage of its requests that a small standby fails when it has this share of the users. */
export function shedPercent(load: number): number {
  return load <= STANDBY_CAPACITY ? 0 : Math.round(100 * (1 - STANDBY_CAPACITY / load))
}

/** One repetition of a scene. Trials share no faulty site, because windrose spreads doubts and keeps connections by site. */
export interface Trial extends Failover {
  readonly scene: Scene
}

/**
 * Each batch has its own balancers, because a prober's budget for extra probes is not made for hundreds of faults at once. The second
 * one only makes the ratios to gdnsd more exact. The third has the small standbys.
 */
export const BATCHES: readonly (readonly Trial[])[] = [1, 2, 3].map((batch) =>
  SCENES.flatMap((scene) => Array<Scene>(scene.trials[batch - 1] ?? 0).fill(scene)).map((scene, i) => {
    const name = `s${i + 1}`
    const addresses = Array.from({ length: scene.machines ?? 1 }, (_, n) => `127.${batch}.${i + 1}.${n + 1}`)
    // The trials whose fault leaves the spare site alone share one, which saves probes.
    const own =
      scene.group === 'small standby' || scene.fault?.kind === 'loss' || scene.fault?.kind === 'errors everywhere'
        ? i + 1
        : 0
    const spare = { name: `spare${own}`, address: `127.${batch}.${own}.99` }
    return { name, labels: [name], addresses, spare, scene }
  }),
)

export const SMALL_STANDBYS: readonly Trial[] = BATCHES[2]!
