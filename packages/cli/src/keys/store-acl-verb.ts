import { hash, randomBytes } from 'node:crypto'
import { existsSync, writeFileSync } from 'node:fs'
import { agentAcl, STORE_LIMITS, STORE_MEMORY, serverAcl, WRITTEN_BY_AGENTS } from '@windrose/store'
import { isMemberName, nameProblem, readSecret, readWriterKey } from '@windrose/system'
import { CommandFailure, ExitCode, print, printNote } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { STORE_ACL } from '../verbs/manage.ts'

/**
 * Prints the Redis ACL rules for servers, or for one agent, and the limits that keep an agent from filling the memory. The notes
 * have the same as lines of redis.conf. The rules have only the hash of the password, so they may stand in a terminal or a log.
 */
export function showAcl(input: InputOf<typeof STORE_ACL>): void {
  if (!isMemberName(input.namespace)) throw new CommandFailure(nameProblem(input.namespace), ExitCode.usage)
  if (input.user !== undefined && !isMemberName(input.user))
    throw new CommandFailure(`--user: ${nameProblem(input.user)}`, ExitCode.usage)
  const { user: usual, rules } = userOf(input)
  const user = input.user ?? usual
  const file = input.passwordFile ?? `${user}.password`
  const account = `${user} #${hashOf(obtainPassword(file))}`
  // Each selector is one argument.
  print(`ACL SETUSER ${account} ${rules.replaceAll(/\([^)]*\)/g, (selector) => `"${selector}"`)}`)
  print(`CONFIG SET ${STORE_LIMITS}`)
  print('ACL SAVE')
  print('CONFIG REWRITE')
  printNote(`# Run this in redis-cli of every store (Redis 7 or Valkey). The password of ${user} is in ${file}.`)
  printNote('# Redis does not replicate users: every replica, and every node of a Cluster, needs them too.')
  printNote(`# CONFIG SET keeps an agent from filling the memory, if maxmemory is at least ${STORE_MEMORY}.`)
  printNote('# Without "aclfile" in redis.conf ACL SAVE fails, and CONFIG REWRITE keeps the rules too.')
  printNote('# Without redis.conf, or if configuration management restores that file, a restart of Redis loses them.')
  printNote('# So add these lines to a managed redis.conf. With "aclfile", the first belongs in that file:')
  printNote(`user ${account} ${rules}`)
  for (const setting of STORE_LIMITS.match(/\S+ \S+/g)!) printNote(setting)
  printNote('# A managed Redis may refuse these commands: give it the rules from "on" onward, and the password apart.')
  if (input.agent === undefined) printNote('# For an agent: windrose store acl --agent VANTAGE/NAME')
  else if (input.user === undefined && input.agent.endsWith('/agent'))
    printNote(`# If "windrose init" made this agent, add: --user ${usual.replace(/-agent$/, '')}`)
}

function hashOf(password: string): string {
  return hash('sha256', password, 'hex')
}

function userOf({ namespace, agent }: InputOf<typeof STORE_ACL>): { readonly user: string; readonly rules: string } {
  if (agent === undefined) return { user: 'windrose-server', rules: serverAcl(namespace) }
  // A pattern in the name would give access to the keys of others.
  const writer = readWriterKey(`agent:${agent}`)
  if (writer === undefined) throw new CommandFailure(`invalid agent "${agent}": expected VANTAGE/NAME`, ExitCode.usage)
  return {
    user: `windrose-agent-${writer.vantage}-${writer.name}`,
    rules: agentAcl(namespace, writer, WRITTEN_BY_AGENTS),
  }
}

/** A file that exists is kept: the command runs once for each store, and all need the same password. */
function obtainPassword(file: string): string {
  let password: string
  try {
    if (!existsSync(file))
      writeFileSync(file, `${randomBytes(32).toString('base64url')}\n`, { mode: 0o600, flag: 'wx' })
    password = readSecret(file)
  } catch (error) {
    throw new CommandFailure(`cannot use ${file}: ${(error as Error).message}; name another with --password-file`)
  }
  if (password === '') throw new CommandFailure(`${file} is empty: remove it to generate a new password`)
  return password
}
