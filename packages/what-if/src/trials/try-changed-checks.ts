import type { Configuration } from '@windrose/config'
import { createTable } from '@windrose/fleet'
import { evaluateRule, isUpState, leavesOf, TargetState } from '@windrose/health'
import { healthOf, isWorking } from '@windrose/steering'
import { type CheckTrial, newTargets, type ProbeTargets, tryChecks } from './try-checks.ts'

/** Asks whether a reload would leave a service without any endpoint that passes its checks. */
export interface ChecksTask {
  readonly kind: 'checks'
  readonly before: Configuration
  readonly after: Configuration
  /** For each service in doubt, the rows of `after` whose endpoints pass now. */
  readonly doubted: readonly (readonly number[])[]
  readonly trial: CheckTrial
}

/** A changed check that fails on all endpoints of a service that pass the present one. */
export interface FailingCheck {
  readonly service: string
  readonly check: string
  readonly reason: string
}

/**
 * Chooses what a reload must probe. A service is in doubt if all of its endpoints that pass now get other checks. So an endpoint that is
 * down or new is never waited for. Undefined if no service is in doubt.
 */
export function planCheckTrial(before: Configuration, after: Configuration, trial: CheckTrial): ChecksTask | undefined {
  const changed = new Set(newTargets(before, after).flatMap((targets) => targets.map(({ id }) => id)))
  if (changed.size === 0) return undefined
  const stateOf = ({ target }: { readonly target: string }): TargetState =>
    (trial.states?.get(target) ?? TargetState.none) as TargetState
  const passing = new Set(
    before.endpoints.flatMap(({ endpoint, rule, targets }) =>
      targets.length > 0 && isUpState(evaluateRule(rule, stateOf)) ? endpoint.id : [],
    ),
  )
  const kept = after.endpoints.filter(({ endpoint }) => passing.has(endpoint.id))
  const doubted = [...Map.groupBy(kept, ({ service }) => service).values()]
    .filter((all) => all.every(({ targets }) => targets.some((id) => changed.has(id))))
    .map((all) => all.map(({ endpoint }) => endpoint.index))
  return doubted.length === 0 ? undefined : { kind: 'checks', before, after, doubted, trial }
}

/** Probes as a plan does. That is a sample of a large change, and an endpoint without a result speaks neither for its service nor against it. */
export async function tryChangedChecks(
  { before, after, doubted, trial }: ChecksTask,
  probeTargets: ProbeTargets,
): Promise<{ readonly failing: readonly FailingCheck[] }> {
  const only = new Set(doubted.flat().flatMap((row) => after.endpoints[row]!.targets))
  const unknown = { configuration: after, health: createTable(after).health }
  const { checks, checked } = await tryChecks(before, after, unknown, { ...trial, only }, probeTargets)
  const failing = doubted.flatMap((rows) => {
    const failed = rows.find((row) => healthOf(checked.health, row).state === 'down')
    if (failed === undefined || rows.some((row) => isWorking(healthOf(checked.health, row)))) return []
    const { service, rule, endpoint } = after.endpoints[failed]!
    const found = checks.find(({ check, failed }) => failed > 0 && leavesOf(rule).some((leaf) => leaf.check === check))
    const failure = found?.failures.find((each) => each.endpoint === endpoint.id) ?? found?.failures[0]
    return found && failure
      ? { service: after.services[service]!.name, check: found.check, reason: failure.reason }
      : []
  })
  return { failing }
}
