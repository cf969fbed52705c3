/**
 * Lets servers and agents exchange entries through several Redis servers. It works as long as one of them is reachable.
 *
 * Read `replicator.ts` first. `entry.ts` is the format of an entry, and `redis/` the only folder that speaks to Redis.
 */

export { levelNames } from './level-names.ts'
export type { PartName } from './parts.ts'
export { AGENT_PARTS, PARTS, WRITTEN_BY_AGENTS } from './parts.ts'
export type { PeerEntry, PeerPart } from './peer-entry.ts'
export { changeUser } from './redis/change-user.ts'
export { openRedis } from './redis/open-redis.ts'
export { ADMINISTRATOR_ACL, agentAcl, ownKeysAcl, STORE_LIMITS, STORE_MEMORY, serverAcl } from './redis/redis-acl.ts'
export { storeAccessProblem } from './redis/redis-login.ts'
export { type RedisVisit, type RedisVisitor, visitRedis } from './redis/visit-redis.ts'
export { Replicator, type ReplicatorMemory, type StoreProblem } from './replicator.ts'
export { formatIdRange, idOfNumber, readIdRanges } from './sets/id-ranges.ts'
export type { Clearing, Instruction, TwoPhaseSet } from './sets/two-phase-set.ts'
export {
  EMPTY_SET,
  foldCleared,
  isCleared,
  isExpired,
  isInForceAt,
  listInForce,
  listPlanned,
  mergeSets,
  tidySet,
} from './sets/two-phase-set.ts'
export { CONNECTING, type ReadValue, type Store, type StoreEntry, type StoreLink } from './store.ts'
