import { type EntryWriter, writerKey } from '../writer.ts'

/**
 * Rules for a Redis or Valkey ACL (`ACL SETUSER`, with the selectors of Redis 7) that give a server the least privilege it needs.
 */
export function serverAcl(namespace: string): string {
  const base = `windrose:{${namespace}}`
  return rules([`~${base}:*`, `&${base}`], [...OF_ALL, 'getrange'])
}

/** Rules for an agent: it reads entries of servers, and writes only under its own name. */
export function agentAcl(namespace: string, agent: Omit<EntryWriter, 'kind'>): string {
  const base = `windrose:{${namespace}}`
  const own = `${base}:${writerKey({ ...agent, kind: 'agent' })}`
  return `${rules([`~${own}`, `~${own}:detail`, `&${base}`], OF_ALL)} (%R~${base}:server:* %R~${own} +getrange)`
}

/**
 * Settings of Redis 7 or Valkey (`CONFIG SET`): the size of a value, and the memory of all connections. With them one agent cannot
 * fill a store that has a `maxmemory` of 256 MB. The largest entry that windrose reads has 16 MB.
 */
export const STORE_LIMITS = 'proto-max-bulk-len 32mb maxmemory-clients 128mb'

function rules(patterns: readonly string[], commands: readonly string[]): string {
  return ['on', 'resetkeys', 'resetchannels', '-@all', ...patterns, ...commands.map((command) => `+${command}`)].join(
    ' ',
  )
}

/** The last rule is for a Cluster. */
const OF_ALL: readonly string[] = [
  ...['set', 'multi', 'exec', 'scan', 'publish', 'subscribe'],
  ...['auth', 'select', 'ping', 'info', 'client|setname'],
  ...['cluster|slots', 'cluster|info', 'asking', 'readonly'],
]
