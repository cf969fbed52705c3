import { type CheckRule, evaluateRule, TargetState, unmarked } from '@windrose/health'
import {
  BY_TEAM,
  cellResult,
  DRAINED,
  FLAPPING,
  FORCED,
  healthCell,
  isSheddingCell,
  REJOINED,
  STABILITY_MAX,
  Verdict,
} from '@windrose/steering'

/** Endpoints that go out of service together. */
export interface Loss {
  /** They fail and their checks notice it, or an override drains them or forces them down. */
  readonly how: 'failure' | 'drain' | 'down'
  /** All endpoints at these sites. */
  readonly sites: readonly number[]
  /** Further endpoints, by their rows in the health table. */
  readonly rows?: ReadonlySet<number>
  /** Endpoints at these sites that go on working. */
  readonly spared?: ReadonlySet<number>
}

export const NO_LOSS: Loss = { how: 'failure', sites: [] }

export function isTaken({ sites, rows, spared }: Loss, site: number, row: number): boolean {
  return (sites.includes(site) && spared?.has(row) !== true) || rows?.has(row) === true
}

/** The cell of an endpoint that a loss takes. Overrides outlast a failure. */
export function cellAfter({ how }: Pick<Loss, 'how'>, cell: number): number {
  if (how === 'drain') return (cell | DRAINED) >>> 0
  if (how === 'down') return healthCell(Verdict.down, FORCED, STABILITY_MAX)
  return (cell & FORCED) === 0 ? healthCell(Verdict.down, cell & (DRAINED | BY_TEAM), STABILITY_MAX) : cell
}

/** Up by the present votes, even if it is flapping, and not drained. */
export function isHealthy(cell: number): boolean {
  return cellResult(cell) === Verdict.up && (cell & DRAINED) === 0
}

/** Healthy, and not in a pool that all clients avoid because it keeps failing. */
export function takesLoad(cell: number): boolean {
  return isHealthy(cell) && ((cell & (FLAPPING | REJOINED)) !== FLAPPING || isSheddingCell(cell))
}

/** Whether an endpoint with this rule is down when all its probes fail. A source's report of readiness is not a check. */
export function noticesFailure(rule: CheckRule): boolean {
  return evaluateRule(unmarked(rule), () => TargetState.down) === TargetState.down
}
