import type { Step } from '../service.ts'
import { byGroups, type StepRule } from './tier.ts'

/**
 * Ordered failover: the first group that can serve, serves.
 *
 *   primary   secondary   serves      (two pools; the truth table of gdnsd's plugin simplefo)
 *   ok        any         primary
 *   failed    ok          secondary
 *   down      down        primary     never an empty answer
 *
 * A pool that no group lists gets a tier of its own after the listed ones: a pool that was added to the service but forgotten
 * here is a last resort and not lost.
 */
export const failover: StepRule<Extract<Step, { kind: 'failover' }>> = {
  readsClient: false,
  split(tier, step) {
    const { listed, rest } = byGroups(tier, step.tiers)
    return [...listed, ...rest.map((state) => [state])].filter((group) => group.length > 0)
  },
}
