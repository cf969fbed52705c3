import { type Name, Rclass, type Rr, Rtype } from '@windrose/dns'
import { formatAddress, formatClientCode, type Prefix } from '@windrose/ip'
import { type ClientClass, DEFAULT_AREA, type Service } from '@windrose/steering'
import type { Exchange } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import type { Snapshot } from '../snapshot.ts'
import { classFor } from '../steered/steer.ts'
import type { Query } from '../wire/query.ts'
import { asciiOctets, textRdata } from '../wire/text-record.ts'

/**
 * The answers of the built-in service `whoami`: A and AAAA with the resolver's address if it has that family, TXT with everything
 * that the server knows about the client. The TTL is 0 and the scope is exactly the client's subnet, so that no other client gets
 * this answer.
 */
export function whoamiRecords(exchange: Exchange, runtime: Runtime, owner: Name): Rr[] {
  const { query, reply } = exchange
  if (query.subnetLength > 0) reply.scope = Math.max(reply.scope, query.subnetSource)
  const record = { owner, rclass: Rclass.IN, ttl: 0 }
  const source = sourceAddress(exchange)
  switch (query.qtype) {
    case Rtype.A:
      return source.length === 4 ? [{ ...record, rtype: Rtype.A, rdata: source }] : []
    case Rtype.AAAA:
      return source.length === 16 ? [{ ...record, rtype: Rtype.AAAA, rdata: source }] : []
    default: {
      const rdata = textRdata(describeClient(exchange, runtime).map(asciiOctets))
      return [{ ...record, rtype: Rtype.TXT, rdata }]
    }
  }
}

function describeClient(exchange: Exchange, runtime: Runtime): string[] {
  const lines = [`resolver ${formatAddress(sourceAddress(exchange))}`]
  lines.push(`transport ${exchange.isConnected ? 'tcp' : 'udp'}`)
  lines.push(`client-subnet ${formatSubnet(exchange.query)}`)
  const { maps } = runtime.snapshot
  for (const service of firstServicePerMap(runtime.snapshot)) {
    const clientClass = classFor(exchange, runtime, service)
    const classOf = maps[service.clientMap]!.classes[clientClass]!
    const sites = classOf.sites.map((site) => siteName(runtime.snapshot, site))
    lines.push(
      `class ${service.clientMap}/${clientClass} scope ${runtime.client.scope} sites ${sites.join(',') || '-'}${formatAreas(service, classOf)}`,
    )
  }
  if (maps.length > MAPS_MAX) lines.push(`and ${maps.length - MAPS_MAX} more classes`)
  const { seenAt } = runtime.snapshot.health
  // `seenAt` is written at most twice a second, so verdicts may have changed up to 500 ms after it.
  if (seenAt !== undefined) lines.push(`code ${formatClientCode({ at: seenAt[0]! + 500, ...placeOf(exchange) })}`)
  return lines
}

/** The address or subnet whose location decides the answer. */
function placeOf(exchange: Exchange): { readonly prefix: Prefix; readonly isResolver: boolean } {
  const { subnetLength, subnetFamily, subnetSource: length, subnetAddress } = exchange.query
  if (subnetLength > 0 && length > 0) {
    return { prefix: { address: subnetAddress.slice(0, subnetFamily === 1 ? 4 : 16), length }, isResolver: false }
  }
  const address = sourceAddress(exchange)
  return { prefix: { address, length: address.length * 8 }, isResolver: true }
}

/** The areas of the service's geo steps. */
function formatAreas({ steps }: Service, { areas }: ClientClass): string {
  const labels = steps.flatMap((step) =>
    step.kind === 'geo' ? [step.areas[areas[step.table] ?? DEFAULT_AREA]!.label] : [],
  )
  return labels.length === 0 ? '' : ` area ${labels.join('; ')}`
}

function sourceAddress(exchange: Exchange): Uint8Array {
  return exchange.source.slice(0, exchange.family === 4 ? 4 : 16)
}

function formatSubnet({ subnetLength, subnetFamily, subnetSource, subnetAddress }: Query): string {
  if (subnetLength === 0) return 'none'
  return `${formatAddress(subnetAddress.slice(0, subnetFamily === 1 ? 4 : 16))}/${subnetSource}`
}

/**
 * The most client maps that the answer describes. A line for each of a thousand would not fit into a message. `explain --code` knows all
 * services.
 */
const MAPS_MAX = 50

function firstServicePerMap(snapshot: Snapshot): Snapshot['services'] {
  return snapshot.maps
    .slice(0, MAPS_MAX)
    .flatMap((_, map) => snapshot.services.find((service) => service.clientMap === map) ?? [])
}

function siteName(snapshot: Snapshot, site: number): string {
  for (const service of snapshot.services) {
    for (const pool of service.pools) if (pool.site === site) return pool.siteName
  }
  return String(site)
}
