import type { PreviewBody } from '@windrose/api'
import type { Override } from '@windrose/health'
import { knownNames, readKnownTarget } from '@windrose/what-if'
import { ApiError } from '../../core/api-error.ts'
import type { Server } from '../../core/server.ts'
import { predictOverride } from './override-effect.ts'

/** Resolves a target, and computes the effect of an action on it. For a `team`, a site stands for the team's pools there. */
export function preview(
  server: Server,
  text: string,
  action: Override['action'],
  team?: string,
): Pick<Override, 'target'> & { effect: PreviewBody } {
  const read = readKnownTarget(text, knownNames(server.served.current.compiled.configuration))
  if ('problem' in read) throw new ApiError(400, read.problem)
  if (team !== undefined && read.target.kind === 'site')
    return preview(server, `team:${team}/${read.target.site}`, action)
  const effect = predictOverride(server.fleet, [{ target: read.target, action }])
  const warnings = [...(read.warning === undefined ? [] : [read.warning]), ...effect.warnings]
  return { target: read.target, effect: { ...effect, warnings } }
}
