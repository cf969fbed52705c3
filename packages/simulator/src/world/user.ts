import type { Output, RouteKey } from '@windrose/api'
import {
  composeMessage,
  formatRcode,
  type Message,
  type Name,
  parseMessage,
  queryMessage,
  Rtype,
  readName,
} from '@windrose/dns'
import { formatAddress, readAddress } from '@windrose/ip'
import type { ServerMachine } from '../host/server-machine.ts'
import { addressAt, type NetworkMember, OUTSIDE } from '../layout.ts'
import { tokenOf, ZONE } from './configuration.ts'
import { resolve } from './resolver.ts'
import type { World } from './world.ts'

/*
 * All that callers and judges may know of a server: its answers and its responses.
 */

/** An address family. */
export type Family = 'ipv4' | 'ipv6'

/** What a client gets for a query. */
export interface ClientAnswer {
  /** Such as NOERROR. */
  readonly rcode: string
  /** In ascending order. */
  readonly addresses: readonly string[]
}

/**
 * What a server answers at this moment for a name in the zone, to a client at a site, whether or not that client can reach it.
 * Undefined if it does not answer, or fails even for its SOA record: resolvers then ask another server.
 */
export function ask(
  world: World,
  server: ServerMachine,
  label: string,
  site: string = world.layout.sites[0]!,
  family: Family = 'ipv4',
): ClientAnswer | undefined {
  const answer = askWithTtl(world, server, label, site, family)
  return answer && { rcode: answer.rcode, addresses: answer.addresses }
}

/** The answers to several networks at the first site. They differ while a pool sheds a part of its clients. */
export function askNetworks(world: World, server: ServerMachine, label: string): readonly (readonly string[])[] {
  const answers = [0, 1, 2, 3].map((subnet) => askWithTtl(world, server, label, world.layout.sites[0]!, 'ipv4', subnet))
  return answers.flatMap((answer) => (answer === undefined ? [] : [answer.addresses]))
}

/** The same as `ask`, for a cache. An answer without records has the TTL 0. */
export function askWithTtl(
  world: World,
  server: ServerMachine,
  label: string,
  site: string,
  family: Family = 'ipv4',
  subnet = 255,
): (ClientAnswer & { readonly ttlSeconds: number }) | undefined {
  if (!server.process?.isRunning) return undefined
  const client = readAddress(addressAt(world.layout, site, subnet, 1))!
  const qtype = family === 'ipv4' ? Rtype.A : Rtype.AAAA
  const response = server.dns?.respond(queryFor(label, qtype), client) as Uint8Array | undefined
  if (response === undefined) return undefined
  const { rcode, answers } = parseMessage(response) as Message
  if (formatRcode(rcode) === 'SERVFAIL' && resolve(server, '', Rtype.SOA)?.rcode === 'SERVFAIL') return undefined
  const addresses = answers.flatMap(({ rtype, rdata }) => (rtype === qtype ? formatAddress(rdata) : []))
  return { rcode: formatRcode(rcode), addresses: addresses.sort(), ttlSeconds: answers[0]?.ttl ?? 0 }
}

/** Formats an answer for the report of a broken promise. */
export function formatAnswer({ rcode, addresses }: ClientAnswer): string {
  return addresses.length > 0 ? addresses.join(' ') : rcode === 'NOERROR' ? 'NODATA' : rcode
}

const queries = new Map<string, Uint8Array>()

function queryFor(label: string, qtype: number): Uint8Array {
  const key = `${label} ${qtype}`
  const known = queries.getOrInsertComputed(key, () =>
    composeMessage(queryMessage({ qname: readName(`${label}.${ZONE}.`) as Name, qtype, id: 1 })),
  )
  return known
}

/** A request to the control API of a simulated server. */
export interface Request {
  readonly method: 'GET' | 'PUT' | 'POST' | 'DELETE'
  /** Below /api/v1, such as `sources`, unless it begins with a slash. */
  readonly path: string
  readonly body?: object
  /** The name of the token. Default: operator. */
  readonly token?: string
  /** How long the caller waits for the response. Default: CALL_MS. */
  readonly waitMs?: number
}

/** The response of a simulated server's control API. */
export interface Response<Body = unknown> {
  readonly status: number
  readonly body: Body
}

/** For judges: what a route returns at this moment, without the network. Undefined if the server does not respond. */
export async function read<Key extends RouteKey & `GET ${string}`>(
  world: World,
  server: ServerMachine,
  key: Key,
): Promise<Response<Output<Key>> | undefined> {
  if (!server.process?.isRunning || server.http === undefined) return undefined
  return (await inject(world, server, { method: 'GET', path: key.slice('GET '.length) })) as Response<Output<Key>>
}

/** For callers: sends a request over the network. Undefined if no response arrives; the server may still have acted. */
export async function call<Body>(
  world: World,
  server: ServerMachine,
  request: Request,
  from: NetworkMember = OUTSIDE,
): Promise<Response<Body> | undefined> {
  const response = await send(
    world,
    server,
    from,
    async () => server.http && inject(world, server, request),
    request.waitMs,
  )
  world.trace?.(
    `${request.method} ${request.path} at ${server.name} ${JSON.stringify(request.body ?? {})}: ${response?.status ?? 'no response'}`,
  )
  return response as Response<Body> | undefined
}

/** For callers: sends a DNS message over the network, such as an UPDATE. */
export async function exchange(
  world: World,
  server: ServerMachine,
  packet: Uint8Array,
  from: NetworkMember = OUTSIDE,
): Promise<Message | undefined> {
  const source = readAddress(addressAt(world.layout, from.site, 255, 1))!
  const response = await send(world, server, from, async () => server.dns?.respond(packet, source))
  return response && (parseMessage(response) as Message)
}

/** The time after which a caller gives up. */
export const CALL_MS = 5000

function send<T>(
  { timeline, network }: World,
  server: ServerMachine,
  from: NetworkMember,
  handle: () => Promise<T>,
  waitMs: number = CALL_MS,
): Promise<T | undefined> {
  return new Promise((resolve) => {
    timeline.after(waitMs, () => resolve(undefined))
    const { process, member } = server
    if (process === undefined || !network.reaches(from, member)) return
    const delayMs = network.delayMs(from, member, process.chance)
    process.clock.after(delayMs, async () => {
      const response = await handle()
      if (process.isAlive && network.reaches(from, member)) timeline.after(delayMs, () => resolve(response))
    })
  })
}

async function inject(
  world: World,
  server: ServerMachine,
  { method, path, body, token = 'operator' }: Request,
): Promise<Response> {
  const url = path.startsWith('/') ? path : `/api/v1/${path}`
  const headers = { host: 'localhost', authorization: `Bearer ${tokenOf(token)}` }
  if (path === 'reload') server.reloadAskedAt = world.timeline.now
  const reply = await server.http!.inject({ method, url, headers, ...(body && { payload: body }) })
  if (reply.statusCode === 500) world.fail(`${server.name} responds to ${method} ${url} with ${reply.body}`)
  return {
    status: reply.statusCode,
    body: String(reply.headers['content-type']).includes('json') ? reply.json() : reply.body,
  }
}
