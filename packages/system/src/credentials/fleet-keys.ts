import type { KeyObject } from 'node:crypto'
import { parse } from 'yaml'
import { formatPublicKey, readPublicKey } from './signing-key.ts'
import { isMemberName, readWriterKey } from './writer.ts'

/**
 * The public keys of all processes that may write, by writer key: `server:ams/ns1`. A writer may have several valid keys.
 * `server:fra/*` stands for the replicas of a vantage, which share their keys, and come and go under any name.
 */
export type FleetKeys = ReadonlyMap<string, readonly KeyObject[]>

/** The member of the fleet that a writer counts as: itself if it is listed, or else the replicas of its vantage. */
export function memberOf(keys: FleetKeys, writer: string): string | undefined {
  if (keys.has(writer)) return writer
  const replicas = writer.replace(/\/.*/, '/*')
  return keys.has(replicas) && readWriterKey(writer) !== undefined ? replicas : undefined
}

/** Whether a member stands for the replicas of a vantage. */
export function isReplicas(member: string): boolean {
  return isMemberName(/^server:(.*)\/\*$/.exec(member)?.[1])
}

/**
 * Reads fleet.yaml:
 *
 *   servers: { ams/ns1: [BASE64, ...], fra/*: [BASE64] }
 *   agents: { sin/probe-1: [BASE64] }
 */
export function readFleetKeys(text: string): FleetKeys | { readonly problem: string } {
  const keys = new Map<string, readonly KeyObject[]>()
  let document: unknown
  try {
    document = parse(text) ?? {}
  } catch (error) {
    return { problem: (error as Error).message.split('\n')[0]! }
  }
  if (!isMapping(document)) return { problem: 'expected servers and agents, with their keys' }
  for (const [section, members] of Object.entries(document)) {
    if (section !== 'servers' && section !== 'agents')
      return { problem: `unknown key "${section}": expected servers, agents` }
    if (!isMapping(members)) return { problem: `invalid "${section}": expected VANTAGE/NAME: [KEY]` }
    for (const [member, texts] of Object.entries(members)) {
      const writer = `${section.slice(0, -1)}:${member}`
      if (readWriterKey(writer) === undefined && !isReplicas(writer))
        return { problem: `invalid member "${member}": expected VANTAGE/NAME, or VANTAGE/* for replicas of a server` }
      const read = (Array.isArray(texts) ? texts : []).map((base64) => readPublicKey(String(base64)))
      if (read.length === 0 || read.includes(undefined)) {
        return { problem: `invalid keys of ${member}: expected a list of public keys, 32 bytes in base64 each` }
      }
      keys.set(writer, read as KeyObject[])
    }
  }
  return keys
}

function isMapping(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Formats keys as `readFleetKeys` reads them. */
export function formatFleetKeys(keys: FleetKeys): string {
  const lines = (['server', 'agent'] as const).flatMap((kind) => {
    const members = [...keys].filter(([writer]) => writer.startsWith(`${kind}:`)).sort(([a], [b]) => (a < b ? -1 : 1))
    if (members.length === 0) return []
    const format = ([writer, own]: (typeof members)[number]) =>
      `  ${writer.slice(kind.length + 1)}: [${own.map((key) => `"${formatPublicKey(key)}"`).join(', ')}]`
    return [`${kind}s:`, ...members.map(format)]
  })
  return `${lines.join('\n')}\n`
}
