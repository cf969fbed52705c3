import { X509Certificate } from 'node:crypto'
import { existsSync, readdirSync } from 'node:fs'
import { basename, join } from 'node:path'
import { formatAddress, isLoopback, readAddress, readSocketAddress, type SocketAddress } from '@windrose/ip'
import { FOLDER_FORMAT } from '@windrose/migrations'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { fromInside, storeUrl } from './addresses.ts'
import { parseSettings, storeUrlsOf } from './edits/edits.ts'
import { CLUSTERS_FILE, KEY_FILE, OWN_FILE } from './layout.ts'
import type { DesignedServer } from './member.ts'
import { agentAt, type FleetMember, machineOf } from './member.ts'
import { formatMembers, MEMBERS_FILE, type RecordedServer, readMembers } from './members-file.ts'
import { openFolder } from './open-folder.ts'
import { readLabel, type ServerAddress, withPort } from './read-answers.ts'
import { ADMINISTRATOR_FILE, STORE_FILE } from './store-files.ts'

/** A server that a fleet's folder lists. */
export interface FolderServer extends DesignedServer {
  readonly kind: 'server'
  /** The URL of the store beside it. */
  readonly store: string | undefined
}

/** A server with its addresses, or an agent. */
export type FolderMember = FolderServer | (FleetMember & { readonly addresses?: undefined; readonly store?: undefined })

/** The fleet that a folder of `init --servers` describes. */
export interface FleetFolder {
  readonly dir: string
  /** The servers' host names are in this zone. */
  readonly zone: string
  /** At least one. A new server is modelled on the first. */
  readonly servers: readonly FolderServer[]
  readonly agents: readonly FleetMember[]
  /** The stores of the first server that `init` did not make. */
  readonly otherStores: readonly string[]
  /** The servers whose store has no administrator, and so cannot change its users while it runs. */
  readonly withoutAdministrator: readonly string[]
  /** Whether it was made with `--no-store`. */
  readonly sharesNothing: boolean
  readonly isTrial: boolean
}

/** Opens a folder, and takes the zone and the members from its record. Throws a CommandFailure. */
export function readFolder(dir: string): FleetFolder {
  openFolder(dir)
  if (existsSync(join(dir, CLUSTERS_FILE)))
    throw new CommandFailure(
      `this command is for machines, and ${dir} has clusters. To remove a cluster or an agent, delete it from ${CLUSTERS_FILE} and from gslb/, and run "windrose fleet sync"`,
    )
  const has = (name: string, file: string): boolean => existsSync(join(dir, name, file))
  const file = join(dir, MEMBERS_FILE)
  const record = readMembers(file, existsSync(file) ? readTextFile(file) : '')
  const sharesNothing =
    record.servers.length > 0 && record.servers.every(({ name }) => has(name, OWN_FILE) && !has(name, KEY_FILE))
  const recorded = [...record.servers.map(({ name }) => name), ...record.agents.map(agentAt).map(machineOf)]
  const lost = recorded.find((name) => !has(name, KEY_FILE))
  if (lost !== undefined && !sharesNothing)
    throw new CommandFailure(
      `${file} lists ${lost}, but ${join(dir, lost, KEY_FILE)} is missing: restore that folder, or delete ${lost} from the list if it has left the fleet`,
    )

  const servers = record.servers.map(asFolderServer)
  const [first] = servers
  if (first === undefined) {
    if (existsSync(join(dir, FOLDER_FORMAT.path)))
      throw new CommandFailure(
        `${file} is missing, or lists no server: restore it. To derive it from the machines' folders, delete ${join(dir, FOLDER_FORMAT.path)}`,
      )
    throw new CommandFailure(
      `${dir} is not a folder of "windrose init --servers", with operator/ and a folder for each server: run this in that folder, or pass --dir. If that folder is lost, see "windrose fleet recover --help"`,
    )
  }
  const { zone } = record
  if (zone === undefined) throw new CommandFailure(`${file}: expected "zone". Correct it first; nothing has changed`)
  // The fleet may still trust such a machine: an interrupted `fleet remove` leaves one.
  const unlisted = readdirSync(dir).find(
    (name) => /^[a-z][a-z\d-]*$/.test(name) && has(name, KEY_FILE) && !recorded.includes(name),
  )
  if (unlisted !== undefined)
    throw new CommandFailure(
      `${join(dir, unlisted)} is the folder of a machine, but ${file} does not list it: add it to the list if the fleet trusts it, or move the folder away`,
    )
  return {
    dir,
    zone,
    servers,
    agents: record.agents.map(agentAt),
    otherStores: storeUrlsOf(parseSettings(join(dir, first.name, OWN_FILE))).filter(
      (url) => !servers.some(({ store }) => store === url) && url !== storeUrl(fromInside(first)),
    ),
    withoutAdministrator: servers.flatMap(({ name, store }) =>
      store === undefined || has(name, ADMINISTRATOR_FILE) ? [] : name,
    ),
    sharesNothing,
    isTrial: first.addresses.every(isLoopback),
  }
}

