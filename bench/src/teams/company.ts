import { Resolver } from 'node:dns/promises'
import type { RunningPeer } from '../peers/peer.ts'
import type { PlatformFiles } from '../peers/windrose-fleet.ts'
import { ZONE } from '../world/world.ts'

export const TEAMS = 10

/** What one team has. */
export interface TeamState {
  readonly team: number
  readonly services: number
  /** The last octet of the addresses of its first service. All other services have 1. */
  readonly host: number
  /** The text of its TXT record. */
  readonly text: string
  /** With this port, its services use a check of its own instead of the platform's. */
  readonly ownCheckPort?: number | undefined
}

const SITES = { fra: 'DE', iad: 'US', sin: 'SG' }
const APEX = '$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\n'

/** The platform's files with the grants of all teams. */
export function platformWithTeams(port: number): PlatformFiles {
  const grants = Array.from(
    { length: TEAMS },
    (_, team) => `  t${team}: { names: ["*.t${team}.${ZONE}"], networks: [127.0.0.0/8] }\n`,
  )
  return {
    'windrose.yaml': `${sitesAndCheck(port)}zones: { ${ZONE}: { records: zone } }\nteams:\n${grants.join('')}`,
    zone: APEX,
  }
}

/** The same services and records in the platform's own files, for a version without teams. */
export function platformAlone(port: number, states: readonly TeamState[]): PlatformFiles {
  return { 'windrose.yaml': sitesAndCheck(port) + servicesAndZone(states), zone: APEX + states.map(recordOf).join('') }
}

export function filesOfTeam(state: TeamState): Readonly<Record<string, string>> {
  const { team, ownCheckPort: port } = state
  const check = port === undefined ? '' : `checks: { t${team}-tcp: { type: tcp, port: ${port} } }\n`
  return { 'team.yaml': check + servicesAndZone([state]), zone: recordOf(state) }
}

/** Asks a server over DNS for the team's record and its first service. */
export async function isInForce({ target }: RunningPeer, { team, host, text }: TeamState): Promise<boolean> {
  const resolver = new Resolver({ timeout: 2000, tries: 2 })
  resolver.setServers([`${target.address}:${target.port}`])
  const [texts, addresses] = await Promise.all([
    resolver.resolveTxt(`txt.t${team}.${ZONE}`).catch(() => []),
    resolver.resolve4(`s0.t${team}.${ZONE}`).catch(() => []),
  ])
  return texts.join() === text && addresses.length > 0 && addresses.every((address) => address.endsWith(`.${host}`))
}

function sitesAndCheck(port: number): string {
  const sites = Object.entries(SITES).map(([site, country]) => `${site}: { country: ${country} }`)
  return `sites: { ${sites.join(', ')} }\nchecks: { tcp: { type: tcp, port: ${port} } }\n`
}

/** The services of a team share their addresses, as they do behind its load balancer at each site. */
function servicesAndZone(states: readonly TeamState[]): string {
  const all = states.flatMap(({ team, services, host, ownCheckPort }) =>
    Array.from({ length: services }, (_, i) => {
      const pools = Object.keys(SITES).map((site, n) => `${site}: [127.${n + 1}.${team}.${i === 0 ? host : 1}]`)
      const check = ownCheckPort === undefined ? 'tcp' : `t${team}-tcp`
      return {
        service: `  t${team}-s${i}: { policy: nearest, checks: [${check}], pools: { ${pools.join(', ')} } }\n`,
        steer: `      s${i}.t${team}: t${team}-s${i}\n`,
      }
    }),
  )
  const services = all.length === 0 ? '' : `services:\n${all.map(({ service }) => service).join('')}`
  const steer = all.length === 0 ? '' : `    steer:\n${all.map((service) => service.steer).join('')}`
  return `${services}zones:\n  ${ZONE}:\n    records: zone\n${steer}`
}

function recordOf({ team, text }: TeamState): string {
  return `txt.t${team} 300 TXT ${text}\n`
}
