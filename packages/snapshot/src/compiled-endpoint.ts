import type { Configuration } from '@windrose/config'
import { type CheckRule, leavesOf } from '@windrose/health'

/** An endpoint with its service, site and checks. */
export type CompiledEndpoint = Configuration['endpoints'][number]

/** An endpoint with another rule of checks, and with the targets of that rule. */
export function withRule(endpoint: CompiledEndpoint, rule: CheckRule): CompiledEndpoint {
  return { ...endpoint, rule, targets: [...new Set(leavesOf(rule).map(({ target }) => target))] }
}
