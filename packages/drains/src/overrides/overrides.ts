import type { OverridesBody } from '@windrose/api'
import { authorOf, isLimited, type Server, toOverrideBody } from '@windrose/core'
import { clearNamedOverrides } from './clear-overrides.ts'
import { OverrideMaker } from './override-maker.ts'
import type { OverrideReach } from './override-reach.ts'
import type { QueriesOf } from './preview/preview.ts'

/**
 * Operators drain a target, or force it up or down. This feature makes and clears overrides, and warns of their effect
 * (`previewOverride`). The fleet shares and saves them, and applies them to the health table in each `Fleet.step`.
 */
export function startOverrides(server: Server, reach: OverrideReach, queriesOf: QueriesOf): OverrideMaker {
  const { routes, fleet } = server
  const maker = new OverrideMaker(server, reach, queriesOf)

  routes.add('GET /api/v1/overrides', async (_, { caller }): Promise<OverridesBody> => {
    const { inForce, planned } = fleet.overrides
    return {
      overrides: inForce.map(toOverrideBody),
      planned: planned.map(toOverrideBody),
      ...reach.spread(),
      ...(caller && isLimited(caller) && { caller: { author: authorOf(caller, undefined), team: caller.team } }),
    }
  })

  routes.add('GET /api/v1/overrides/preview', (asked, { caller, signal }) => maker.preview(asked, caller, signal))

  routes.add('POST /api/v1/overrides', async (asked, { caller, signal, reply }) => {
    const draft = maker.draft(asked, caller)
    if (asked.dryRun) return maker.describe(draft, signal)
    const { response } = maker.make(draft, signal)
    reply.code(201)
    return response
  })

  routes.add('DELETE /api/v1/overrides/{target}', (asked, { caller }) =>
    clearNamedOverrides(server, reach, asked, caller),
  )
  return maker
}
