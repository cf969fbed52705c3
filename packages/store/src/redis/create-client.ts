import { isIP } from 'node:net'
import { ADDRESS_ATTEMPT_MS, allowDistantHosts } from '@windrose/system'
import { Cluster, type ClusterOptions, Redis, type RedisOptions } from 'ioredis'
import type { RedisLogin } from './redis-login.ts'

/** A connection to a single Redis, or to a Cluster. */
export type RedisClient = Redis | Cluster

/**
 * Creates a client for one connection. It does not reconnect: when the connection ends, pending commands fail at once. Every step
 * has a time limit, because ioredis with its defaults never notices a primary that hangs.
 */
export function createRedisClient(login: RedisLogin, name: string): RedisClient {
  const { username, password, tls, hosts } = login
  allowDistantHosts()
  // The first address of a name may be dead. Each limit that includes connecting leaves time for the second.
  const detourMs = hosts.every(({ host }) => isIP(host) !== 0) ? 0 : ADDRESS_ATTEMPT_MS
  const options = {
    protocol: 2,
    disableClientInfo: true,
    // The check needs INFO, which hosted stores rename or forbid. A store that is still loading refuses commands anyway.
    enableReadyCheck: false,
    connectionName: `windrose ${name}`.replaceAll(/[^\x21-\x7e]/g, '-'),
    connectTimeout: CONNECT_MS + detourMs,
    commandTimeout: COMMAND_MS,
    socketTimeout: SILENT_MS,
    // Otherwise a timer keeps the process alive for two seconds after a connection has ended.
    disconnectTimeout: 0,
    maxRetriesPerRequest: 0,
    enableOfflineQueue: false,
    autoResendUnfulfilledCommands: false,
    retryStrategy: () => null,
    ...(username === undefined ? {} : { username }),
    ...(password === undefined ? {} : { password }),
    ...(tls === undefined ? {} : { tls }),
  } satisfies RedisOptions
  if (login.kind === 'single') return new Redis({ ...options, ...hosts[0]!, db: login.db })
  if (login.kind === 'sentinel') {
    const { sentinelUsername, sentinelPassword } = login
    return new Redis({
      ...options,
      sentinels: [...hosts],
      name: login.master,
      failoverDetector: true,
      sentinelRetryStrategy: () => null,
      sentinelCommandTimeout: SILENT_MS + detourMs,
      ...(sentinelUsername === undefined ? {} : { sentinelUsername }),
      ...(sentinelPassword === undefined ? {} : { sentinelPassword }),
      ...(tls === undefined ? {} : { sentinelTLS: tls, enableTLSForSentinelMode: true }),
    })
  }
  const { retryStrategy: _, enableOfflineQueue: __, ...ofNodes } = options
  return new Cluster([...hosts], {
    clusterRetryStrategy: () => null,
    // Each connection looks up its own node. Otherwise one name without an answer would block all nodes.
    dnsLookup: (name, callback) => callback(null, name),
    enableOfflineQueue: false,
    slotsRefreshTimeout: SILENT_MS + detourMs,
    slotsRefreshInterval: SLOTS_MS,
    redisOptions: ofNodes,
  } satisfies ClusterOptions)
}

const CONNECT_MS = 2000
/** Maximum time without any received octet. */
const SILENT_MS = 3000
/** Maximum time for a whole reply: a large one takes a while over a slow link. */
const COMMAND_MS = 10_000
const SLOTS_MS = 5000
