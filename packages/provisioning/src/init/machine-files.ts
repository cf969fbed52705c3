import { dirname, join } from 'node:path'
import { FOLDER_FORMAT } from '@windrose/migrations'
import { hashToken, writerKey } from '@windrose/system'
import { storeUrl } from '../folder/addresses.ts'
import { agentFile, agentOptions, formatAgentFile } from '../folder/agent-file.ts'
import type { PrivateAuthority } from '../folder/authority.ts'
import { certificateFiles } from '../folder/authority.ts'
import { formatReceivers } from '../folder/derived/derive-receivers.ts'
import { formatTokenList } from '../folder/derived/token-list.ts'
import { FLEET_FOLDER, INSTALLED, RECEIVERS_FILE, SHARED_FOLDER, TOKENS_FILE } from '../folder/layout.ts'
import {
  agentAt,
  type FleetMember,
  formatKeyFile,
  hashPassword,
  machineOf,
  makeSecrets,
  randomSecret,
  secretFiles,
} from '../folder/member.ts'
import { formatMembers, MEMBERS_FILE } from '../folder/members-file.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { formatUser, storeFiles } from '../folder/store-files.ts'
import type { NewFile } from '../folder/write-new-files.ts'
import type { Design } from './design.ts'
import { formatFleetFile, formatOwnFile, formatZoneFile } from './format-configuration.ts'

/** A configuration, and the zone file beside it. */
export function configurationFiles(design: Design, path: string, text: string): NewFile[] {
  return [
    { path, text },
    { path: join(dirname(path), `${design.zone}.zone`), text: formatZoneFile(design) },
  ]
}

/**
 * A folder for each server and agent, one for the operator, and one for git. `dir` is absolute. No secret is in two folders: the others get
 * its hash or its public key. What all servers have alike is in shared/, and `derive` copies it. `secret` is that of the receiver.
 */
export async function machineFiles(
  design: Design,
  dir: string,
  authority: PrivateAuthority,
  secret: string,
): Promise<NewFile[]> {
  const { zone, isTrial } = design
  const servers = design.servers.map(({ name, vantage }): FleetMember => ({ kind: 'server', name, vantage }))
  const machines = [...servers, ...design.agents.map(agentAt)].map((member) => ({ member, ...makeSecrets() }))
  const keys = formatKeyFile(new Map(machines.map(({ member, publicKey }) => [writerKey(member), [publicKey]])))
  const recorded = design.servers.map((server) => ({ ...server, hasStore: design.stores.includes(server) }))
  const files: NewFile[] = [
    ...configurationFiles(design, `${FLEET_FOLDER}/${FLEET_FILE}`, formatFleetFile(design)),
    ...operatorFiles(design, authority, secret),
    { path: MEMBERS_FILE, text: formatMembers({ ...design, servers: recorded }) },
  ]
  for (const { member, ...secrets } of machines) {
    files.push({ path: `${machineOf(member)}/windrose/ca.crt`, text: authority.cert })
    if (design.stores.length > 0)
      files.push({ path: `${machineOf(member)}/windrose/fleet.yaml`, text: keys }, ...secretFiles(member, secrets))
  }
  const users = machines.map(({ member, password }) => formatUser(member, hashPassword(password)))
  for (const server of design.servers) {
    const { name } = server
    files.push({ path: `${name}/windrose/windrose.yaml`, text: formatOwnFile(design, server) })
    if (!isTrial) files.push(...(await certificateFiles(authority, zone, server, `windrose/${name}`)))
    if (!design.stores.includes(server)) continue
    files.push(
      ...storeFiles(server, users, isTrial ? dir : undefined),
      ...(await certificateFiles(authority, zone, server, 'redis/windrose')),
    )
  }
  const stores = design.stores.map(storeUrl)
  for (const vantage of isTrial ? [] : design.agents)
    files.push(agentFile(vantage, formatAgentFile(agentOptions(vantage, stores, INSTALLED))))
  return files
}

/** The authority, the first token and the receivers. `secret` is that of the receiver. */
export function operatorFiles({ receiver }: Design, authority: PrivateAuthority, secret: string): NewFile[] {
  const token = randomSecret()
  const admin = { name: 'admin', role: 'administer', sha256: hashToken(token) } as const
  const files: NewFile[] = [
    FOLDER_FORMAT,
    { path: 'operator/ca.crt', text: authority.cert },
    { path: 'operator/ca.key', text: authority.key, isSecret: true },
    { path: 'operator/admin.token', text: `${token}\n`, isSecret: true },
    { path: `${SHARED_FOLDER}/${TOKENS_FILE}`, text: formatTokenList({ tokens: [admin], revoked: [] }) },
    {
      path: `${SHARED_FOLDER}/${RECEIVERS_FILE}`,
      text: formatReceivers(receiver ? [receiver.entry] : []),
      isSecret: true,
    },
  ]
  if (receiver?.secret !== undefined)
    files.push({ path: `${SHARED_FOLDER}/${receiver.secret.file}`, text: `${secret}\n`, isSecret: true })
  return files
}
