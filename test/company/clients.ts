import { setTimeout as pause } from 'node:timers/promises'
import { Rcode } from '@windrose/dns'
import { UdpClient } from '../support/udp-client.ts'
import { type Endpoint, type Inventory, type RecordType, ZONE } from './inventory.ts'
import { UNBOUND } from './machines.ts'

/** Networks that the included database places. They are only named in queries. */
export const SUBNETS: Readonly<Record<string, string>> = {
  DE: '84.160.0.0/24',
  GB: '81.2.69.0/24',
  US: '8.8.8.0/24',
  BR: '200.147.0.0/24',
  JP: '133.11.0.0/24',
  AU: '1.128.0.0/24',
}

/** The users of one service, in one country, with one address family. */
export interface Client {
  readonly service: string
  readonly country: string
  readonly type: RecordType
}

export interface Answer extends Client {
  /** A response code such as `NOERROR`, or `TIMEOUT`. */
  readonly result: string
  readonly addresses: readonly string[]
  /** It lacks the addresses that are not in the inventory. */
  readonly endpoints: readonly Endpoint[]
}

/** A service has clients for IPv6 only if it has such an address. */
export function listClients({ labels, endpoints }: Inventory): Client[] {
  return [...labels.keys()].flatMap((service) => {
    const types = new Set(endpoints.filter((endpoint) => endpoint.service === service).map(({ type }) => type))
    return [...types].flatMap((type) => Object.keys(SUBNETS).map((country) => ({ service, country, type })))
  })
}

/** Asks once for each client, at Unbound or at the address of a name server. The answers have the order of the clients. */
export async function askAs(
  { labels, endpoints }: Inventory,
  clients: readonly Client[],
  at: string = UNBOUND,
): Promise<Answer[]> {
  const udp = new UdpClient(at, 53)
  const questions = clients.map(({ service, country, type }) => ({
    name: `${labels.get(service)}.${ZONE}`,
    type,
    subnet: SUBNETS[country]!,
    isRecursive: at === UNBOUND,
  }))
  const responses = await udp.askAll(questions).finally(() => udp.close())
  return responses.map((response, i) => {
    const addresses: string[] = response?.addresses.match(/\S+/g) ?? []
    const result = Object.entries(Rcode).find(([, code]) => code === response?.rcode)?.[0] ?? 'TIMEOUT'
    return {
      ...clients[i]!,
      result,
      addresses,
      endpoints: endpoints.filter(({ address }) => addresses.includes(address)),
    }
  })
}

/** When a service was last answered with a site: between `from` and `to`, in epoch milliseconds. */
export type Departures = Map<string, { from: number; to?: number }>

/** Asks a name server again and again. The returned function ends that. */
export function watchDepartures(
  inventory: Inventory,
  clients: readonly Client[],
  site: string,
  at: string,
): () => Promise<Departures> {
  const departures: Departures = new Map()
  let isWatching = true
  const watching = (async () => {
    for (; isWatching; await pause(500)) {
      const from = Date.now()
      const answers = await askAs(inventory, clients, at)
      for (const known of departures.values()) known.to ??= Date.now()
      for (const { service, endpoints } of answers)
        if (endpoints.some((endpoint) => endpoint.pool === `${service}/${site}`)) departures.set(service, { from })
    }
    return departures
  })()
  return () => {
    isWatching = false
    return watching
  }
}
