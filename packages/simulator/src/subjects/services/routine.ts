import { formatSpan } from '@windrose/text'
import { type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { RandomStream } from '../../random-stream.ts'
import type { OriginCondition } from '../../world/origins.ts'
import { CHECKS, type DrawnPool, type DrawnService, machinesOf } from './services.ts'
import { HEARD_MS } from './votes.ts'

/*
 * What happens to origins on an ordinary day, beside the faults.
 */

/** Adds one or two kinds of trouble to a service. All of it ends with the busy time. */
export function addRoutine({ steps, busyMs }: SimulatedHistory, service: DrawnService, draw: RandomStream): void {
  const endMs = WARM_MS + busyMs
  for (const plot of draw.some(PLOTS, draw.pick([1, 1, 1, 2]))) {
    for (const spell of plot(service, WARM_MS + draw.between(0, 10_000), draw)) {
      if (spell.atMs < endMs - 1000)
        steps.push(spellStep({ ...spell, forMs: Math.min(spell.forMs, endMs - spell.atMs) }))
    }
  }
}

/** A time during which some origins are in a condition. */
export interface Spell {
  readonly addresses: readonly string[]
  readonly condition: OriginCondition
  readonly atMs: number
  readonly forMs: number
}

/** Returns the step that puts some addresses into a condition for a while. */
export function spellStep({ addresses, condition, atMs, forMs }: Spell): HistoryStep {
  return {
    atMs,
    text: `${addresses.join(' ')}: ${condition} for ${formatSpan(forMs)}`,
    run: ({ network }) => {
      for (const address of addresses) network.origins.set(address, condition, forMs)
    },
  }
}

type Plot = (service: DrawnService, atMs: number, draw: RandomStream) => readonly Spell[]

/** Restarts a third of a pool at a time, again and again. All servers see each batch up before the next one stops. */
export function rollingDeploys(
  { check }: DrawnService,
  pool: DrawnPool,
  atMs: number,
  rounds: number,
): readonly Spell[] {
  const { fallMs, riseMs } = CHECKS[check]
  const machines = machinesOf(pool)
  const size = Math.max(1, Math.floor(machines.length / 3))
  const batches = Math.ceil(machines.length / size)
  const forMs = Math.round(0.7 * fallMs)
  return Array.from({ length: rounds * batches }, (_, i) => ({
    addresses: machines.slice((i % batches) * size, ((i % batches) + 1) * size).flat(),
    condition: 'restarting',
    atMs: atMs + i * (forMs + riseMs + HEARD_MS + 500),
    forMs,
  }))
}

const deploys: Plot = (service, atMs, draw) =>
  service.pools.flatMap((pool, i) => (i === 0 || draw.chance(0.3) ? rollingDeploys(service, pool, atMs, 4) : []))

/** Some pools fail together several times, as with a shared database. The last time one of them stays down. */
const repeatedFailures: Plot = ({ pools, check }, atMs, draw) => {
  const { fallMs, riseMs } = CHECKS[check]
  const hit = draw.chance(0.6) ? pools : draw.some(pools, 1)
  const times = draw.between(2, 5)
  const dying = draw.pick(hit)
  return hit.flatMap((pool) =>
    Array.from({ length: times }, (_, i) => ({
      addresses: pool.addresses,
      condition: 'erring' as const,
      atMs: atMs + i * (fallMs + riseMs),
      forMs: i === times - 1 && pool === dying ? LONG_MS : fallMs,
    })),
  )
}

/** The first pool fails, and the others stumble under its load. Then the first returns. */
const cascade: Plot = ({ pools: [first, ...others], check }, atMs, draw) => {
  const { fallMs, riseMs } = CHECKS[check]
  const aloneMs = 2 * fallMs + 14_000
  const stumbleMs = fallMs + draw.pick([0, 6000])
  const condition = draw.pick(['off', 'off', 'erring'] as const)
  const addresses = others.flatMap((pool) => pool.addresses)
  return [
    { addresses: first!.addresses, condition, atMs, forMs: aloneMs + stumbleMs + riseMs },
    ...(others.length === 0
      ? []
      : [{ addresses, condition: 'overloaded' as const, atMs: atMs + aloneMs, forMs: stumbleMs }]),
  ]
}

const brokenHealthPage: Plot = ({ pools }, atMs, draw) =>
  pools.map(({ addresses }) => ({ addresses, condition: 'erring', atMs: atMs + draw.between(0, 5000), forMs: LONG_MS }))

const slowOrigins: Plot = ({ pools }, atMs, draw) => [
  { addresses: draw.pick(pools).addresses, condition: draw.pick(['slow', 'slow', 'patchy']), atMs, forMs: 30_000 },
]

/** Single addresses die, so that the families of a pool differ. */
const deadAddresses: Plot = ({ pools }, atMs, draw) =>
  pools.map(({ addresses }) => ({
    addresses: draw.some(addresses, draw.between(1, 3)),
    condition: draw.pick(['off', 'restarting']),
    atMs: atMs + draw.between(0, 20_000),
    forMs: LONG_MS,
  }))

const LONG_MS = 45_000
const PLOTS: readonly Plot[] = [
  deploys,
  deploys,
  repeatedFailures,
  cascade,
  brokenHealthPage,
  slowOrigins,
  deadAddresses,
]
