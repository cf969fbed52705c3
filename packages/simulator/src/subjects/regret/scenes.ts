import type { RandomStream } from '../../random-stream.ts'
import type { Surge } from '../gray/crowd.ts'
import type { InitKeys } from '../gray/init-fleet.ts'

/** A service, its users and its faults, in which a move may cost more than it saves. */
export interface RegretScene extends Surge, InitKeys {
  readonly forMs: number
  /** One server probes, instead of three. */
  readonly isAlone?: boolean
}

const TIERS = { policy: 'failover', sizes: [1, 1], demand: [1], forMs: 500_000 } as const
const ROOMY = { ...TIERS, capacities: [2, 2] }
/** The standby can carry 60 % of the load. */
const SMALL = { ...TIERS, capacities: [2, 0.6] }
/** Two sites, or two machines of one pool, run at 70 % of their capacity. */
const BUSY = { ...TIERS, policy: 'nearest', demand: [1, 1], capacities: [1.43, 1.43] } as const
const PAIR = { ...TIERS, sizes: [2], capacities: [0.715, 0.715] }
const HOUR_MS = 3_600_000

function failing(shares: readonly number[], forMs = HOUR_MS): (ms: number) => readonly number[] {
  return (ms) => (ms < forMs ? shares : [])
}

const burst = failing([0.4], 20_000)

/** The scenes in which steering is compared with a fixed answer. Each has the seconds that its users may lose, as a mean over seeds. */
export const REGRET_SCENES: Readonly<Record<string, RegretScene & { readonly goal: number }>> = {
  'a shared fault, busy sites': { ...BUSY, faults: failing([0.3, 0.3], 60_000), goal: 20 },
  'a burst, small standby': { ...SMALL, faults: burst, goal: 14 },
  'a burst, busy sites': { ...BUSY, faults: burst, goal: 8 },
  '12 % errors, busy sites': { ...BUSY, faults: failing([0.12]), goal: 34 },
  '12 % errors, small standby': { ...SMALL, faults: failing([0.12]), goal: 72 },
  'a burst, busy pair': { ...PAIR, faults: burst, goal: 8 },
  'only probes fail, small standby': { ...SMALL, faults: failing([0.12]), sparesUsers: true, goal: 15 },
  'a surge': { ...BUSY, capacities: [2, 2], demand: [2.8, 0.6], goal: 30 },
  '50 % errors, roomy standby': { ...ROOMY, faults: failing([0.5], 150_000), goal: 11 },
  'an hour of overload, small standby': { ...SMALL, capacities: [0.8, 0.6], forMs: HOUR_MS, goal: 750 },
  'an hour of bursts, small standby': { ...SMALL, faults: (ms) => burst(ms % 120_000), forMs: HOUR_MS, goal: 275 },
  '70 % errors after a return': { ...SMALL, faults: (ms) => (ms < 60_000 ? burst(ms) : [0.7]), goal: 215 },
  'a burst, small standby, one vantage': { ...SMALL, faults: burst, isAlone: true, goal: 15 },
  'a shared fault, manual failback': {
    ...ROOMY,
    policy: [{ failover: { failback: 'manual' } }],
    faults: failing([0.3, 0.3], 120_000),
    goal: 37,
  },
}

/**
 * Draws a scene of 15 minutes with one to three faults of 5 to 80 % and 10 to 900 s. A quarter of the faults hit all machines, and one
 * scene in five is overloaded from the start.
 */
export function drawScene(draw: RandomStream): RegretScene {
  const within = (least: number, most: number): number => least * (most / least) ** draw.fraction()
  const kind = draw.pick(['failover', 'nearest', 'pool'] as const)
  const machines = Array.from({ length: kind === 'failover' ? 2 : draw.between(2, 3) }, (_, i) => i)
  const demand = kind === 'nearest' ? machines.map(() => within(0.5, 2)) : [1]
  const capacities = machines.map((i) => {
    if (kind === 'failover' && i > 0) return within(0.4, 2)
    const room = i === 0 && draw.chance(0.2) ? within(0.6, 0.9) : within(1.1, 3)
    return room * (kind === 'pool' ? 1 / machines.length : demand[i]!)
  })
  const spells = Array.from({ length: draw.between(1, 3) }, (_, i) => ({
    hits: draw.chance(0.25) ? machines : [i === 0 ? 0 : draw.pick(machines)],
    fromMs: i === 0 ? 0 : draw.between(0, 600_000),
    forMs: within(10_000, 900_000),
    share: within(0.05, 0.8),
  }))
  const faults = (ms: number): readonly number[] => {
    const present = spells.filter(({ fromMs, forMs }) => ms >= fromMs && ms < fromMs + forMs)
    return machines.map((i) =>
      present.reduce((most, fault) => (fault.hits.includes(i) ? Math.max(most, fault.share) : most), 0),
    )
  }
  const sizes = kind === 'pool' ? [machines.length] : machines.map(() => 1)
  return { policy: kind === 'nearest' ? kind : 'failover', sizes, demand, capacities, faults, forMs: 900_000 }
}
