import { isDeepStrictEqual } from 'node:util'
import { hasExpired } from '@windrose/config'
import type { Server } from '@windrose/core'
import type { SourceRegistry } from '@windrose/sources'
import { teamOfAuthor } from '@windrose/system'
import { endpointIds, namedEndpoint, type Referrers } from '@windrose/what-if'

/**
 * Returns a function that gathers what refers to the configuration by name.
 *
 * An endpoint that a revision has removed looks like one that has not registered yet. So the server remembers which endpoints of
 * overrides it has had in a configuration, until the override ends or a source takes the endpoint over.
 */
export function followReferrers(server: Server, registry: SourceRegistry): () => Referrers {
  const { host, lifecycle, served, fleet, tokens, log } = server
  const file = server.stateFile('overridden.json')
  const { configured: saved }: { readonly configured?: unknown } = file.load(log) ?? {}
  let configured: ReadonlySet<string> = new Set(Array.isArray(saved) ? saved : [])
  const overrides = (): Referrers['overrides'] => [...fleet.overrides.inForce, ...fleet.overrides.planned]

  function remember(): void {
    const isConfigured = (id: string): boolean =>
      endpointIds(served.configured.configuration).has(id) ||
      (configured.has(id) && !endpointIds(served.current.compiled.configuration).has(id))
    const named = overrides().flatMap(({ target }) => namedEndpoint(target) ?? [])
    const next = new Set(named.filter(isConfigured))
    if (isDeepStrictEqual(next, configured)) return
    configured = next
    // A full disk is the problem `state_not_saved`, and the loss of this file costs only a warning.
    if (lifecycle.ownsState.current) file.save(() => ({ configured: [...configured] })).catch(() => undefined)
  }

  fleet.overrides.follow(remember)
  served.followFiles(remember)
  remember()
  return () => {
    remember()
    return {
      overrides: overrides(),
      lists: registry.inForce.flatMap(({ listed, held, list: { service, site, source, author, hasLapsed } }) =>
        listed.length > 0 || (held.length > 0 && !hasLapsed)
          ? { service, site, source, team: teamOfAuthor(author) }
          : [],
      ),
      tokens: tokens.current.filter((token) => !hasExpired(token, host.clock.wallMs())),
      configured,
    }
  }
}
