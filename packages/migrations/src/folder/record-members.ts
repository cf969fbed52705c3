import { X509Certificate } from 'node:crypto'
import { formatAddress, readAddress } from '@windrose/ip'
import { readFleetKeys, writerKey } from '@windrose/system'
import { Document, visit } from 'yaml'
import {
  type FolderChanges,
  type FolderFiles,
  FolderProblem,
  readFolderFields,
  readFolderText,
} from './folder-upgrade.ts'

const MEMBERS = 'operator/members.yaml'
const KEYS = 'windrose/fleet.yaml'
const AGENT = 'agent-'

interface Members {
  readonly zone: unknown
  readonly servers: Readonly<Record<string, unknown>>
  readonly agents: unknown
}

interface Server {
  readonly vantage: string
  readonly addresses: readonly string[]
  readonly private?: readonly string[]
  readonly store: boolean
}

/**
 * Records the zone and each machine that has a folder. 0.4.0 and earlier wrote no record, and did not update one. 0.5.0 wrote none
 * of a machine that it removed.
 */
export function recordMembers(folder: FolderFiles): FolderChanges {
  const record = readFolderFields<Members>(folder, MEMBERS)
  const servers = { ...record.servers }
  const agents = [record.agents ?? []].flat().map(String)
  const names = folder.list('').filter((name) => folder.read(`${name}/${KEYS}`) !== undefined)
  const assumptions: string[] = []
  const others = names.filter((name) => /^[a-z][a-z\d-]*$/.test(name) && !Object.hasOwn(servers, name))
  for (const name of others.filter((other) => !other.startsWith(AGENT))) {
    const server = readServer(folder, name, name)
    servers[name] = server
    const addresses = server.addresses.map(hostOf).join(' and ')
    assumptions.push(
      `${name} is a server at ${server.vantage}, with ${addresses}${server.store ? ', and a store' : ''}`,
    )
  }
  for (const vantage of others.flatMap((name) => (name.startsWith(AGENT) ? name.slice(AGENT.length) : []))) {
    if (agents.includes(vantage)) continue
    refuseCopy(folder, vantage)
    agents.push(vantage)
    assumptions.push(`there is an agent at ${vantage}`)
  }
  const zone = record.zone ?? findZone(folder, Object.keys(servers))
  if (record.zone === undefined) assumptions.unshift(`the servers have their names in the zone ${zone}`)

  const files = new Map(assumptions.length === 0 ? [] : [[MEMBERS, formatMembers({ zone, servers, agents })]])
  for (const entry of names) {
    const name = /^([a-z][a-z\d-]*)\.removed(?:-\d+)?$/.exec(entry)?.[1]
    if (name === undefined || folder.read(`${entry}/member.yaml`) !== undefined) continue
    const member = name.startsWith(AGENT)
      ? { servers: {}, agents: [name.slice(AGENT.length)] }
      : { servers: { [name]: readServer(folder, entry, name) }, agents: [] }
    files.set(`${entry}/member.yaml`, `${formatMembers({ zone, ...member })}lost: false\n`)
  }
  return { files, assumptions }
}

function formatMembers(members: Members): string {
  const document = new Document(members)
  visit(document, { Seq: (_, list) => void Object.assign(list, { flow: true }) })
  return `# The machines of the fleet, with the addresses that others use.\n${document}`
}

/** A copy of a folder must not become a member. */
function refuseCopy(folder: FolderFiles, vantage: string): void {
  const path = `${AGENT}${vantage}/${KEYS}`
  const keys = readFleetKeys(readFolderText(folder, path)!)
  if ('problem' in keys || keys.has(writerKey({ kind: 'agent', vantage, name: 'agent' }))) return
  throw new FolderProblem(
    `${folder.dir}/${path} has no key for an agent at ${vantage}: correct it, or move ${AGENT}${vantage}/ away`,
  )
}

/** Reads the server `name` from its own files, which are in the folder `entry`. */
function readServer(folder: FolderFiles, entry: string, name: string): Server {
  const path = `${entry}/windrose/windrose.yaml`
  const { health, listen } = readFolderFields<{ health: { name?: unknown; vantage?: unknown }; listen: unknown }>(
    folder,
    path,
  )
  const listening = [listen ?? []].flat().flatMap((text) => (hostOf(String(text)) === undefined ? [] : String(text)))
  const portOf = (address: string): string | undefined =>
    listening.find((socket) => hostOf(socket) === address)?.replace(/.*:/, '')
  const certified = certifiedIn(folder, entry, name, 'IP Address:').map((text) => formatAddress(readAddress(text)!))
  // Behind NAT, only the certificate has the addresses that others use. There, a private one follows its public one.
  const found = [...Map.groupBy(certified, (text) => text.includes(':')).values()].flatMap((group) => {
    const isBehindNat = group.length === 2 && portOf(group[0]!) === undefined && portOf(group[1]!) !== undefined
    return isBehindNat ? { outer: group[0]!, inner: group[1]! } : group.map((text) => ({ outer: text, inner: text }))
  })
  if (health?.name !== name || health.vantage === undefined || found.length + listening.length === 0)
    throw new FolderProblem(
      `${folder.dir}/${path} lacks listen, health.vantage or "health.name: ${name}": correct it, or move ${entry}/ away`,
    )
  const addresses = found.map(
    ({ outer, inner }) => `${outer.includes(':') ? `[${outer}]` : outer}:${portOf(inner) ?? 53}`,
  )
  const hidden = found.flatMap(({ outer, inner }) => (inner === outer ? [] : inner))
  return {
    vantage: String(health.vantage),
    addresses: addresses.length > 0 ? addresses : listening,
    ...(hidden.length > 0 && { private: hidden }),
    store: folder.read(`${entry}/redis/redis-windrose.conf`) !== undefined,
  }
}

/** The address of `ADDRESS:PORT`, in its usual spelling. */
function hostOf(socket: string): string | undefined {
  const address = readAddress(/^\[?(.*?)\]?:\d+$/.exec(socket)?.[1] ?? '')
  return address && formatAddress(address)
}

/** A certificate may have further names, such as that of the dashboard. */
function findZone(folder: FolderFiles, servers: readonly string[]): string {
  const zones = servers.flatMap((name) =>
    certifiedIn(folder, name, name, 'DNS:').flatMap((host) =>
      host.startsWith(`${name}.`) ? host.slice(name.length + 1) : [],
    ),
  )
  if (new Set(zones).size === 1) return zones[0]!
  throw new FolderProblem(
    `the certificates of the servers do not tell their zone: write "zone: NAME" into ${folder.dir}/${MEMBERS}`,
  )
}

/** The names of one kind in a server's certificate. The servers of a trial have one only for their stores. */
function certifiedIn(folder: FolderFiles, entry: string, name: string, kind: string): string[] {
  const path = [`windrose/${name}.crt`, 'redis/windrose.crt']
    .map((file) => `${entry}/${file}`)
    .find((file) => folder.read(file) !== undefined)
  if (path === undefined) return []
  try {
    const names = new X509Certificate(readFolderText(folder, path)!).subjectAltName?.split(', ') ?? []
    return names.flatMap((text) => (text.startsWith(kind) ? text.slice(kind.length) : []))
  } catch {
    throw new FolderProblem(`${folder.dir}/${path} is not a certificate in PEM: replace it; nothing has changed`)
  }
}
