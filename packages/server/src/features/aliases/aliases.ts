import { type Name, nameKey } from '@windrose/dns'
import type { FoundProblem, ProblemKind } from '@windrose/fleet'
import { traceAlias } from '@windrose/snapshot'
import type { RunningParts } from '../../running-parts.ts'

/** Lists aliases that cannot be resolved as problems while they last. Returns a function that stops it. */
export function watchAliases(parts: Pick<RunningParts, 'aliases' | 'served' | 'fleet'>): () => void {
  const poll = setInterval(() => parts.fleet.problems.setAll(findAliasProblems(parts)), POLL_MS).unref()
  return () => clearInterval(poll)
}

const POLL_MS = 1000

function findAliasProblems({
  aliases,
  served,
}: Pick<RunningParts, 'aliases' | 'served'>): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const unresolved: FoundProblem[] = []
  const failing: FoundProblem[] = []
  const states = aliases.states.filter(({ failure }) => failure !== '')
  const { endpoints, services } = served.current.compiled.configuration
  const leadsTo = (target: Name, key: string): boolean => {
    const end = traceAlias(served.current.compiled.zones, target)
    return end.kind === 'outside' && nameKey(end.name) === key
  }
  // An alias without addresses only keeps its weight if its service has nothing else.
  const weighted =
    states.length === 0
      ? []
      : endpoints.filter(({ endpoint }) => endpoint.isAlias && endpoint.resolved === undefined && endpoint.weight > 0)
  for (const { key, name, addresses, failure } of states) {
    const hasAddresses = addresses !== undefined && addresses.ipv4.length + addresses.ipv6.length > 0
    const alone = hasAddresses ? [] : weighted.filter(({ endpoint }) => leadsTo(endpoint.target, key))
    for (const subject of new Set(alone.map(({ service }) => services[service]!.name))) {
      const message = `service ${subject} has no address to answer with: alias ${name} not resolved: ${failure}`
      unresolved.push({ level: 'error', subject, message })
    }
    if (alone.length > 0) continue
    const effect = hasAddresses ? 'using its last addresses' : 'answering without it'
    failing.push({ level: 'warn', subject: name, message: `alias ${name} not resolved, ${effect}: ${failure}` })
  }
  return new Map([
    ['service_unresolved', unresolved],
    ['alias_failing', failing],
  ])
}
