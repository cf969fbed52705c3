import { containsAddress, isLoopback, maskAddress, readAddress } from '@windrose/ip'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { type DesignedServer, INIT_LIMITS, refuseReserved } from '../folder/member.ts'
import { nameServersOf } from '../folder/parent-records.ts'
import {
  type GivenCheck,
  type GivenServer,
  isLabel,
  readCheck,
  readLabel,
  readServers,
  readSite,
  readZone,
} from '../folder/read-answers.ts'
import { placeSite, type SitePlace } from './place-site.ts'
import { type GivenReceiver, readReceiver, refuseMailOptions } from './read-receiver.ts'
import { isWholeDomain, readZoneFile, type TakenZone, takeZoneFile } from './take-zone-file.ts'

/** The flags of `windrose init`, or the answers to its questions. */
export interface InitAnswers {
  readonly zone: string
  readonly site: readonly string[]
  /** It is never guessed: only the user knows a name and a page that reach the application. */
  readonly check: string
  readonly servers?: readonly string[] | undefined
  readonly notify?: string | undefined
  readonly smtp?: string | undefined
  readonly mailFrom?: string | undefined
  readonly zoneFile?: string | undefined
  /** The domain has no records yet, so there is no zone file. */
  readonly newZone?: boolean | undefined
  readonly agent?: readonly string[] | undefined
  /** False for `--no-store`. */
  readonly store?: boolean | undefined
}

/** A site of a new installation, with its place and its addresses. */
export interface DesignedSite extends SitePlace {
  readonly name: string
  readonly addresses: readonly string[]
}

/** What a check of `init` accepts beyond the defaults. */
export interface Leniency {
  /** A range, such as `200-399`. */
  readonly statuses?: string
  readonly takesAnyCertificate?: boolean
}

/** The installation that `windrose init` writes. */
export interface Design {
  readonly zone: string
  readonly sites: readonly DesignedSite[]
  readonly check: GivenCheck | undefined
  /** Only for clusters without `--check`: their controllers know the routed host, and whether a pod is ready. */
  readonly leniency?: Leniency
  /** The check of the apex, if that is steered only because `www` stood for it. A site that serves `www` may not know that name. */
  readonly apexCheck: GivenCheck | undefined
  /** The host names that lead to the sites. */
  readonly steered: readonly string[]
  /** Undefined without `--zone-file`. */
  readonly taken: TakenZone | undefined
  /** Empty without `--servers`. */
  readonly servers: readonly DesignedServer[]
  /** The servers that have a store beside them. Empty with `--no-store`. */
  readonly stores: readonly DesignedServer[]
  /** The vantage of each agent. */
  readonly agents: readonly string[]
  readonly receiver: GivenReceiver | undefined
  /** Whether all servers have loopback addresses, and so run on this machine. */
  readonly isTrial: boolean
  /** All that was guessed, in sentences. */
  readonly assumptions: readonly string[]
  readonly warnings: readonly string[]
}

/** Any one store is enough, and each more costs every server a connection and all its writes. */
export const STORES_MAX = 3

/** Turns answers into a design. Throws a usage error for the first answer that is wrong. */
export function design(answers: InitAnswers, steersWww = true): Design {
  const zone = readZone(answers.zone)
  const sites = designSites(answers.site)
  const assumptions = sites.map(({ assumption }) => assumption)
  const servers = designServers(readServers((answers.servers ?? []).join(',')), sites, assumptions)
  const agents = [...new Set(answers.agent?.map((place) => readLabel('agent', place)))]
  limit('agents', agents)
  if (agents.length > 0 && servers.length === 0)
    throw usage('--agent needs --servers: agents report through their stores')
  if (answers.store === false && servers.length === 0) throw usage('--no-store needs --servers')
  if (answers.store === false && agents.length > 0)
    throw usage('--agent cannot be used with --no-store: agents report through the stores')
  if (answers.notify !== undefined && servers.length === 0)
    throw usage('--notify needs --servers: for a first try, add "notify" to windrose.yaml')
  for (const { name } of servers) refuseReserved(name)
  const kinds = new Set(servers.flatMap(({ addresses }) => addresses.map(isLoopback)))
  if (kinds.size > 1) throw usage('some servers have loopback addresses, which the others cannot reach')
  if (answers.notify === undefined && kinds.has(false))
    assumptions.push('nobody is paged when a site fails; --notify takes a receiver')
  const { notify, smtp, mailFrom } = answers
  if (notify === undefined) refuseMailOptions(smtp, mailFrom)
  const receiver = notify === undefined ? undefined : readReceiver(notify, smtp, mailFrom)
  if (receiver?.assumption !== undefined) assumptions.push(receiver.assumption)
  const check = readCheck(answers.check)
  const hosts = nameServersOf({ zone, servers }).map(({ name }) => `${name}.${zone}`)
  const asked = steersWww ? chooseSteered(zone, check?.host, hosts) : []
  const { zoneFile: file } = answers
  const addresses = sites.flatMap((site) => site.addresses)
  const taken =
    file === undefined
      ? undefined
      : takeZoneFile(file, readZoneFile(file), { zone, steered: asked, nameServers: hosts, addresses })
  const steered = taken?.steered ?? asked
  const hasApexCheck = check?.host !== undefined && steered.includes(zone) && !asked.includes(zone)
  return {
    zone,
    sites,
    check,
    apexCheck: hasApexCheck ? { ...check, host: zone } : undefined,
    steered,
    taken,
    servers,
    stores: answers.store === false ? [] : chooseStores(servers),
    agents,
    receiver,
    isTrial: kinds.has(true),
    assumptions,
    // Nobody delegates to a trial.
    warnings: kinds.has(false) || taken !== undefined ? warnOfMove(zone, taken) : [],
  }
}

