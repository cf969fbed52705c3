import { RENEWALS_PER_SECOND } from '@windrose/health'
import { beginHistory, type HistoryStep, type SimulatedHistory } from '../../history.ts'
import { addressAt, layoutOf } from '../../layout.ts'
import { DEFAULT_KEYS } from '../../world/configuration.ts'
import { formatGrayFailure, type GrayFailure } from '../../world/gray-failure.ts'

/** Begins a history with a server at each vantage, by default three. Their checks get `down_after`, and they renew connections at the real rate. */
export function initFleet(
  seed: number,
  busyMs: number,
  vantages: readonly string[] = ['ams', 'ord', 'sin'],
  sites: readonly string[] = vantages,
): SimulatedHistory {
  const layout = layoutOf(vantages, { stores: ['cloud'], isSigned: false })
  const history = beginHistory(seed, { ...layout, sites, hasDownAfter: true }, busyMs)
  history.preparations.push(({ network }) => Object.assign(network, { renewalsPerSecond: RENEWALS_PER_SECOND }))
  return history
}

/** A service as `init` writes it. It is steered under its own name. The clients at the first site prefer the first pool. */
export interface InitService {
  readonly name: string
  /** The addresses at each site, in the order of the layout. */
  readonly pools: readonly (readonly string[])[]
}

/** The ways in which a service differs from `nearest` with one endpoint at each site. */
export interface InitKeys {
  readonly policy?: 'nearest' | 'failover' | readonly object[]
  /** The number of endpoints at the first sites. */
  readonly sizes?: readonly number[]
  readonly check?: object
}

/** Adds a service with its own copy of a check without tuning keys, since a prober draws conclusions within a check. */
export function addInitService(
  { layout, settings }: SimulatedHistory,
  { policy = 'nearest', sizes = layout.sites.map(() => 1), check }: InitKeys = {},
): InitService {
  const subnet = 1 + Object.keys(settings.services).length
  const name = `web${subnet}`
  const pools = sizes.map((length, i) =>
    Array.from({ length }, (_, host) => addressAt(layout, layout.sites[i]!, subnet, 1 + host)),
  )
  settings.checks[name] = { type: 'http', port: 80, ...DEFAULT_KEYS, ...check }
  settings.services[name] = {
    policy,
    checks: [name],
    pools: Object.fromEntries(pools.map((addresses, i) => [layout.sites[i], addresses])),
  }
  settings.zone.steer[name] = name
  return { name, pools }
}

/** Returns the step that gives some addresses a gray failure. Without `forMs` the failure lasts until the end. */
export function grayStep(
  addresses: readonly string[],
  failure: GrayFailure,
  atMs: number,
  forMs?: number,
): HistoryStep {
  return {
    atMs,
    text: `${addresses.join(' ')}: ${formatGrayFailure(failure)}`,
    run: ({ network: { grayFailures }, timeline }) => {
      for (const address of addresses) {
        grayFailures.set(address, failure)
        if (forMs !== undefined) timeline.after(forMs, () => grayFailures.delete(address))
      }
    },
  }
}