/** `readFolder` for the verbs that change the members. */
export function readChangeableFolder(dir: string): FleetFolder {
  const fleet = readFolder(dir)
  if (!fleet.sharesNothing) return fleet
  throw new CommandFailure(
    `${dir} was made with --no-store, so its servers share nothing: run init again in another folder, with all machines. "Add stores later" in the how-to "Set up a fleet" has the steps that keep drains and tokens`,
  )
}

/** Converts a server of members.yaml, and adds the URL of its store. */
export function asFolderServer(server: RecordedServer): FolderServer {
  return { ...server, kind: 'server', store: server.hasStore ? storeUrl(server) : undefined }
}

/** Whether a member is a server, and not an agent. */
export function isServer(member: FolderMember): member is FolderServer {
  return member.kind === 'server'
}

/** Lists the servers, and then the agents. */
export function fleetMembers({ servers, agents }: Pick<FleetFolder, 'servers' | 'agents'>): readonly FolderMember[] {
  return [...servers, ...agents]
}

/** The text of members.yaml. */
export function formatRecord(zone: string, members: readonly FolderMember[]): string {
  return formatMembers({
    zone,
    servers: members.filter(isServer).map((server) => ({ ...server, hasStore: server.store !== undefined })),
    agents: members.flatMap((member) => (isServer(member) ? [] : member.vantage)),
  })
}

/** A certificate may have further names, such as that of the dashboard. */
export function certifiedZones(dir: string, servers: readonly DesignedServer[]): string[] {
  return servers.flatMap(({ name }) =>
    (certificateOf(join(dir, name), name)?.hosts ?? []).flatMap((host) =>
      host.startsWith(`${name}.`) ? host.slice(name.length + 1) : [],
    ),
  )
}

/** Lists the URLs of the stores that run beside the servers. */
export function storesOfInit({ servers }: FleetFolder): readonly string[] {
  return servers.flatMap(({ store }) => store ?? [])
}

/** Reads a server from its own files. */
export function readServer(folder: string, name: string): RecordedServer {
  const file = join(folder, OWN_FILE)
  const { health, listen } = parseSettings(file)
  const read = (texts: unknown): SocketAddress[] =>
    [texts ?? []]
      .flat()
      .map((text) => readSocketAddress(String(text)))
      .flatMap((read) => ('problem' in read ? [] : read))
  const listening = read(listen)
  // Behind NAT, only the certificate has the addresses that others use. There, a private one follows its public one.
  const certified = read(certificateOf(folder, name)?.addresses.map((address) => withPort(address, 53)))
  const socketOf = ({ address }: SocketAddress): SocketAddress | undefined =>
    listening.find((listener) => listener.address === address)
  const addresses = [...Map.groupBy(certified, ({ family }) => family).values()].flatMap(
    (group): readonly ServerAddress[] => {
      const inner = group.length === 2 && socketOf(group[0]!) === undefined ? socketOf(group[1]!) : undefined
      if (inner === undefined) return group.map((listener) => socketOf(listener) ?? listener)
      return [{ ...inner, address: group[0]!.address, private: inner.address }]
    },
  )
  if (health?.name !== name || health.vantage === undefined || addresses.length + listening.length === 0)
    throw new CommandFailure(
      `${file} lacks listen, health.vantage or "health.name: ${name}": correct it, or move ${basename(folder)}/ away`,
    )
  const vantage = readLabel('vantage', String(health.vantage))
  return {
    name,
    vantage,
    addresses: addresses.length > 0 ? addresses : listening,
    hasStore: existsSync(join(folder, STORE_FILE)),
  }
}

/** The servers of a trial have a certificate only for their stores. */
function certificateOf(folder: string, name: string): CertifiedNames | undefined {
  return readCertificate(join(folder, `windrose/${name}.crt`)) ?? readCertificate(join(folder, 'redis/windrose.crt'))
}

interface CertifiedNames {
  readonly hosts: readonly string[]
  readonly addresses: readonly string[]
}

/** Reads the names of the certificate in a file. Undefined if the file is missing. */
export function readCertificate(file: string): CertifiedNames | undefined {
  if (!existsSync(file)) return undefined
  const text = readTextFile(file)
  try {
    return certifiedNames(new X509Certificate(text))
  } catch {
    throw new CommandFailure(`${file} is not a certificate in PEM: replace it; nothing has changed`)
  }
}

/** Returns the host names and addresses that a certificate is valid for. */
export function certifiedNames({ subjectAltName }: X509Certificate): CertifiedNames {
  const names = subjectAltName?.split(', ') ?? []
  const ofKind = (kind: string): string[] =>
    names.flatMap((name) => (name.startsWith(kind) ? name.slice(kind.length) : []))
  return {
    hosts: ofKind('DNS:'),
    addresses: ofKind('IP Address:').map((address) => formatAddress(readAddress(address)!)),
  }
}
