/**
 * The DNS client of aliases, probes, transfers, delegation checks and the command.
 *
 * Read `ask-server.ts` first: one question for one server. `resolvers.ts` and `look-up-addresses.ts` build on it, and
 * `name-follower.ts` repeats lookups. Callers that sign or check raw messages use the transports, `exchange-udp.ts` and
 * `tcp-frames.ts`.
 */
export { askServer, type ServerQuery } from './ask-server.ts'
export { type DnsClient, realDnsClient, resolverAddresses } from './dns-client.ts'
export { exchangeUdp } from './exchange-udp.ts'
export { lookUpAddresses } from './look-up-addresses.ts'
export { lookUpSrv, type SrvLookup } from './look-up-srv.ts'
export { type LookupResult, NameFollower } from './name-follower.ts'
export { ResolverFailure, Resolvers } from './resolvers.ts'
export { NoResponse, type ServerAddress, splitServerAddress } from './server-address.ts'
export { FrameReader, frameMessage } from './tcp-frames.ts'
