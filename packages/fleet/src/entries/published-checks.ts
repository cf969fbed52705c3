import { listTargets, type TargetList } from '@windrose/health'
import { fieldsOf } from './fields-of.ts'

/** An agent reads only what to probe. It does so without zod, which it would load for this alone. */
export const AGENT_PARTS: { readonly checks: { readonly maxOctets: number } } = {
  checks: { maxOctets: 16 * 1024 * 1024 },
}

/**
 * Reads the targets that a server has published. They are not validated, except that the list has only texts. Its hash is
 * computed here: otherwise a writer could change the order of another server's list.
 */
export function readPublished(body: unknown): { readonly targets: readonly unknown[]; readonly list: TargetList } {
  const { targets } = fieldsOf(body)
  const published: readonly unknown[] = Array.isArray(targets) ? targets : []
  const ids = published.map((target) => fieldsOf(target)['id']).filter((id) => typeof id === 'string')
  return { targets: published, list: listTargets(ids) }
}
