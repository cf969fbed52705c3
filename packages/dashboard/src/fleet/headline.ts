import type { StatusBody } from '@windrose/api'
import { formatCount, formatList } from '@windrose/text'

/** Reports whether all servers are reachable and give the same answers. */
export function fleetHeadline({ servers, agents, stores }: Pick<StatusBody, 'servers' | 'agents' | 'stores'>): {
  heading: string
  lead: string
  isHealthy: boolean
} {
  const namesOf = (alike: boolean | null): string[] =>
    servers.flatMap(({ vantage, name, answersAlike }) => (answersAlike === alike ? `${vantage}/${name}` : []))
  const different = namesOf(false)
  const silent = namesOf(null)
  const isConfigured = servers.some(
    ({ answersAlike, revision }) => answersAlike === false && revision !== servers[0]!.revision,
  )
  const storesUp = stores.filter(({ up }) => up).length
  // Servers hear of each other only through the stores.
  const isBlind = stores.length > 0 && storesUp === 0
  const silence = isBlind ? `It cannot see whether ${subject(silent)} up.` : `${subject(silent)} unreachable.`
  const faults = [
    ...(isBlind ? ['This server cannot reach any store.'] : []),
    ...(silent.length > 0 ? [silence] : []),
    ...(different.length > 0
      ? [`${subject(different)} out of sync: ${isConfigured ? 'the configuration' : 'endpoint health'} differs.`]
      : []),
  ]
  const inSync = `${servers.length === 2 ? 'Both' : `All ${servers.length}`} servers are in sync.`
  const [heading = servers.length === 1 ? 'This is the only server.' : inSync, ...others] = faults
  const agentsUp = agents.filter(({ state }) => state !== 'silent').length
  const shared = [
    `${storesUp} of ${formatCount(stores.length, 'store')} up`,
    ...(agents.length > 0 ? [`${agentsUp} of ${formatCount(agents.length, 'agent')} reporting`] : []),
  ]
  const state = stores.length === 0 ? 'It runs its own health checks and has no store.' : `${shared.join(', ')}.`
  const isVoting = [...servers, ...agents].every((member) => member.state === 'voting')
  const isHealthy = servers.length > 1 && faults.length === 0 && storesUp === stores.length && isVoting
  return { heading, lead: [...others, state].join(' '), isHealthy }
}

function subject(names: readonly string[]): string {
  return `${formatList(names)} ${names.length === 1 ? 'is' : 'are'}`
}
