import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { isLoopback } from '@windrose/ip'
import { CommandFailure, ExitCode, printNote } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { isClusterFolder } from '../clusters/cluster-folder.ts'
import { findUnfinished, readAddressChanges } from '../folder/address-change.ts'
import { fromInside, storeUrl } from '../folder/addresses.ts'
import { AGENT_FILE } from '../folder/agent-file.ts'
import { changeFolder } from '../folder/changes/change-folder.ts'
import { derive } from '../folder/derived/derive.ts'
import { parseSettings } from '../folder/edits/edits.ts'
import { OWN_FILE, STEPS_FILE } from '../folder/layout.ts'
import { readProgress, writeProgress } from '../folder/machine-progress.ts'
import {
  agentAt,
  type FleetMember,
  hashPassword,
  INIT_LIMITS,
  machineOf,
  makeSecrets,
  refuseReserved,
  secretFiles,
} from '../folder/member.ts'
import { agentFiles, serverFiles } from '../folder/new-folder.ts'
import { invalid, readLabel, readServers, withPort } from '../folder/read-answers.ts'
import { type FleetFolder, type FolderServer, fleetMembers, readChangeableFolder } from '../folder/read-folder.ts'
import { STORE_FILE } from '../folder/store-files.ts'
import { writeNewFiles } from '../folder/write-new-files.ts'
import { listSteps } from '../steps/list-steps.ts'
import { NO_WORK } from '../steps/pending-work.ts'
import { printVerbResult } from '../steps/report.ts'
import { type FleetStep, formatSteps, step } from '../steps/step.ts'
import { addToClusters } from './change-clusters.ts'

interface AddInput {
  readonly dir: string
  readonly server?: readonly string[]
  readonly store?: boolean
  readonly agent?: string
  readonly json?: boolean
}

/** `windrose fleet add`. */
export async function addMachine(input: AddInput): Promise<void> {
  if (input.server === undefined && input.agent === undefined)
    throw new CommandFailure('name the machine: --server SITE=ADDRESS or --agent VANTAGE', ExitCode.usage)
  if (isClusterFolder(input.dir)) return addToClusters(input)
  const fleet = readChangeableFolder(input.dir)
  const server = input.server === undefined ? undefined : designServer(fleet, input.server, input.store ?? false)
  const member = server ?? agentAt(readLabel('agent', input.agent!))
  refuseSurplus(fleet, member)
  const name = machineOf(member)
  const secrets = makeSecrets()
  const change = {
    member,
    joins: { publicKey: secrets.publicKey, passwordHash: hashPassword(secrets.password) },
    store: server?.store,
  }
  // This only works out the edits, so that a refusal comes before the first change.
  changeFolder(fleet, change, member)
  // A new server gets the copies of the first one, so these must be up to date.
  for (const error of derive(fleet).errors) printNote(`warning: ${error}`)
  const changed = changeFolder(fleet, change, member)
  const folder = server === undefined ? agentFiles(fleet, member, change) : await serverFiles(fleet, server, change)
  const grown = server
    ? { ...fleet, servers: [...fleet.servers, server] }
    : { ...fleet, agents: [...fleet.agents, member] }
  const work = {
    ...NO_WORK,
    model: fleet.servers[0],
    trusted: [{ change, machines: fleetMembers(fleet) }],
    bare: [member],
    moves: [changed.move],
  }
  const hints = [
    ...nameLeftOut(member, folder.leftOut),
    ...(server === undefined ? [] : nameOtherAddresses(fleet, server)),
  ]
  const steps = [...hints, ...listSteps(grown, work)]
  const file = `${name}/${STEPS_FILE}`
  const files = [...folder.files, ...secretFiles(member, secrets), { path: file, text: `${formatSteps(steps)}\n` }]
  const undo = writeNewFiles(fleet.dir, files)
  try {
    const { derived, receivers } = readProgress(join(fleet.dir, fleet.servers[0]!.name))
    writeProgress(join(fleet.dir, name), { phase: 'joining', ...(server && { derived, receivers }) })
    changed.write()
  } catch (error) {
    undo()
    throw error
  }
  derive(grown)
  const written = files.map(({ path }) => join(fleet.dir, path))
  printVerbResult(fleet, input.json, {
    headline: `Wrote ${name}/`,
    written,
    changed: changed.files,
    steps,
    filed: { file, hints },
  })
}

