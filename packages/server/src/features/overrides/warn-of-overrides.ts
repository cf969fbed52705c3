import type { Configuration } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { warnUnmatched } from '@windrose/health'

/** One warning per override, in force or planned, that matches no endpoint: its site may have been renamed. */
export function warnOfOverrides({ overrides }: Fleet, { endpoints }: Configuration): readonly string[] {
  return warnUnmatched(
    [...overrides.inForce, ...overrides.planned],
    endpoints.map(({ endpoint }) => endpoint.id),
  )
}
