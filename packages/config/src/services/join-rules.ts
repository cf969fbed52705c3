import type { Service } from '@windrose/steering'
import { compileCheckRules } from '../checks/rules.ts'
import type { Compilation } from '../compilation.ts'
import type { JoinRule } from '../configuration.ts'
import type { Inventory } from './compile-pools.ts'
import { groupSites } from './group-sites.ts'
import { withServedBy } from './nest-services.ts'

/** For each service, what an endpoint gets that a source adds to it. `manualFailback` is by service. */
export function compileJoinRules(
  { settings }: Compilation,
  services: readonly Service[],
  { sites }: Inventory,
  manualFailback: readonly boolean[],
): readonly JoinRule[] {
  /** Thousands of services have the same checks. */
  const shared = new Map<string, Pick<JoinRule, 'rule' | 'groups'>>()
  const rules = services.map(({ name, index }): JoinRule => {
    const { checks = [], distinct_by } = settings.services[name] ?? {}
    const key = JSON.stringify([checks, distinct_by])
    if (!shared.has(key)) {
      const rule = compileCheckRules(checks, (check) => ({
        kind: 'check',
        check,
        target: '',
        critical: false,
        observe: false,
      }))
      const groupOf = groupSites(distinct_by, sites)
      shared.set(key, { rule, groups: sites.map((_, site) => groupOf(site)) })
    }
    return {
      ...shared.get(key)!,
      service: index,
      servedBy: [index],
      ...(manualFailback[index] ? { manualFailback: true } : {}),
    }
  })
  return withServedBy(rules, services)
}
