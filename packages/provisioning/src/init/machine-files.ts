import { dirname, join } from 'node:path'
import { hashToken, printTokens } from '@windrose/config'
import { writerKey } from '@windrose/system'
import { storeUrl } from '../folder/addresses.ts'
import { agentFile, agentOptions, printAgentFile } from '../folder/agent-file.ts'
import type { PrivateAuthority } from '../folder/authority.ts'
import { certificateFiles } from '../folder/authority.ts'
import { FLEET_FOLDER, INSTALLED, RECEIVER_FILE } from '../folder/layout.ts'
import {
  agentAt,
  hashPassword,
  type Member,
  machineOf,
  makeSecrets,
  printKeyFile,
  randomSecret,
  secretFiles,
} from '../folder/member.ts'
import { MEMBERS_FILE, printMembers } from '../folder/members-file.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { printUser, storeFiles } from '../folder/store-files.ts'
import type { NewFile } from '../folder/write-new-files.ts'
import type { Design } from './design.ts'
import { printFleetFile, printOwnFile, printZoneFile } from './print-configuration.ts'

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
  const { zone, isTrial } = design
  const servers = design.servers.map(({ name, vantage }): Member => ({ kind: 'server', name, vantage }))
  const machines = [...servers, ...design.agents.map(agentAt)].map((member) => ({ member, ...makeSecrets() }))
  const token = randomSecret()
  const keys = printKeyFile(new Map(machines.map(({ member, publicKey }) => [writerKey(member), [publicKey]])))
  const recorded = design.servers.map((server) => ({ ...server, hasStore: design.stores.includes(server) }))
  const files: NewFile[] = [
    ...configurationFiles(design, `${FLEET_FOLDER}/${FLEET_FILE}`, printFleetFile(design, false)),
    { path: 'operator/ca.crt', text: authority.cert },
    { path: 'operator/ca.key', text: authority.key, isSecret: true },
    { path: 'operator/admin.token', text: `${token}\n`, isSecret: true },
    { path: MEMBERS_FILE, text: printMembers({ ...design, servers: recorded }) },
  ]
  for (const { member, ...secrets } of machines) {
    files.push({ path: `${machineOf(member)}/windrose/ca.crt`, text: authority.cert })
    if (design.stores.length > 0)
      files.push({ path: `${machineOf(member)}/windrose/fleet.yaml`, text: keys }, ...secretFiles(member, secrets))
  }
  const tokens = printTokens([{ name: 'admin', role: 'administer', sha256: hashToken(token) }])
  const users = machines.map(({ member, password }) => printUser(member, hashPassword(password)))
  for (const server of design.servers) {
    const { name } = server
    files.push({ path: `${name}/windrose/windrose.yaml`, text: printOwnFile(design, server) })
    files.push(...configurationFiles(design, `${name}/windrose/${FLEET_FILE}`, printFleetFile(design, true)))
    files.push({
      path: `${name}/windrose/tokens.yaml`,
      text: `# Tokens of the control API, by their hashes\n${tokens}`,
    })
    if (design.receiver !== undefined)
      files.push({ path: `${name}/windrose/${RECEIVER_FILE}`, text: `${design.receiver.url}\n`, isSecret: true })
    if (!isTrial) files.push(...(await certificateFiles(authority, zone, server, `windrose/${name}`)))
    if (!design.stores.includes(server)) continue
    files.push(
      ...storeFiles(server, users, isTrial ? dir : undefined),
      ...(await certificateFiles(authority, zone, server, 'redis/windrose')),
    )
  }
  const stores = design.stores.map(storeUrl)
  for (const vantage of isTrial ? [] : design.agents)
    files.push(agentFile(vantage, printAgentFile(agentOptions(vantage, stores, INSTALLED))))
  return files
}
