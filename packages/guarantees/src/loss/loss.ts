import { type CheckRule, evaluateRule, TargetState, unmarked } from '@windrose/health'
import type { EndpointHealth } from '@windrose/steering'
import { DOWN, FORCED_DOWN, FULL_DRAIN, isDrained, isOnHold, withFullDrain } from '@windrose/steering'

/** Endpoints that go out of service together. */
export interface Loss {
  /** How they go out of service: they fail and their checks notice it, or an override drains them or forces them down. */
  readonly how: 'failure' | 'drain' | 'down'
  /** The sites whose endpoints are all lost. */
  readonly sites: readonly number[]
  /** Further endpoints, by their rows in the health table. */
  readonly rows?: ReadonlySet<number>
  /** Some of `rows` may lose only a share of their load, 0 to 1. */
  readonly partial?: { readonly rows: ReadonlySet<number>; readonly share: number }
  /** Endpoints at these sites that go on working. */
  readonly spared?: ReadonlySet<number>
}

/** The loss of nothing. */
export const NO_LOSS: Loss = { how: 'failure', sites: [] }

/** Whether a loss includes the endpoint in this row, at this site. */
export function isLostIn({ sites, rows, spared }: Loss, site: number, row: number): boolean {
  return (sites.includes(site) && spared?.has(row) !== true) || rows?.has(row) === true
}

/** The cell of an endpoint that a loss takes. Overrides outlast a failure. */
export function cellAfter({ how }: Pick<Loss, 'how'>, cell: EndpointHealth): EndpointHealth {
  if (how === 'drain') return withFullDrain(cell)
  if (how === 'down') return FORCED_DOWN
  if (cell.isForced) return cell
  return isDrained(cell) ? { ...DOWN, drain: isOnHold(cell) ? FULL_DRAIN : cell.drain } : DOWN
}

/** Whether an endpoint with this rule is down when all its probes fail. A source's report of readiness is not a check. */
export function noticesFailure(rule: CheckRule): boolean {
  return evaluateRule(unmarked(rule), () => TargetState.down) === TargetState.down
}