/** The user's web site has the name that the check asks for. */
function chooseSteered(zone: string, host: string | undefined, nameServers: readonly string[]): string[] {
  const name = host?.replace(/\.$/, '') ?? ''
  const isOwn = `.${name}`.endsWith(`.${zone}`) && name.split('.').every(isLabel) && !nameServers.includes(name)
  return [...new Set([`www.${zone}`, ...(isOwn ? [name] : [])])]
}

/** Throws a usage error if delegating to the servers would lose the present records of a domain. */
export function refuseLostRecords({ zone, taken, isTrial }: Design, { newZone }: Partial<InitAnswers>): void {
  if (newZone || taken !== undefined || isTrial || !isWholeDomain(zone)) return
  throw usage(
    `nothing written: ${zone} looks like a whole domain, which would lose its mail and all its other names. Export its records, and add --zone-file FILE. If it has no records, add --new-zone`,
  )
}

/** A zone that is in use already loses more than a new one. */
function warnOfMove(zone: string, taken: TakenZone | undefined): string[] {
  if (taken === undefined && !isWholeDomain(zone)) return []
  return [
    ...(taken?.warnings ?? []),
    `if ${zone} has DNSSEC on, remove its DS record at the registrar, and wait two days before you change its name servers. Otherwise it does not resolve`,
  ]
}

/** A site that is given twice gets the addresses of both. */
function designSites(texts: readonly string[]): DesignedSite[] {
  const given = texts.map(readSite)
  const names = [...new Set(given.map(({ name }) => name))]
  limit('sites', names)
  const sites = names.map((name) => {
    const parts = given.filter((site) => site.name === name)
    const addresses = [...new Set(parts.flatMap((site) => site.addresses))]
    return { name, addresses, ...placeSite({ name, addresses, place: parts.find(({ place }) => place)?.place }) }
  })
  // Two sites that are both called Frankfurt could not be told apart in an alert.
  const isShared = (title: string | undefined): boolean => sites.filter((site) => site.title === title).length > 1
  return sites.map((site) => (isShared(site.title) ? { ...site, title: undefined } : site))
}

/** Entries with the same label are one server, unless they have the same family: then a site has two servers. */
function designServers(
  given: readonly GivenServer[],
  sites: readonly DesignedSite[],
  assumptions: string[],
): DesignedServer[] {
  const isSite = (name: string | undefined): boolean => sites.some((site) => site.name === name)
  const machines: GivenServer[][] = []
  for (const server of given) {
    if (given.some((other) => other !== server && other.address.address === server.address.address)) {
      throw usage(`two servers have the address ${server.address.address}: give each its own`)
    }
    const isOfFamily = ({ address }: GivenServer): boolean => address.family === server.address.family
    const same = machines.find(
      (parts) => server.label !== undefined && parts[0]!.label === server.label && !parts.some(isOfFamily),
    )
    if (same === undefined) machines.push([server])
    else same.push(server)
    limit('servers', machines)
  }
  const servers = machines.map((parts, i) => {
    const { label, site, address } = parts[0]!
    const name = label === undefined || (site === undefined && isSite(label)) ? `ns${i + 1}` : label
    const named = site ?? (isSite(label) ? label : undefined)
    const vantage = named ?? (siteBeside(address.address, sites) ?? sites[i % sites.length]!).name
    if (named === undefined)
      assumptions.push(`${name} stands at site ${vantage}; if not, write ${name}@PLACE=${address.address}`)
    return { name, vantage, addresses: parts.map((part) => part.address) }
  })
  const twice = servers.find(({ name }, i) => servers.findIndex((other) => other.name === name) < i)
  if (twice !== undefined) throw usage(`two servers have the name ${twice.name}: give each its own`)
  return servers
}

/** The site with an endpoint in the same /24 or /48. */
function siteBeside(text: string, sites: readonly DesignedSite[]): DesignedSite | undefined {
  const address = readAddress(text)!
  const length = address.length === 4 ? 24 : 48
  const network = { address: maskAddress(address, length), length }
  return sites.find(({ addresses }) => addresses.some((address) => containsAddress(network, readAddress(address)!)))
}

/** Stores at different sites come first: they are not lost together. */
function chooseStores(servers: readonly DesignedServer[]): DesignedServer[] {
  const firsts = servers.filter(({ vantage }, i) => servers.findIndex((other) => other.vantage === vantage) === i)
  return firsts.length > 1 ? firsts.slice(0, STORES_MAX) : servers.slice(0, 2)
}

function limit(what: keyof typeof INIT_LIMITS, list: readonly unknown[]): void {
  if (list.length > INIT_LIMITS[what])
    throw usage(`more than ${INIT_LIMITS[what]} ${what}: add the others to the files later`)
}

function usage(message: string): CommandFailure {
  return new CommandFailure(message, ExitCode.usage)
}
