import { type Configuration, isInNetworks, maySendSecret, teamOfService, templateOf } from '@windrose/config'
import { type CheckRule, leavesOf } from '@windrose/health'
import type { AddedEndpoint } from './added-endpoint.ts'
import { indexServices } from './open-pool.ts'

/*
 * A check's secret goes only to addresses that an administrator has allowed: by writing the address, name or source into the
 * configuration, by registering it, or by the networks of a token, an UPDATE key or a team. A list marks all other addresses, also
 * while their service has no secret, because a check may gain one.
 *
 * These functions take the configuration as it was compiled. In a merged one, an alias without addresses has lost its checks.
 */

/** The names of the checks that may send a secret to a new endpoint of a service, or of a host that a template allows. */
export function secretChecksOf(configuration: Configuration, name: string): readonly string[] {
  const { services, templates, joinRules } = configuration
  const { secret, byName } = secretsOf(configuration)
  if (secret.size === 0) return []
  const index = indexServices(services).get(name)?.index ?? templateOf(templates, name)?.service
  const joinRule = joinRules[index ?? -1]
  if (joinRule === undefined) return []
  const answeredBy = [name, ...joinRule.servedBy.map((index) => services[index]!.name)]
  const reaching = answeredBy.flatMap((service) => [...(byName.get(service) ?? [])])
  return [...new Set([...checksIn(joinRule.rule, secret), ...reaching])]
}

interface Secrets {
  /** The checks that may send a secret. */
  readonly secret: ReadonlySet<string>
  /** By service or host: those that reach its answers, because they probe a `cname` or `alias` that leads to its name. */
  readonly byName: ReadonlyMap<string, ReadonlySet<string>>
}

const SECRETS = new WeakMap<Configuration, Secrets>()

function secretsOf(configuration: Configuration): Secrets {
  const { checks, services, endpoints, steeredTargets } = configuration
  const known = SECRETS.get(configuration)
  if (known !== undefined) return known
  const secret = new Set(checks.filter(maySendSecret).map(({ name }) => name))
  const links = secret.size === 0 ? [] : endpoints.filter(({ endpoint }) => steeredTargets.has(endpoint.label))
  const linksOf = Map.groupBy(
    links.flatMap(({ endpoint, servedBy }) => servedBy.map((index) => ({ name: services[index]!.name, endpoint }))),
    ({ name }) => name,
  )
  const byName = new Map<string, Set<string>>()
  const follow = (label: string, check: string): void => {
    const name = steeredTargets.get(label)
    if (name === undefined || byName.get(name)?.has(check)) return
    byName.set(name, new Set(byName.get(name)).add(check))
    for (const { endpoint } of linksOf.get(name) ?? []) follow(endpoint.label, check)
  }
  for (const { endpoint, service, rule, checkAddress } of links) {
    // Nobody probes the aliases of teams by name.
    if (checkAddress !== undefined || teamOfService(configuration, services[service]!.name) !== undefined) continue
    for (const check of checksIn(rule, secret)) follow(endpoint.label, check)
  }
  SECRETS.set(configuration, { secret, byName })
  return { secret, byName }
}

function checksIn(rule: CheckRule, wanted: ReadonlySet<string>): readonly string[] {
  return leavesOf(rule).flatMap(({ check }) => (wanted.has(check) ? check : []))
}

/** Whether the configuration allows an address, by the networks of the service's team or of the UPDATE key that lists it. */
export function isInGrantedNetworks(
  configuration: Configuration,
  { service, source, address }: Pick<AddedEndpoint, 'service' | 'source' | 'address'>,
): boolean {
  const team = teamOfService(configuration, service)
  if (team !== undefined) return isInNetworks(team, address)
  return configuration.updates.some((rule) => rule.source === source && isInNetworks(rule, address))
}

/** Why a listed address is neither probed nor answered, for the sake of a check's secret; undefined if no secret is at stake. */
export function findSecretLeak(
  configuration: Configuration,
  added: Pick<AddedEndpoint, 'service' | 'source' | 'address' | 'isUnapproved'>,
): string | undefined {
  if (!added.isUnapproved) return undefined
  const [check] = secretChecksOf(configuration, added.service)
  if (check === undefined || isInGrantedNetworks(configuration, added)) return undefined
  const team = teamOfService(configuration, added.service)
  const remedy =
    team !== undefined
      ? `ask the platform to add it to teams.${team.name}.networks`
      : added.source.startsWith('update:')
        ? 'add its network to the "networks" of the key'
        : 'register it with a token that has --network, or as an administrator'
  return `the check "${check}" may send a secret, and no administrator has allowed ${added.address} to receive it; ${remedy}`
}