/** `sin=203.0.113.53` or `ns7@sin=203.0.113.53`, and the same again for the other family. */
function designServer(fleet: FleetFolder, texts: readonly string[], hasStore: boolean): FolderServer {
  const { dir, servers, isTrial } = fleet
  const given = readServers(texts.join())
  const { label, site } = given[0] ?? {}
  const addresses = given.map(({ address }) => address)
  const isOne =
    given.every((server) => server.label === label && server.site === site) &&
    new Set(addresses.map(({ family }) => family)).size === given.length
  if (label === undefined || !isOne || (site === undefined && /^ns\d+$/.test(label)))
    throw invalid(
      'server',
      texts.join(),
      'expected SITE=ADDRESS or NAME@SITE=ADDRESS of one server, once for each family',
    )
  // The steps that retire a removed server may not be done yet, and would hit a new one with its name.
  const numbers = readdirSync(dir).map((name) => Number(/^ns(\d{1,3})(\.removed|$)/.exec(name)?.[1] ?? 0))
  const name = site === undefined ? `ns${Math.max(...numbers) + 1}` : label
  refuseReserved(name)
  for (const listener of addresses) {
    const owner = servers.find((other) => other.addresses.some(({ address }) => address === listener.address))
    if (owner !== undefined)
      throw new CommandFailure(`${owner.name} has the address ${listener.address} already: give each server its own`)
    const unfinished = findUnfinished(readAddressChanges(fleet), listener.address)
    if (unfinished !== undefined) throw new CommandFailure(unfinished)
    if (isLoopback(listener) !== isTrial)
      throw new CommandFailure(`${listener.address} cannot join: either all servers have loopback addresses, or none`)
  }
  const server = { kind: 'server', name, vantage: site ?? label, addresses } as const
  return { ...server, store: hasStore ? storeUrl(server) : undefined }
}

function refuseSurplus(fleet: FleetFolder, member: FleetMember): void {
  const name = machineOf(member)
  const kind = `${member.kind}s` as const
  if (fleet[kind].some((other) => machineOf(other) === name))
    throw new CommandFailure(`the fleet has ${name} already. To replace it, first run: windrose fleet remove ${name}`)
  if (existsSync(join(fleet.dir, name)))
    throw new CommandFailure(`${join(fleet.dir, name)} exists: move it away, or choose another name`)
  if (fleet[kind].length >= INIT_LIMITS[kind])
    throw new CommandFailure(`the fleet has ${INIT_LIMITS[kind]} ${kind}, which is the limit: remove one first`)
}

function nameLeftOut(member: FleetMember, settings: readonly string[]): FleetStep[] {
  if (settings.length === 0) return []
  const name = machineOf(member)
  return [
    step(
      `These settings of the first ${member.kind} belong to that machine, so ${name} does not have them: ${formatList(settings, Infinity)}.\n` +
        `If ${name} needs its own, add them to ${name}/${member.kind === 'server' ? OWN_FILE : AGENT_FILE}.`,
    ),
  ]
}

/** The operator may have edited the addresses of the first server, and a new one does not inherit that. */
function nameOtherAddresses({ dir, servers }: FleetFolder, { name, store, addresses }: FolderServer): FleetStep[] {
  const model = fromInside(servers[0]!)
  const own = model.addresses.map(({ address, port }) => withPort(address, port))
  const listen = [parseSettings(join(dir, model.name, OWN_FILE)).listen ?? []].flat()
  if (listen.every((text) => own.includes(text)) || addresses.some((address) => address.private !== undefined))
    return []
  return [
    step(
      `${model.name} listens on other addresses than its public ones, as behind NAT or with anycast. ${name} has only the addresses that you gave.\n` +
        `If it needs the same, correct listen, control.listen and control.metrics in ${name}/${OWN_FILE}${store === undefined ? '' : `, and bind in ${name}/${STORE_FILE}`}.`,
    ),
  ]
}
