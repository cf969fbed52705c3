import { join } from 'node:path'
import { API_PORT, apiOf, METRICS_PORT, STORE_PORT } from '../folder/addresses.ts'
import { agentOptions } from '../folder/agent-file.ts'
import { OWN_FILE } from '../folder/layout.ts'
import { agentAt, machineOf } from '../folder/member.ts'
import { modelIn, ownFilesOf } from '../folder/new-folder.ts'
import { withPort } from '../folder/read-answers.ts'
import {
  type FleetFolder,
  type FolderMember,
  type FolderServer,
  isServer,
  storesOfInit,
} from '../folder/read-folder.ts'
import { STORE_FILE } from '../folder/store-files.ts'
import { toReach } from './moving-steps.ts'
import type { PendingWork } from './pending-work.ts'
import { type FleetStep, formatMachineNames, PACKAGE, step, stepFor } from './step.ts'

/** Returns the step that opens the firewalls of new machines. */
export function openPorts({ isTrial, sharesNothing }: FleetFolder, { bare }: PendingWork): FleetStep[] {
  if (isTrial || bare.length === 0) return []
  const servers = bare.filter(isServer)
  const agents = bare.filter((member) => !isServer(member))
  const ports = [...new Set(servers.flatMap(({ addresses }) => addresses.map(({ port }) => port)))].join(', ')
  const lines = [
    servers.length > 0 &&
      `On ${formatMachineNames(servers)}, open port ${ports} (UDP and TCP) to everybody, and ${API_PORT} to operators and Prometheus. Keep ${METRICS_PORT} closed to the Internet: it needs no token.`,
    `Let all servers and agents reach your endpoints${sharesNothing ? '' : `, and port ${STORE_PORT} of all stores`}.`,
    agents.length > 0 && `If your checks use files, copy them to the --local-dir of ${formatMachineNames(agents)}.`,
  ]
  return [{ ...step(lines.filter(Boolean).join('\n')), isPreparation: true }]
}

/** Returns the steps that set new machines up. */
export function setUp(fleet: FleetFolder, { bare, model }: PendingWork): FleetStep[] {
  if (fleet.isTrial)
    return bare.map((member) => step('Start each of these in a terminal of its own:', ...trialCommands(fleet, member)))
  // Every other machine needs a store to start.
  const machines = [...new Set([...bare.filter(({ store }) => store !== undefined), ...bare])]
  const text = [
    `Set up ${formatMachineNames(machines)}${model === undefined ? '' : `, with the shared files that ${model.name} has now`}.`,
    ...(model === undefined || !bare.some(isServer)
      ? []
      : [`If you have edited windrose.yaml on ${model.name} itself, do the same in the new folder.`]),
    `Put windrose's Debian package into this folder as ${PACKAGE}. After an edit of gslb/ or shared/, run "windrose fleet sync --folder-only".\nEach machine gets only its own folder:`,
  ]
  const lines = machines.flatMap((member) => {
    const name = machineOf(member)
    return [
      ...(model === undefined ? [] : fetchShared(fleet, member, model, bare)),
      `scp -r ${PACKAGE} ${name} root@${name}:`,
      // The copy of the folder has secrets, so it does not stay.
      `ssh root@${name} 'apt install -y ./${PACKAGE} && windrose setup ${name} && rm -r ${name}'`,
    ]
  })
  return stepFor({ kind: 'set up', machines }, text.join('\n'), lines)
}

/** Tokens, keys and passwords may have changed on the machines since the folder was written. */
function fetchShared(
  { dir, servers }: FleetFolder,
  member: FolderMember,
  model: FolderServer,
  bare: readonly FolderMember[],
): string[] {
  const name = machineOf(member)
  if (!isServer(member)) return [`scp root@${model.name}:/etc/windrose/{fleet.yaml,ca.crt} ${name}/windrose/`]
  // A model that is leaving has no folder of its name.
  const folder = join(dir, servers.includes(model) ? model.name : name)
  const own = ownFilesOf(modelIn(folder, model)).map((path) => path.replaceAll(/[^\w./-]/g, '?'))
  const files = `ssh root@${model.name} tar -cC /etc/windrose --exclude=./{${own.join()}} . | tar -x --no-same-owner -C ${name}/windrose`
  const withStore = [model, ...servers].find((other) => other.store !== undefined && !bare.includes(other))
  if (member.store === undefined || withStore === undefined) return [files]
  return [
    files,
    `sed -i '/^user windrose-/d' ${name}/${STORE_FILE} && ssh root@${withStore.name} "grep '^user windrose-' /etc/${STORE_FILE}" >> ${name}/${STORE_FILE}`,
  ]
}

function trialCommands(fleet: FleetFolder, { kind, name, vantage, store }: FolderMember): string[] {
  if (kind === 'agent') return [trialAgentCommand(vantage, storesOfInit(fleet))]
  return [
    ...(store === undefined ? [] : [`redis-server ${name}/${STORE_FILE}`]),
    `windrose serve -c ${name}/${OWN_FILE}`,
  ]
}

/** Returns the command that starts an agent of a trial. */
export function trialAgentCommand(vantage: string, stores: readonly string[]): string {
  const folder = `${machineOf(agentAt(vantage))}/windrose`
  return `windrose agent ${agentOptions(vantage, stores, folder)} --state-dir ${folder}/state --no-control`
}

/** A wrong address or a closed firewall must show before the others restart. */
export function reachNew({ zone, isTrial }: FleetFolder, work: PendingWork): FleetStep[] {
  const joining = work.moves.flatMap(({ member, isJoining, needsApply }) => (isJoining && needsApply ? member : []))
  const machines = isTrial ? [] : [...new Set([...joining, ...toReach(work)])].filter(isServer)
  const lines = machines.map(
    ({ addresses: [first] }) => `windrose query ${zone} SOA --server '${withPort(first!.address, first!.port)}'`,
  )
  return stepFor({ kind: 'reach', machines }, `Query ${formatMachineNames(machines)} from outside:`, lines)
}

/** A new server must have the revision in force before resolvers learn of it. */
export function awaitNew({ isTrial }: FleetFolder, work: PendingWork): FleetStep[] {
  const { bare, stopped, moves, model } = work
  const machines = [
    ...new Set([
      ...stopped,
      ...bare,
      ...toReach(work),
      ...moves.flatMap(({ member, isJoining, needsApply }) => (isJoining && needsApply ? member : [])),
    ]),
  ]
  const text = `Wait until ${formatMachineNames(machines)} ${machines.length === 1 ? 'works' : 'work'}`
  // The steps of a new fleet end with a stricter check.
  if (model === undefined) return stepFor({ kind: 'await', machines }, `${text}.`)
  const lines = machines.map((machine) =>
    isServer(machine)
      ? `windrose status --all --check --api ${isTrial ? 'http' : 'https'}://${apiOf(machine)}`
      : 'windrose status --all',
  )
  const steps = stepFor({ kind: 'await', machines }, `${text}.\nGo on only when this shows no new problem:`, lines)
  return isTrial ? steps.map((planned) => ({ ...planned, task: undefined })) : steps
}
