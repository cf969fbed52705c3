import type { Redis } from 'ioredis'
import type { RedisClient } from './create-client.ts'

/** The connections that together reach all keys: one to each primary of a Cluster, or the client itself. */
export function primariesOf(client: RedisClient): readonly Redis[] {
  return 'nodes' in client ? client.nodes('master') : [client]
}
