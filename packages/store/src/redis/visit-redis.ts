import type { Machine, StoreAccess } from '@windrose/system'
import type { RedisClient } from './create-client.ts'
import { primariesOf, RedisConnection } from './redis-connection.ts'

/** A connection to a Redis that reaches all its keys, also those outside the namespace. */
export interface RedisVisit {
  /** Sends a command whose first argument is a key. */
  call(command: string, key: string, ...args: string[]): Promise<unknown>
  /** The keys that match a pattern, among the first 500,000 of each primary. */
  findKeys(pattern: string): Promise<readonly string[]>
}

/** The job that `visitRedis` runs, and its callbacks. */
export interface RedisVisitor {
  /** The name by which Redis lists the connection. */
  readonly name: string
  readonly job: (visit: RedisVisit) => Promise<void>
  /** Called if Redis is unreachable, or if the job rejects (`isRefused`); then the job runs again later. */
  readonly onFailure: (reason: string, isRefused: boolean) => void
}

/** Runs a job on a connection of its own, which is closed when the job is done. Returns a function that stops trying. */
export function visitRedis(machine: Machine, access: StoreAccess, { name, job, onFailure }: RedisVisitor): () => void {
  const connection: RedisConnection = new RedisConnection(machine, access, name, {
    onReady: (client) =>
      void job(openVisit(client, connection)).then(
        () => connection.close(),
        ({ name: kind, message }: Error) => {
          if (kind === 'ReplyError' && !STORE_UNUSABLE.test(message)) onFailure(message, true)
          connection.leave(message, RETRY_MS)
        },
      ),
    onLost: (reason) => onFailure(reason, false),
  })
  return () => connection.close()
}

function openVisit(client: RedisClient, connection: RedisConnection): RedisVisit {
  return {
    // In upper case, ioredis leaves the reply of HGETALL as Redis sends it.
    call: (command, ...args) => client.call(command.toUpperCase(), ...args).finally(() => connection.answered()),
    findKeys: async (pattern) => {
      const found: string[] = []
      for (const node of primariesOf(client)) {
        let cursor = '0'
        for (let i = 0; i < SCANS_MAX && (i === 0 || cursor !== '0'); i++) {
          const [next, keys] = await node.scan(cursor, 'MATCH', pattern, 'COUNT', SCAN_COUNT)
          for (const key of keys) found.push(key)
          cursor = next
        }
      }
      return found
    },
  }
}

/** Replies that every command gets, so they say nothing about the job. The store itself reports a wrong URL or login. */
const STORE_UNUSABLE = /^(MOVED|NOAUTH|WRONGPASS|DENIED|LOADING|BUSY|MASTERDOWN|CLUSTERDOWN) /

const RETRY_MS = 30_000
const SCAN_COUNT = 5000
const SCANS_MAX = 100
