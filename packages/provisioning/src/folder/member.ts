import { generateKeyPairSync, hash, type KeyObject, randomBytes } from 'node:crypto'
import type { EntryWriter } from '@windrose/system'
import { type FleetKeys, formatFleetKeys } from '@windrose/system'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import type { ServerAddress } from './read-answers.ts'
import type { NewFile } from './write-new-files.ts'

/** A server or an agent. */
export type FleetMember = EntryWriter

/** What only a member's own folder gets. */
export interface MemberSecrets {
  readonly password: string
  readonly publicKey: KeyObject
  readonly privateKey: KeyObject
}

/** The start of the name of an agent's machine. */
export const AGENT_PREFIX = 'agent-'

/** The member that is the agent of a vantage. */
export function agentAt(vantage: string): FleetMember {
  return { kind: 'agent', vantage, name: 'agent' }
}

/** The name of a member's folder and of its machine: `ns1` or `agent-sin`. */
export function machineOf({ kind, vantage, name }: FleetMember): string {
  return kind === 'agent' ? AGENT_PREFIX + vantage : name
}

/** Makes the password and the signing key of a new member. */
export function makeSecrets(): MemberSecrets {
  return { password: randomSecret(), ...generateKeyPairSync('ed25519') }
}

/** The files with a member's password and signing key. */
export function secretFiles(member: FleetMember, { password, privateKey }: MemberSecrets): NewFile[] {
  const folder = `${machineOf(member)}/windrose`
  const key = privateKey.export({ format: 'pem', type: 'pkcs8' })
  return [
    { path: `${folder}/fleet.key`, text: key.toString(), isSecret: true },
    { path: `${folder}/redis.password`, text: `${password}\n`, isSecret: true },
  ]
}

/** A new password or token of 256 random bits. */
export function randomSecret(): string {
  return randomBytes(32).toString('base64url')
}

/** The hash of a password, as Redis wants it in a rule. */
export function hashPassword(password: string): string {
  return hash('sha256', password, 'hex')
}

/** A server as the operator has described it to `init` or `fleet add`. */
export interface DesignedServer {
  readonly name: string
  readonly vantage: string
  /** Other machines reach its store and its control API at the first one. */
  readonly addresses: readonly ServerAddress[]
}

/** The most sites, servers and agents that `init` takes. */
export const INIT_LIMITS = { sites: 100, servers: 13, agents: 100 } as const

/** Throws a usage error if a server's folder or host name would be that of something else. */
export function refuseReserved(name: string): void {
  if (['operator', 'gslb', 'shared', 'www'].includes(name) || name.startsWith(AGENT_PREFIX))
    throw new CommandFailure(`the name ${name} is reserved: choose another for the server, such as ns1`, ExitCode.usage)
}

/** The Redis user of a machine. */
export function machineUserOf(machine: string): string {
  return `windrose-${machine}`
}

/** Formats fleet.yaml, which has the public keys of all members. */
export function formatKeyFile(keys: FleetKeys): string {
  return `# Public keys of all servers and agents\n${formatFleetKeys(keys)}`
}
