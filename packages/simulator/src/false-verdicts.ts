import { beginHistory, WARM_MS } from './history.ts'
import { addressAt, layoutOf } from './layout.ts'
import { play } from './play.ts'
import { INIT_CHECK } from './subjects/services/static-services.ts'

/** The network and the number of endpoints in one count of false verdicts. */
export interface LossyTrial {
  /** The share of packets that is lost. */
  readonly loss: number
  /** At each of three sites. */
  readonly endpoints: number
  readonly forMs: number
}

const HOUR_MS = 3_600_000

/**
 * The trials that count false verdicts. The first has as many probes as six endpoints have in a week. The second is bad enough for false
 * verdicts to occur.
 */
export const LOSSY_TRIALS: readonly LossyTrial[] = [
  { loss: 0.02, endpoints: 56, forMs: 6 * HOUR_MS },
  { loss: 0.3, endpoints: 8, forMs: HOUR_MS },
]

/** The result of a trial in which only probes lose packets. */
export interface FalseVerdicts {
  /** How often one server has logged an endpoint as down or flapping. */
  readonly verdicts: number
  readonly probes: number
}

/** Counts the false verdicts while three vantages watch endpoints that all work, with the default check. Only probes lose packets. */
export async function countFalseVerdicts(trial: LossyTrial, hasDownAfter: boolean): Promise<FalseVerdicts> {
  const layout = { ...layoutOf(['ams', 'ord', 'sin'], { stores: ['cloud'], isSigned: false }), hasDownAfter }
  const history = beginHistory(1, layout, 0)
  const { settings } = history
  const poolAt = (site: string): string[] =>
    Array.from({ length: trial.endpoints }, (_, i) => addressAt(layout, site, 0, 1 + i))
  settings.checks['init'] = INIT_CHECK
  settings.services['web'] = {
    policy: 'nearest',
    checks: ['init'],
    pools: Object.fromEntries(layout.sites.map((site) => [site, poolAt(site)])),
  }
  settings.zone.steer['web'] = 'web'
  let verdicts = 0
  let probes = 0
  history.preparations.push(({ network }) => Object.assign(network, { loss: trial.loss }))
  history.judges.push(({ network }) => {
    probes = network.probes
  })
  const { breach } = await play({ ...history, endMs: WARM_MS + trial.forMs }, (_, text) => {
    if (/^ns1 logs endpoint_(down|flapping):/.test(text)) verdicts++
  })
  if (breach !== undefined) throw new Error(breach.text)
  return { verdicts, probes }
}

/** Counts the false verdicts of a trial with and without `down_after`, and formats both. */
export async function formatFalseVerdicts(trial: LossyTrial): Promise<string> {
  const without = await countFalseVerdicts(trial, false)
  const withKey = await countFalseVerdicts(trial, true)
  const world = `${100 * trial.loss} % of packets lost, ${3 * trial.endpoints} endpoints for ${trial.forMs / HOUR_MS} h`
  const probes = (withKey.probes / without.probes).toFixed(2)
  return `${world}: ${withKey.verdicts} false verdicts with down_after and ${without.verdicts} without; ${probes} times the probes`
}
