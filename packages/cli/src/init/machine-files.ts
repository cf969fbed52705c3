import { createHash, generateKeyPairSync, type KeyObject, randomBytes } from 'node:crypto'
import { dirname, join } from 'node:path'
import { hashToken, printTokens } from '@windrose/config'
import { WRITTEN_BY_AGENTS } from '@windrose/fleet'
import { agentAcl, STORE_LIMITS, STORE_MEMORY, serverAcl } from '@windrose/store'
import { printFleetKeys, writerKey } from '@windrose/system'
import { FLEET_FILE } from '../config/pulled-header.ts'
import type { PrivateAuthority } from './authority.ts'
import type { Design, DesignedServer } from './design.ts'
import {
  addressOf,
  FLEET_FOLDER,
  printFleetFile,
  printOwnFile,
  printZoneFile,
  RECEIVER_FILE,
  STORE_PORT,
  storeUrl,
  userOf,
} from './print-configuration.ts'
import type { NewFile } from './write-new-files.ts'

/** A server or an agent, with the secrets that only its own folder gets. */
interface Machine {
  readonly folder: string
  readonly writer: string
  readonly acl: string
  readonly password: string
  readonly keys: { readonly publicKey: KeyObject; readonly privateKey: KeyObject }
}

const NAMESPACE = 'default'
const AGENT_NAME = 'agent'

/** A configuration, and the zone file beside it. */
export function configurationFiles(design: Design, path: string, text: string): NewFile[] {
  return [
    { path, text },
    { path: join(dirname(path), `${design.zone}.zone`), text: printZoneFile(design) },
  ]
}

/**
 * A folder for each server and agent, one for the operator, and one for git. `dir` is absolute. No secret is in two folders: the others get
 * its hash or its public key. Only the URL for pages is the same on all servers.
 */
export async function machineFiles(design: Design, dir: string, authority: PrivateAuthority): Promise<NewFile[]> {
  const machines = machinesOf(design)
  const token = randomSecret()
  const publicKeys = printFleetKeys(new Map(machines.map(({ writer, keys }) => [writer, [keys.publicKey]])))
  const files: NewFile[] = [
    ...configurationFiles(design, `${FLEET_FOLDER}/${FLEET_FILE}`, printFleetFile(design, false)),
    { path: 'operator/ca.crt', text: authority.cert },
    { path: 'operator/ca.key', text: authority.key, isSecret: true },
    { path: 'operator/admin.token', text: `${token}\n`, isSecret: true },
  ]
  for (const { folder, password, keys } of machines) {
    const key = keys.privateKey.export({ format: 'pem', type: 'pkcs8' }).toString()
    files.push(
      { path: `${folder}/windrose/ca.crt`, text: authority.cert },
      { path: `${folder}/windrose/fleet.yaml`, text: `# Public keys of all servers and agents\n${publicKeys}` },
      { path: `${folder}/windrose/fleet.key`, text: key, isSecret: true },
      { path: `${folder}/windrose/redis.password`, text: `${password}\n`, isSecret: true },
    )
  }
  const tokens = printTokens([{ name: 'admin', role: 'administer', sha256: hashToken(token) }])
  for (const server of design.servers) {
    const { name } = server
    const certify = async (path: string): Promise<NewFile[]> => {
      const addresses = server.addresses.map(({ address }) => address)
      const { cert, key } = await authority.issue(`${name}.${design.zone}`, addresses)
      return [
        { path: `${path}.crt`, text: cert },
        { path: `${path}.key`, text: key, isSecret: true },
      ]
    }
    files.push({ path: `${name}/windrose/windrose.yaml`, text: printOwnFile(design, server) })
    files.push(...configurationFiles(design, `${name}/windrose/${FLEET_FILE}`, printFleetFile(design, true)))
    files.push({
      path: `${name}/windrose/tokens.yaml`,
      text: `# Tokens of the control API, by their hashes\n${tokens}`,
    })
    if (design.receiver !== undefined)
      files.push({ path: `${name}/windrose/${RECEIVER_FILE}`, text: `${design.receiver.url}\n`, isSecret: true })
    if (!design.isTrial) files.push(...(await certify(`${name}/windrose/${name}`)))
    if (!design.stores.includes(server)) continue
    const text = printRedis(server, machines, design.isTrial ? join(dir, name, 'redis') : undefined)
    files.push({ path: `${name}/redis/redis-windrose.conf`, text }, ...(await certify(`${name}/redis/windrose`)))
  }
  for (const vantage of design.isTrial ? [] : design.agents) {
    const text = `# For /etc/default/windrose-agent\nOPTIONS="${agentOptions(design, vantage, '/etc/windrose')}"\n`
    files.push({ path: `${agentFolder(vantage)}/windrose-agent`, text })
  }
  return files
}

function machinesOf({ servers, agents }: Design): Machine[] {
  return [
    ...servers.map(({ name, vantage }) => ({
      folder: name,
      writer: writerKey({ kind: 'server', vantage, name }),
      acl: serverAcl(NAMESPACE),
    })),
    ...agents.map((vantage) => ({
      folder: agentFolder(vantage),
      writer: writerKey({ kind: 'agent', vantage, name: AGENT_NAME }),
      acl: agentAcl(NAMESPACE, { vantage, name: AGENT_NAME }, WRITTEN_BY_AGENTS),
    })),
  ].map((machine) => ({ ...machine, password: randomSecret(), keys: generateKeyPairSync('ed25519') }))
}

export function agentFolder(vantage: string): string {
  return `agent-${vantage}`
}

/** The options of `windrose agent`, whose files are in `folder`. */
export function agentOptions({ stores }: Design, vantage: string, folder: string): string {
  return [
    `--vantage ${vantage} --name ${AGENT_NAME}`,
    ...stores.map((store) => `--store ${storeUrl(store)}`),
    `--username ${userOf(agentFolder(vantage))} --password-file ${folder}/redis.password --ca-file ${folder}/ca.crt`,
    `--keys ${folder}/fleet.yaml --signing-key ${folder}/fleet.key`,
  ].join(' ')
}

/** For Debian's unit redis-server@windrose, which leaves another Redis on the machine alone; or to run from `trialFolder`. */
function printRedis(server: DesignedServer, machines: readonly Machine[], trialFolder: string | undefined): string {
  const pathOf = (name: string): string => JSON.stringify(join(trialFolder ?? '/etc/redis', name))
  const users = machines.map(({ folder, password, acl }) => {
    return `user ${userOf(folder)} #${createHash('sha256').update(password).digest('hex')} ${acl}`
  })
  return `# A store for windrose, for Redis 7 or Valkey. Made by "windrose init".
bind ${addressOf(server)}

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

# One user for each machine, with the SHA-256 hash of its password.
user default off
${users.join('\n')}
`
}

function randomSecret(): string {
  return randomBytes(32).toString('base64url')
}
