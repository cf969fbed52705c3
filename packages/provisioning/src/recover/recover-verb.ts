import { chmodSync } from 'node:fs'
import { join } from 'node:path'
import { octetsOfText } from '@windrose/config'
import { FOLDER_FORMAT } from '@windrose/migrations'
import { hashToken, replaceFileSync } from '@windrose/system'
import { CommandFailure, progress } from '@windrose/terminal'
import { storeUrl } from '../folder/addresses.ts'
import { beginRenewal, isCertificateAmong } from '../folder/authorities.ts'
import { changeFolder } from '../folder/changes/change-folder.ts'
import { derive } from '../folder/derived/derive.ts'
import { formatReceivers } from '../folder/derived/derive-receivers.ts'
import { storeUrlsOf } from '../folder/edits/edits.ts'
import { ignoreSecrets } from '../folder/ignore-secrets.ts'
import { FLEET_FOLDER, KEY_FILE, RECEIVERS_FILE, SHARED_FOLDER, TOKEN_FILE } from '../folder/layout.ts'
import { recordLeaver } from '../folder/leavers.ts'
import { folderFileOf } from '../folder/machine-folder.ts'
import { writeProgress } from '../folder/machine-progress.ts'
import { AGENT_PREFIX, agentAt, type FleetMember, machineOf, randomSecret } from '../folder/member.ts'
import { MEMBERS_FILE } from '../folder/members-file.ts'
import { readServers } from '../folder/read-answers.ts'
import {
  asFolderServer,
  certifiedZones,
  type FleetFolder,
  type FolderMember,
  formatRecord,
  isServer,
  readFolder,
  readServer,
} from '../folder/read-folder.ts'
import { writeBase } from '../folder/revision/folder-base.ts'
import { type NewFile, writeNewFiles } from '../folder/write-new-files.ts'
import { withLogins } from '../remote/logins.ts'
import { digestsOf, textIn } from '../remote/transfer.ts'
import { operatorAccessStep } from '../steps/publishing-steps.ts'
import { printVerbResult } from '../steps/report.ts'
import { step } from '../steps/step.ts'
import { RENEWAL_STEPS } from '../steps/upkeep-steps.ts'
import { trustedBy } from '../sync/renewal.ts'
import { shareCommon } from './find-common.ts'
import { findHost, type GatheredFleet, gather } from './gather.ts'

interface RecoverInput {
  readonly dir: string
  readonly server: readonly string[]
  readonly lost?: readonly string[]
  readonly json?: boolean
}

/** `windrose fleet recover`. It changes no machine: `fleet sync` brings them the new authority and the new token. */
export async function recover({ server, lost = [], dir, json }: RecoverInput): Promise<void> {
  progress('copying the files of the machines')
  const gathered = await withLogins((logins) => gather(logins, server, lost))
  const { machines, revision, leftOut } = gathered
  const token = randomSecret()
  const tokenName = `admin-${new Date().toISOString().slice(0, 19).replaceAll(/\D/g, '')}`
  const trusted = machines
    .flatMap(trustedBy)
    .filter((certificate, i, all) => !isCertificateAmong(certificate, all.slice(0, i)))
  const files: NewFile[] = [
    ...(await beginRenewal(trusted)),
    FOLDER_FORMAT,
    { path: TOKEN_FILE, text: `${token}\n`, isSecret: true },
    // With a file here, a failure also deletes what is added to that folder later.
    {
      path: `${machines.some(({ name }) => name === SHARED_FOLDER) ? 'operator/' : ''}${SHARED_FOLDER}/${RECEIVERS_FILE}`,
      text: formatReceivers([]),
    },
    ...[...revision.texts].map(([path, text]) => ({ path: `${FLEET_FOLDER}/${path}`, text: octetsOfText(text) })),
    ...machines.flatMap(({ name, files }) =>
      [...files].map(([path, { content }]) => ({ path: folderFileOf(name, path), text: content, isSecret: true })),
    ),
    ...gathered.lost.map((member) => ({
      path: `${machineOf(member)}.removed/${KEY_FILE}`,
      text: textIn(machines[0]!.files, KEY_FILE),
    })),
  ]
  const undo = writeNewFiles(dir, files)
  try {
    const fleet = record(dir, gathered)
    shareCommon(fleet, machines)
    const admin = { name: tokenName, role: 'administer', sha256: hashToken(token) } as const
    derive(fleet, { found: { tokens: [admin], revoked: [] } })
    ignoreSecrets(dir)
    const steps = [
      ...RENEWAL_STEPS,
      operatorAccessStep(fleet),
      step(
        `The new token is called ${tokenName}. If somebody else may have the lost folder, revoke its token, and replace the keys and\n` +
          'passwords of all machines. The manual\'s page "Rotate secrets" has the steps.',
      ),
    ]
    const assumptions = leftOut.map(
      ({ vantage, name }) => `the agent ${vantage}/${name} was set up by hand, and gets no folder`,
    )
    if (fleet.sharesNothing)
      assumptions.push('you have named all servers; without a store, they do not know each other')
    const folders = new Set(files.map(({ path }) => path.replace(/\/.*/s, '/')))
    const written = [...files.map(({ path }) => path), MEMBERS_FILE].map((path) => join(dir, path))
    printVerbResult(fleet, json, {
      assumptions,
      headline: `Wrote ${[...folders].sort().join(', ')}`,
      written,
      changed: [],
      steps,
    })
  } catch (error) {
    undo()
    throw error
  }
}

