import { formatName, isWildcard, type Name, parentName } from '@windrose/dns'
import { containsAddress, type Prefix, readAddress } from '@windrose/ip'

/** What the platform's file gives to a team. */
export interface TeamGrant {
  readonly name: string
  /** In lower case, with a final dot. `*.shop.example.com.` stands for every name below `shop.example.com.` */
  readonly names: readonly string[]
  readonly networks: readonly Prefix[]
}

/** A team, with what its files have made of its grant. */
export interface Team extends TeamGrant {
  /** Its own services. A copy of a service that the platform still has is not among them. */
  readonly services: readonly string[]
  /** An administrator has overruled it since it last applied. Its guarantees then refuse no change of the platform. */
  readonly isOverruled: boolean
  /** What is not served of its files for that reason. */
  readonly leftOut: readonly LeftOutEntry[]
  /** Its pools at sites that the platform has removed. They are ignored. */
  readonly droppedPools: readonly { readonly service: string; readonly site: string }[]
}

/** An entry of a team's files that is not served, and why. */
export interface LeftOutEntry {
  /** As the team's file has it: `services.cart`. */
  readonly entry: string
  readonly why: string
}

/** The team whose grant has a name; undefined for a name of the platform. */
export function teamOfName<Own extends TeamGrant>(teams: readonly Own[] | undefined, name: Name): Own | undefined {
  if (teams === undefined) return undefined
  const byName = indexOf(teams)
  // A wildcard answers for the names below its parent, so only their owner has it.
  let found = isWildcard(name) ? undefined : byName.get(formatName(name).toLowerCase())
  for (let above = name; found === undefined && above.length > 1;) {
    above = parentName(above)
    found = byName.get(`*.${formatName(above).toLowerCase()}`)
  }
  return found as Own | undefined
}

/** Whether a team's checks may connect to this address. */
export function isInNetworks({ networks }: Pick<TeamGrant, 'networks'>, text: string): boolean {
  const address = readAddress(text)
  return address !== undefined && networks.some((prefix) => containsAddress(prefix, address))
}

const BY_NAME = new WeakMap<readonly TeamGrant[], ReadonlyMap<string, TeamGrant>>()

function indexOf(teams: readonly TeamGrant[]): ReadonlyMap<string, TeamGrant> {
  return BY_NAME.getOrInsertComputed(
    teams,
    () => new Map(teams.flatMap((team) => team.names.map((name) => [name, team]))),
  )
}
