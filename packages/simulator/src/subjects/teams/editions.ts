import { Rtype } from '@windrose/dns'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { addressAt, type FleetLayout } from '../../layout.ts'
import { revisionOf, ZONE } from '../../world/configuration.ts'
import { CLOSED_PORT } from '../../world/network.ts'
import { resolve } from '../../world/resolver.ts'

/** The name under which the platform owns its files. */
export const PLATFORM = 'platform'
/** The teams of these histories. */
export const TEAMS = ['red', 'green', 'blue'] as const
/** The platform and the teams. */
export const OWNERS: readonly FileOwnerName[] = [PLATFORM, ...TEAMS]
/** The name of a team. */
export type Team = (typeof TEAMS)[number]
/** The platform or a team. */
export type FileOwnerName = typeof PLATFORM | Team

/** The files of one owner. The TXT record with the owner's name shows which ones a server answers with. */
export interface Edition {
  readonly number: number
  readonly change: TeamChange
}

/** The edition of the platform's own files, and of a team before its first apply. */
export const FIRST: Edition = { number: 0, change: 'only a record' }

/** The changes that a team may make. */
export const OF_TEAM = ['only a record', 'a pool at the spare site', 'a fence around the spare site'] as const
/** The changes that the platform may make. */
export const OF_PLATFORM = ['only a record', 'no spare site'] as const
/** The changes that exceed a team's rights. */
export const EXCESSES = ["another owner's record", "another owner's name", 'a probe outside its networks'] as const
/** A change whose harm shows late. Its trial would take 80 s to find the fault. */
export const SLOW = 'a check that fails slowly'
/** The ways in which an edition differs from the first. */
export type TeamChange = typeof SLOW | (typeof OF_TEAM | typeof OF_PLATFORM | typeof EXCESSES)[number]

const SUBNET = 80
/** No server stands there, so the platform can remove it. */
const SPARE = 'spare'

/** Adds the grants, the tokens and the spare site to the own files. */
export function addFirstEdition({ layout, settings }: SimulatedHistory): void {
  const grant = (team: Team): object => ({ names: [`${team}.${ZONE}`], networks: [`${homeAddress(layout, team)}/32`] })
  settings.more['teams'] = Object.fromEntries(TEAMS.map((team) => [team, grant(team)]))
  settings.sites[SPARE] = { at: [-60, 0] }
  settings.records.push(`${PLATFORM} TXT 0`)
  for (const team of TEAMS) settings.tokens[team] = { role: 'administer', team }
}

/** Returns the platform's files in an edition. */
export function platformFiles({ layout, settings: first }: SimulatedHistory, { number, change }: Edition): object {
  const settings = structuredClone(first)
  if (change === 'no spare site') delete settings.sites[SPARE]
  const records = first.records.map((line) => line.replace(`${PLATFORM} TXT 0`, `${PLATFORM} TXT ${number}`))
  return revisionOf(layout, { ...settings, records })
}

/** Returns a team's files in an edition. */
export function teamFiles(layout: FleetLayout, team: Team, edition: Edition): object {
  const { number, change } = edition
  const home = layout.sites[0]!
  const other = OWNERS[(OWNERS.indexOf(team) + 1) % OWNERS.length]!
  const areas = { [`${addressAt(layout, home, 255, 0)}/24`]: { sites: [SPARE], fence: 'on' }, default: [home] }
  const isOutside = change === 'a probe outside its networks'
  const checks = { [team]: { type: 'tcp', port: CLOSED_PORT, interval: '60s', timeout: '20s' } }
  const service = {
    policy: isFenced(edition) ? [{ geo: { areas } }, 'all'] : 'all',
    capacity: 'off',
    checks: change === SLOW || isOutside ? [team] : [],
    pools: {
      [home]: [homeAddress(layout, isOutside ? other : team)],
      ...(usesSpare(edition) && { [SPARE]: [spareAddress(team)] }),
    },
  }
  const steer = { [change === "another owner's name" ? other : team]: team }
  return {
    'team.yaml': JSON.stringify({
      checks,
      services: { [team]: service },
      zones: { [ZONE]: { steer, records: 'own.zone' } },
    }),
    'own.zone': `${change === "another owner's record" ? other : team} 300 TXT ${number}\n`,
  }
}

/** Whether an edition has a fence around the spare site. */
export function isFenced({ change }: Edition): boolean {
  return change === 'a fence around the spare site'
}

/** Whether a team's edition names the spare site. */
export function usesSpare(edition: Edition): boolean {
  return isFenced(edition) || edition.change === 'a pool at the spare site'
}

/** Whether the platform's edition has the spare site. */
export function hasSpare(platform: Edition): boolean {
  return platform.change !== 'no spare site'
}

/** Whether an edition exceeds the team's rights. */
export function isExcess({ change }: Edition): boolean {
  return EXCESSES.some((excess) => excess === change)
}

/** What a client at the first site gets for the name of a team, in ascending order. */
export function addressesOf(layout: FleetLayout, team: Team, own: Edition, platform: Edition): readonly string[] {
  const spare = usesSpare(own) && hasSpare(platform) ? [spareAddress(team)] : []
  return own === FIRST || isFenced(own) ? spare : [...spare, homeAddress(layout, team)]
}

/** The number in an owner's record. Undefined if the server does not answer. */
export function editionAt(server: ServerMachine, owner: FileOwnerName): number | undefined {
  const { rcode = 'SERVFAIL', records = [] } = resolve(server, owner, Rtype.TXT) ?? {}
  return rcode === 'SERVFAIL' ? undefined : Number(records.map((record) => record.split(' ')[1]).join())
}

function homeAddress(layout: FleetLayout, owner: FileOwnerName): string {
  return addressAt(layout, layout.sites[0]!, SUBNET, OWNERS.indexOf(owner))
}

function spareAddress(team: Team): string {
  return `10.0.${SUBNET}.${OWNERS.indexOf(team)}`
}
