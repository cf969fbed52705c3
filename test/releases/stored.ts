import { isUtf8 } from 'node:buffer'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import type { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import type { Stored, Text } from './release.ts'

/**
 * A copy of the program, a lock and an address belong to one process, and client maps to one build. A tour puts what it does not
 * need in `scratch`.
 */
const OF_A_PROCESS = /(^|\/)(program[^/]*\/|client-maps\/|scratch\/|lock$|api$)/

/** The files below a folder, uncompressed. Its own path is replaced by `{{folder}}`. */
export function dumpFiles(folder: string): Stored['files'] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => !OF_A_PROCESS.test(name) && statSync(join(folder, name)).isFile())
    .sort()
  return Object.fromEntries(
    names.map((name) => {
      const octets = readFileSync(join(folder, name))
      const text = toText(name.endsWith('.gz') ? gunzipSync(octets) : octets)
      return [name, typeof text === 'string' ? withoutFolder(text, folder) : text]
    }),
  )
}

/** The checksum in the first line of a state file covers the path, so it becomes a placeholder too. */
function withoutFolder(text: string, folder: string): string {
  if (!text.includes(folder)) return text
  return text.replaceAll(folder, '{{folder}}').replace(/^[0-9a-f]{64}\n/, CHECKSUM_LINE)
}

/** Fills in the checksum of a state file, the way that the frozen releases computed it. */
export function withChecksum(text: string): string {
  if (!text.startsWith(CHECKSUM_LINE)) return text
  const body = text.slice(CHECKSUM_LINE.length)
  return `${createHash('sha256').update(body.trimEnd()).digest('hex')}\n${body}`
}

const CHECKSUM_LINE = '{{checksum}}\n'

/** All keys as commands, which any version of Redis accepts, unlike the output of DUMP. They do not expire. */
export async function dumpStore(redis: RedisServer): Promise<Stored['store']> {
  const client = redis.client()
  const read = async (command: string, ...args: string[]): Promise<Text[]> =>
    [await client.callBuffer(command, ...args)].flat().map((octets) => toText(octets as Buffer))
  const commands: Stored['store'][number][] = []
  try {
    for (const key of (await client.keys('*')).sort()) {
      const type = await client.type(key)
      if (type === 'string') commands.push(['SET', key, ...(await read('GET', key))])
      else if (type === 'hash') commands.push(['HSET', key, ...(await read('HGETALL', key))])
      else if (type === 'set') commands.push(['SADD', key, ...(await read('SMEMBERS', key))])
      else if (type === 'zset') {
        commands.push(['ZADD', key, ...(await read('ZRANGE', key, '0', '-1', 'WITHSCORES')).reverse()])
      } else if (type === 'stream') {
        for (const [id, fields] of await client.xrangeBuffer(key, '-', '+')) {
          commands.push(['XADD', key, id.toString(), ...fields.map(toText)])
        }
      } else if (type !== 'none') throw new Error(`cannot dump ${key}: add the type ${type} to dumpStore`)
    }
  } finally {
    client.disconnect()
  }
  return commands
}

export async function restoreStore(redis: RedisServer, commands: Stored['store']): Promise<void> {
  const client = redis.client()
  try {
    for (const [command, ...args] of commands) await client.call(command, ...args.map(toOctets))
  } finally {
    client.disconnect()
  }
}

export function toOctets(text: Text): Buffer {
  return typeof text === 'string' ? Buffer.from(text) : Buffer.from(text.base64, 'base64')
}

function toText(octets: Buffer): Text {
  const isText = isUtf8(octets) && octets.every((octet) => octet >= 0x20 || octet === 0x0a || octet === 0x09)
  return isText ? octets.toString() : { base64: octets.toString('base64') }
}
