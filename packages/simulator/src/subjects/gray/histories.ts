import { SETTLE_ALL_MS } from '../../evidence/truth.ts'
import { faultStep, type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import type { Fault } from '../../world/faults.ts'
import type { GrayFailure } from '../../world/gray-failure.ts'
import { crashStep } from '../health/steps.ts'
import { spellStep } from '../services/routine.ts'
import { SURGE_AT } from './crowd.ts'
import { addInitService, grayStep, type InitKeys, initFleet } from './init-fleet.ts'
import { judgeBurst } from './judge-burst.ts'
import { judgeApart, judgeLesserFault, judgeSharing, ROUNDS_MS } from './judge-overload.ts'
import { type GrayService, UnreliableJudge } from './judge-unreliable.ts'
import { judgeVantages } from './judge-vantages.ts'
import { addSurge, COINCIDENCES, fire, SURGES, type SurgeScene } from './surges.ts'

/** What can happen to a service, by name. Each lasts for `forMs`. */
const PLOTS: Readonly<
  Record<PlotName, (service: GrayService, failure: GrayFailure, forMs: number) => readonly HistoryStep[]>
> = {
  'bad pool': ({ pools }, failure, forMs) => [grayStep(pools[0]!, failure, WARM_MS, forMs)],
  'bad machine': ({ pools }, failure, forMs) => [grayStep(pools[0]!.slice(0, 1), failure, WARM_MS, forMs)],
  'bad link': ({ pools }, failure, forMs) => [grayStep(pools[0]!, { ...failure, from: 'sin' }, WARM_MS, forMs)],
  'no refuge': ({ pools: [first, ...others], intervalMs }, failure, forMs) => [
    grayStep(others.flat(), { effect: 'errors', share: 0.3 }, WARM_MS),
    grayStep(first!, failure, WARM_MS + 20 * intervalMs, forMs - 20 * intervalMs),
  ],
  deploys: ({ pools: [first], intervalMs }, _, forMs) =>
    Array.from({ length: Math.floor(forMs / intervalMs / 15) }, (_, i) =>
      spellStep({
        addresses: [first![i % first!.length]!],
        condition: 'restarting',
        atMs: WARM_MS + 15 * i * intervalMs,
        forMs: 5 * intervalMs,
      }),
    ),
}

type PlotName = 'bad pool' | 'bad machine' | 'bad link' | 'no refuge' | 'deploys'

/**
 * The keys of a history with a gray failure. By default, 30 % of the requests get an error, and a check that avoids such pools probes each
 * second.
 */
export interface GrayKeys
  extends Omit<InitKeys, 'check'>,
    Partial<Pick<GrayService, 'intervalMs' | 'avoids' | 'isSpared'>> {
  readonly plot: PlotName
  readonly failure?: GrayFailure
}

/** Adds a service that goes through a plot during the busy time, under the judge of C8. */
export function addGray(history: SimulatedHistory, keys: GrayKeys): SimulatedHistory {
  const { plot, failure = { effect: 'errors', share: 0.3 }, intervalMs = 1000, avoids = true, isSpared = false } = keys
  const check = {
    interval: `${intervalMs}ms`,
    // The short interval only saves time. With the `down_after` that follows from it, chance would take the endpoints down.
    down_after: '2s',
    when_unreliable: avoids ? undefined : 'note',
  }
  const policy = isSpared ? { policy: [{ failover: { failback: 'manual' } }] } : {}
  const service = { ...addInitService(history, { ...keys, ...policy, check }), intervalMs, avoids, isSpared }
  if (plot === 'no refuge') onlyNoteLaterPools(history, service)
  history.preparations.push(({ trace }) => trace?.(`SERVICE ${service.name} ${JSON.stringify(keys)}`))
  for (const step of PLOTS[plot](service, failure, history.busyMs)) history.steps.push(step)
  history.judges.push(new UnreliableJudge(service).judge)
  return history
}

/** If they were avoided too, their rank alone would keep the clients of the first pool away from them. */
function onlyNoteLaterPools({ settings, layout }: SimulatedHistory, { name, pools }: GrayService): void {
  const written = settings.services[name] as { pools: Record<string, object> }
  settings.checks[`${name}-noted`] = { ...settings.checks[name], when_unreliable: 'note' }
  for (const [i, addresses] of [...pools.entries()].slice(1))
    written.pools[layout.sites[i]!] = addresses.map((address) => ({ address, checks: [`${name}-noted`] }))
}

/** Builds a history for promise C8 with the default check: three services half work for five minutes, and a server may crash meanwhile. */
export function grayHistory(seed: number): SimulatedHistory {
  const draw = new RandomStream(seed)
  const manual = draw.fork('manual')
  const history = initFleet(seed, 300_000)
  for (const plot of ['bad pool' as const, ...draw.some(Object.keys(PLOTS) as PlotName[], 2)]) {
    const size = draw.pick(plot === 'deploys' || plot === 'bad machine' ? [2, 3] : [1, 1, 2, 3])
    addGray(history, {
      plot,
      failure: draw.pick(FAILURES),
      policy: draw.pick(['nearest', 'failover'] as const),
      sizes: draw.chance(0.5) ? [size, 1] : [size, 1, 1],
      intervalMs: 5000,
      avoids: draw.chance(0.8),
      isSpared: manual.chance(0.3),
    })
  }
  if (draw.chance(0.4))
    history.steps.push(crashStep(draw.pick(history.layout.servers).name, WARM_MS + draw.between(0, history.busyMs)))
  return { ...history, endMs: WARM_MS + history.busyMs + 315_000 }
}

const FAILURES: readonly GrayFailure[] = [
  { effect: 'errors', share: 0.5 },
  { effect: 'errors', share: 0.4 },
  { effect: 'timeouts', share: 0.4 },
  { effect: 'silence', share: 0.4 },
  { effect: 'loss', share: 0.4 },
]

/**
 * Builds a history for promise C8: five services have a burst of errors, by default of ten seconds. Three have `failback: manual`, and ask for
 * `avoid`.
 */
export function burstHistory(
  seed: number,
  areManual: readonly boolean[] = [false, false, true, true, true],
  { share, forMs }: { readonly share: number; readonly forMs: number } = { share: 0.6, forMs: 10_000 },
): SimulatedHistory {
  const history = initFleet(seed, 60_000)
  for (const isManual of areManual) {
    const policy = [{ failover: { failback: isManual ? 'manual' : 'auto' } }]
    const service = addInitService(history, { policy, sizes: [1, 1], check: { when_unreliable: 'avoid' } })
    history.steps.push(grayStep(service.pools[0]!, { effect: 'errors', share }, WARM_MS, forMs))
    history.judges.push((world) => judgeBurst(world, service, isManual))
  }
  return { ...history, endMs: WARM_MS + history.busyMs }
}

/**
 * Builds a history for promise C11: one crowd that its pools can share, and three that they must not. A `chosen` one is played only until
 * they first share.
 */
export function overloadHistory(seed: number, chosen?: SurgeScene): SimulatedHistory {
  const draw = new RandomStream(seed)
  const scene = chosen ?? draw.pick<SurgeScene>([...Object.values(SURGES), fire(1.7)])
  const history = initFleet(seed, 0)
  const shared = addSurge(history, scene)
  const tiers = addSurge(history, draw.pick([SURGES['2 sites shed']!, SURGES['2 sites collapse']!]), {
    policy: 'failover',
  })
  const spare = addSurge(history, COINCIDENCES['the spare fails 50 %, then the first site 15 %']!)
  const faults = (ms: number): readonly number[] => [0.4, ms < 60_000 ? 0 : 0.15]
  const lesser = addSurge(history, { sites: 2, demand: [0.5], faults }, { policy: 'failover' })
  history.judges.push((world) => {
    judgeLesserFault(world, lesser)
    judgeSharing(world, shared)
    for (const service of [tiers, spare]) judgeApart(world, service)
  })
  return { ...history, endMs: SURGE_AT + ROUNDS_MS[chosen === undefined ? 1 : 0] }
}

/** Builds a history for promise C9: three services behind firewalls. Their checks name no vantages, all, and `some`. */
export function behindFirewalls(seed: number, firewalls: readonly Fault[], some: readonly string[]): SimulatedHistory {
  const history = initFleet(seed, 0)
  history.settings.vantages = history.settings.sites
  for (const vantages of [undefined, 'all', some] as const) {
    const service = addInitService(history, { check: { vantages } })
    history.judges.push((world) => judgeVantages(world, service, vantages === 'all' ? world.layout.sites : vantages))
  }
  return { ...history, steps: firewalls.map((fault) => faultStep(fault, 0)), endMs: SETTLE_ALL_MS + 4000 }
}

/** Draws a history with firewalls and vantages of its own. */
export function firewallHistory(seed: number): SimulatedHistory {
  const draw = new RandomStream(seed)
  const sites = ['ams', 'ord', 'sin']
  const firewalls = sites.flatMap((at, i): Fault[] => [
    { kind: 'private', at },
    { kind: 'deaf', at: `ns${i + 1}` },
  ])
  return behindFirewalls(seed, draw.some(firewalls, draw.between(1, 2)), draw.some(sites, draw.between(1, 2)))
}