/** Writes what `init` and `fleet` would have recorded of these machines. */
function record(dir: string, gathered: GatheredFleet): FleetFolder {
  const { machines, lost, revision } = gathered
  const members = machines
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
    .map(
      ({ name }): FolderMember =>
        name.startsWith(AGENT_PREFIX)
          ? agentAt(name.slice(AGENT_PREFIX.length))
          : asFolderServer(readServer(join(dir, name), name)),
    )
  const servers = members.filter(isServer)
  const zone = findZone(dir, servers, gathered)
  replaceFileSync(join(dir, MEMBERS_FILE), formatRecord(zone, members))
  const { server, rollout, content } = revision.body
  writeBase(join(dir, FLEET_FOLDER), { server, rollout: rollout && { ...rollout, content }, isPulled: true })
  for (const { name, files } of machines) {
    for (const [path, { isExecutable }] of files)
      if (isExecutable) chmodSync(folderFileOf(join(dir, name), path), 0o700)
    writeProgress(join(dir, name), { agreed: digestsOf(files) })
  }
  for (const member of lost.map((lostMember) => describeLost(lostMember, gathered))) {
    changeFolder(readFolder(dir), { member, store: member.store }, member).write()
    recordLeaver({ member, folder: join(dir, `${machineOf(member)}.removed`) }, zone, true)
  }
  return readFolder(dir)
}

/** Certificates of a company's own authority may have other names than the zone's. */
function findZone(dir: string, servers: FleetFolder['servers'], { revision, machines }: GatheredFleet): string {
  const served = machines[0]!.state.status!.zones.map(({ apex }) => apex.replace(/\.$/, ''))
  const zone =
    certifiedZones(dir, servers).find((certified) => served.includes(certified)) ??
    findHost(revision, servers[0]!)?.zone
  if (zone !== undefined) return zone
  throw new CommandFailure(
    `nothing written: no certificate or zone file has the host name of ${servers[0]!.name}. Add its address record first`,
  )
}

function describeLost(member: FleetMember, { revision, machines }: GatheredFleet): FolderMember {
  if (member.kind === 'agent') return member
  const addresses = readServers(findHost(revision, member)?.addresses.join() ?? '').map(({ address }) => address)
  if (addresses.length === 0)
    throw new CommandFailure(
      `nothing written: no zone file has the address of ${member.name}. Run "windrose fleet distrust" for it on each machine, and leave out --lost`,
    )
  const stores = storeUrlsOf(machines[0]!.state.settings)
  const ofStore = addresses.filter((address) => stores.includes(storeUrl({ ...member, addresses: [address] })))
  return asFolderServer({
    ...member,
    addresses: [...new Set([...ofStore, ...addresses])],
    hasStore: ofStore.length > 0,
  })
}
