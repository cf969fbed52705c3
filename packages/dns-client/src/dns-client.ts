import { Resolver } from 'node:dns'
import type { Message } from '@windrose/dns'
import { askServer, type ServerQuery } from './ask-server.ts'
import { type ServerAddress, splitServerAddress } from './server-address.ts'

/** How a host asks other name servers. A simulation has its own. */
export interface DnsClient {
  /** One question to one server, as `askServer` asks it. Rejects with a NoResponse. */
  readonly ask: (question: ServerQuery) => Promise<Message>
  /** The resolvers that the machine has now. */
  readonly systemResolvers: () => readonly ServerAddress[]
}

/** The DNS client that uses the machine's network and resolvers. */
export const realDnsClient: DnsClient = {
  ask: askServer,
  // A new Resolver reads resolv.conf again, which the `getServers` of the module does not.
  systemResolvers: () => new Resolver().getServers().map(splitServerAddress),
}

/** The configured resolvers, each `ADDRESS` or `ADDRESS:PORT`; without any, those of the machine. */
export function resolverAddresses(dns: DnsClient, configured: readonly string[]): readonly ServerAddress[] {
  return configured.length > 0 ? configured.map(splitServerAddress) : dns.systemResolvers()
}
