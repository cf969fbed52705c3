import { type Configuration, isInNetworks, maySendSecret, teamOfService, templateOf } from '@windrose/config'
import { leavesOf } from '@windrose/health'
import type { AddedEndpoint } from './added-endpoint.ts'
import { indexServices } from './open-pool.ts'

/*
 * A check's secret goes only to addresses that an administrator has allowed: by writing the address, name or source into the
 * configuration, by registering it, or by the networks of a token, an UPDATE key or a team. A list marks all other addresses, also
 * while their service has no secret, because a check may gain one.
 */

/** The names of the checks that may send a secret to a new endpoint of a service, or of a host that a template allows. */
export function secretChecksOf(configuration: Configuration, name: string): readonly string[] {
  const { checks, services, templates, joinRules } = configuration
  const secret = SECRET.get(checks) ?? new Set(checks.filter(maySendSecret).map((check) => check.name))
  SECRET.set(checks, secret)
  if (secret.size === 0) return []
  const index = indexServices(services).get(name)?.index ?? templateOf(templates, name)?.service
  const rule = joinRules[index ?? -1]?.rule
  return rule === undefined ? [] : leavesOf(rule).flatMap(({ check }) => (secret.has(check) ? check : []))
}

const SECRET = new WeakMap<Configuration['checks'], ReadonlySet<string>>()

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
