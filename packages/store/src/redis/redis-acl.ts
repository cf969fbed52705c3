import { type EntryWriter, writerKey } from '@windrose/system'

/**
 * Rules for a Redis or Valkey ACL (`ACL SETUSER`, with the selectors of Redis 7) that give a server the least privilege it needs.
 */
export function serverAcl(namespace: string): string {
  const base = `windrose:{${namespace}}`
  return rules([`~${base}:*`, `&${base}`], [...OF_ALL, 'getrange'])
}

/** Rules for a user that adds and removes the other users. */
export const ADMINISTRATOR_ACL = 'on resetkeys resetchannels -@all +acl|setuser +acl|deluser +auth +client|setname'

type Agent = Omit<EntryWriter, 'kind'>

/**
 * Rules for an agent: it reads entries of servers, and writes only its own beat and `parts`. A wildcard would let it fill the store
 * with keys.
 */
export function agentAcl(namespace: string, agent: Agent, parts: readonly string[]): string {
  const base = `windrose:{${namespace}}`
  const own = agentKey(namespace, agent)
  const patterns = [`~${own}`, partsAcl(namespace, agent, parts), `&${base}`]
  return `${rules(patterns, OF_ALL)} (%R~${base}:server:* %R~${own} +getrange)`
}

/** All rules that depend on an agent's name. They can be added to those that a user has. */
export function ownKeysAcl(namespace: string, agent: Agent, parts: readonly string[]): string {
  const own = agentKey(namespace, agent)
  return `~${own} ${partsAcl(namespace, agent, parts)} (%R~${own} +getrange)`
}

/** The rules that let an agent write these parts. Names that differ only in the last letter share one: `votes[ab]`. */
function partsAcl(namespace: string, agent: Agent, parts: readonly string[]): string {
  const endings = new Map<string, string>()
  for (const name of parts) endings.set(name.slice(0, -1), (endings.get(name.slice(0, -1)) ?? '') + name.slice(-1))
  const patterns = [...endings].map(([stem, letters]) => stem + (letters.length === 1 ? letters : `[${letters}]`))
  return patterns.map((pattern) => `~${agentKey(namespace, agent)}:${pattern}`).join(' ')
}

function agentKey(namespace: string, agent: Agent): string {
  return `windrose:{${namespace}}:${writerKey({ ...agent, kind: 'agent' })}`
}

/**
 * Settings of Redis 7 or Valkey (`CONFIG SET`): the size of a value, and the memory of all connections. With them one agent cannot
 * fill a store that has a `maxmemory` of STORE_MEMORY. The largest entry that windrose reads has 32 MB.
 */
export const STORE_LIMITS = 'proto-max-bulk-len 32mb maxmemory-clients 128mb'

/** Room for the connections, and for the largest value under every key of one agent. */
export const STORE_MEMORY = '512mb'

function rules(patterns: readonly string[], commands: readonly string[]): string {
  return ['on', 'resetkeys', 'resetchannels', '-@all', ...patterns, ...commands.map((command) => `+${command}`)].join(
    ' ',
  )
}

/** The commands that servers and agents both need. The last rule is for a Cluster. */
const OF_ALL: readonly string[] = [
  ...['set', 'multi', 'exec', 'scan', 'publish', 'subscribe'],
  ...['auth', 'select', 'ping', 'info', 'client|setname'],
  ...['cluster|slots', 'cluster|info', 'asking', 'readonly'],
]
