import type { ProblemKind } from '@windrose/api'
import type { Metric, Server } from '@windrose/core'
import { nameKey } from '@windrose/dns'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import { type AliasResolver, type Served, traceAlias } from '@windrose/snapshot'
import { serviceOfId } from '@windrose/text'
import { type RestoredAliases, saveAliases } from './saved-aliases.ts'

/**
 * Aliases are names outside the zones whose addresses services answer with. The `AliasResolver` of the package snapshot looks them
 * up. This feature saves their addresses for the next start, and reports those that cannot be resolved.
 */
export function startAliases(server: Server, { file }: RestoredAliases): void {
  const { host, lifecycle, served, fleet, metrics, log } = server
  const { aliases } = server.loader
  lifecycle.beforeFirstAnswer(() => aliases.settled())
  saveAliases(aliases, file, log)
  metrics.add(ALIAS_METRICS, aliases)
  host.clock.every(POLL_MS, () => fleet.problems.setAll(findAliasProblems(aliases, served)))
}

const POLL_MS = 1000

function findAliasProblems(aliases: AliasResolver, served: Served): ReadonlyMap<ProblemKind, readonly FoundProblem[]> {
  const unresolved: FoundProblem[] = []
  const lastResorts = new Set(served.lastResortAliases)
  const failing = [...lastResorts].map((subject): FoundProblem => {
    const message = `alias ${subject} has no healthy address: its former ones are used for a day at most`
    return { level: 'error', subject, about: { services: [serviceOfId(subject)] }, message }
  })
  const states = aliases.states.filter(({ failure }) => failure !== '')
  const { endpoints, services } = served.current.compiled.configuration
  const byName = Map.groupBy(
    states.length === 0 ? [] : endpoints.filter(({ endpoint }) => endpoint.isAlias),
    ({ endpoint }) => {
      const end = traceAlias(served.current.compiled.zones, endpoint.target)
      return end.kind === 'outside' ? nameKey(end.name) : undefined
    },
  )
  const servicesOf = (some: typeof endpoints): Set<string> =>
    new Set(some.map(({ service }) => services[service]!.name))
  for (const { key, name, addresses, failure } of states) {
    const users = byName.get(key) ?? []
    const hasAddresses = addresses !== undefined && addresses.ipv4.length + addresses.ipv6.length > 0
    // An alias without addresses only keeps its weight if its service has nothing else.
    const alone = servicesOf(
      users.filter(({ endpoint }) => !hasAddresses && endpoint.resolved === undefined && endpoint.weight > 0),
    )
    for (const subject of alone) {
      const message = `service ${subject} has no address to answer with: alias ${name} not resolved: ${failure}`
      unresolved.push({ level: 'error', subject, about: { services: [subject] }, message })
    }
    const others = [...servicesOf(users)].filter((service) => !alone.has(service))
    if (alone.size > 0 && others.length === 0) continue
    const isKept = users.some(({ endpoint }) => lastResorts.has(endpoint.id))
    const effect = hasAddresses || isKept ? 'using its last addresses' : 'answering without it'
    const about = others.length === 0 ? THIS_SERVER : { services: others }
    failing.push({ level: 'warn', subject: name, about, message: `alias ${name} not resolved, ${effect}: ${failure}` })
  }
  return new Map([
    ['service_unresolved', unresolved],
    ['alias_failing', failing],
  ])
}

const ALIAS_METRICS: readonly Metric<AliasResolver>[] = [
  {
    name: 'windrose_alias_addresses',
    type: 'gauge',
    labelNames: ['name'],
    help: 'Addresses of an alias at its last resolution; 0 before the first.',
    collect: (aliases) =>
      aliases.states.map(({ name, addresses }) => ({
        labels: { name },
        value: (addresses?.ipv4.length ?? 0) + (addresses?.ipv6.length ?? 0),
      })),
  },
  {
    name: 'windrose_alias_resolved_timestamp_seconds',
    type: 'gauge',
    labelNames: ['name'],
    help: 'Unix time of the last resolution of an alias; 0 before the first.',
    collect: (aliases) =>
      aliases.states.map(({ name, resolvedAt }) => ({ labels: { name }, value: resolvedAt / 1000 })),
  },
  {
    name: 'windrose_alias_failing',
    type: 'gauge',
    labelNames: ['name'],
    help: '1 while an alias cannot be resolved. Answers use its last addresses or, if it has none, the other endpoints of the service.',
    collect: (aliases) =>
      aliases.states.map(({ name, failure }) => ({ labels: { name }, value: failure === '' ? 0 : 1 })),
  },
]
