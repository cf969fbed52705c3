/**
 * Lets servers and agents exchange entries through several Redis servers. It works as long as one of them is reachable.
 *
 * Read `replicator.ts` first. `entry.ts` is the format of an entry, and `redis/` the only folder that knows Redis.
 */

export { type FleetKeys, printFleetKeys, readFleetKeys } from './fleet-keys.ts'
export type { PeerEntry } from './peer-entry.ts'
export { openRedis } from './redis/open-redis.ts'
export { readRedisUrl } from './redis/read-redis-url.ts'
export { agentAcl, ownKeysAcl, STORE_LIMITS, STORE_MEMORY, serverAcl } from './redis/redis-acl.ts'
export { type StoreAccess, storeAccessProblem } from './redis/store-access.ts'
export { type Visit, visitRedis } from './redis/visit-redis.ts'
export { Replicator, type ReplicatorMemory, type StoreProblem } from './replicator.ts'
export { printPublicKey, readPrivateKey } from './signing-key.ts'
export type { Store } from './store.ts'
export { Throttle } from './throttle.ts'
export { type EntryWriter, isName, nameProblem, readWriterKey, writerKey } from './writer.ts'
