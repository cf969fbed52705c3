import { join } from 'node:path'
import { ADMINISTRATOR_ACL, agentAcl, STORE_LIMITS, STORE_MEMORY, serverAcl, WRITTEN_BY_AGENTS } from '@windrose/store'
import { fromInside, STORE_PORT, storeAddressOf } from './addresses.ts'
import type { DesignedServer } from './member.ts'
import { type FleetMember, hashPassword, machineOf, machineUserOf, randomSecret } from './member.ts'
import type { NewFile } from './write-new-files.ts'

/** Paths in a machine's folder, which are also those below /etc. */
export const STORE_FILE = 'redis/redis-windrose.conf'
/** The path of the file with the password of the store's administrator. */
export const ADMINISTRATOR_FILE = 'redis/windrose-admin.password'

/** The Redis user that `windrose fleet trust` logs in as. Its password never leaves the machine of its store. */
export const ADMINISTRATOR = 'windrose_admin'

/** The files of the store beside a server, except its certificate. `trialDir` has the folders of a fleet that runs from them. */
export function storeFiles(server: DesignedServer, users: readonly string[], trialDir: string | undefined): NewFile[] {
  const password = randomSecret()
  const text = formatRedis(
    storeAddressOf(fromInside(server)),
    [formatAdministrator(password), ...users],
    trialDir && join(trialDir, server.name, 'redis'),
  )
  return [
    { path: `${server.name}/${STORE_FILE}`, text },
    { path: `${server.name}/${ADMINISTRATOR_FILE}`, text: `${password}\n`, isSecret: true },
  ]
}

/** A line of redis.conf. */
export function formatUser(member: FleetMember, passwordHash: string, namespace = 'default'): string {
  const rules = member.kind === 'server' ? serverAcl(namespace) : agentAcl(namespace, member, WRITTEN_BY_AGENTS)
  return `user ${machineUserOf(machineOf(member))} #${passwordHash} ${rules}`
}

/** Formats the line of redis.conf that defines the administrator. */
export function formatAdministrator(password: string): string {
  return `user ${ADMINISTRATOR} #${hashPassword(password)} ${ADMINISTRATOR_ACL}`
}

/**
 * Formats the redis.conf of a store: for Debian's unit redis-server@windrose, which leaves another Redis on the machine alone; for a pod;
 * or to run from `trialFolder`.
 */
export function formatRedis(bind: string, users: readonly string[], trialFolder?: string): string {
  const pathOf = (name: string): string => JSON.stringify(join(trialFolder ?? '/etc/redis', name))
  return `# A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
bind ${bind}

# TLS only. Clients log in with a password.
port 0
tls-port ${STORE_PORT}
tls-cert-file ${pathOf('windrose.crt')}
tls-key-file ${pathOf('windrose.key')}
tls-auth-clients no

# Nothing is saved: servers and agents write their entries again after a restart.
save ""
appendonly no
dbfilename windrose.rdb

# One agent cannot fill the memory.
maxmemory ${STORE_MEMORY}
${STORE_LIMITS.replaceAll(/(\S+ \S+) /g, '$1\n')}

# One user for each machine, with the SHA-256 hash of its password. "${ADMINISTRATOR}" can only add and remove users.
user default off
${users.join('\n')}
`
}
