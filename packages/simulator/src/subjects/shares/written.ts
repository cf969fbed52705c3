import type { Origin, ShareScene } from './scene.ts'

/** A machine that answers a share of its requests with an error. */
export function erring(share: number): Origin {
  return { failure: { effect: 'errors', share } }
}

/** An origin that refuses all connections. */
export const DEAD: Origin = { outage: { condition: 'restarting' } }
const FORCED_DEAD: Origin = { override: 'up', outage: { condition: 'erring' } }

/** A pool with a clean second site. */
export function withStandby(...origins: Origin[]): ShareScene {
  return { pools: [origins, [{}]] }
}

/** The scene in which three machines crash in turn, each for 10 of 45 s. */
export const CRASH_LOOP: ShareScene = withStandby(
  ...[0, 15_000, 30_000].map(
    (afterMs): Origin => ({ outage: { condition: 'restarting', afterMs, forMs: 10_000, everyMs: 45_000 } }),
  ),
)

/** Pools in which many requests fail, although most answers have an address that works. */
export const SCENES: Readonly<Record<string, ShareScene>> = {
  'one of a pair is dead, and the other fails 30 %': withStandby(DEAD, erring(0.3)),
  'the same happens without a second site': { pools: [[DEAD, erring(0.3)]] },
  'one of a pair is drained, and the other fails 30 %': withStandby({ override: 'drain' }, erring(0.3)),
  'the machine with 95 % of the weight fails 30 %': {
    ...withStandby({ ...erring(0.3), weight: 95 }, { weight: 5 }),
    policy: ['failover', 'weighted'],
  },
  'one of a pair fails 30 %': withStandby(erring(0.3), {}),
  'one of a pair fails 60 %': withStandby(erring(0.6), {}),
  'one of a pair hangs on 40 %': withStandby({ failure: { effect: 'timeouts', share: 0.4 } }, {}),
  'two of four fail 30 %': withStandby(erring(0.3), erring(0.3), {}, {}),
  'three machines crash in turn': CRASH_LOOP,
  'two of three are dead, and forced up': withStandby(FORCED_DEAD, FORCED_DEAD, { override: 'up' }),
  'one of two weighted sites is dead, and forced up': { ...withStandby(FORCED_DEAD), policy: ['weighted'] },
}
