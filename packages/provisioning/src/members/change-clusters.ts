import { existsSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { CommandFailure, ExitCode, print, printJson, printNote, readTextFile } from '@windrose/terminal'
import { agentSteps, installStep, listChanged, writeDerived } from '../clusters/carry-out.ts'
import {
  type ClusterFleet,
  type ClusterMember,
  formatClusters,
  readClusterFolder,
  VALUES_FILE,
} from '../clusters/cluster-folder.ts'
import { type DerivedFiles, deriveClusters } from '../clusters/derive-clusters.ts'
import { findRound, ROUNDS } from '../clusters/renewal-rounds.ts'
import { readValues } from '../clusters/values-file.ts'
import { AUTHORITY, readAuthority } from '../folder/authorities.ts'
import { openPrivateAuthority } from '../folder/authority.ts'
import { changeSettings } from '../folder/changes/change-settings.ts'
import { addItem, yamlScalar } from '../folder/edits/edit-yaml.ts'
import { FileEdits, parseSettings } from '../folder/edits/edits.ts'
import { CLUSTERS_FILE, FLEET_FOLDER } from '../folder/layout.ts'
import { agentAt, type FleetMember, INIT_LIMITS, machineOf, makeSecrets, secretFiles } from '../folder/member.ts'
import { parentRecords } from '../folder/parent-records.ts'
import { readLabel, readServers } from '../folder/read-answers.ts'
import { asFolderServer } from '../folder/read-folder.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { type NewFile, writeNewFiles } from '../folder/write-new-files.ts'
import { STORES_MAX } from '../init/design.ts'
import { formatSite } from '../init/format-configuration.ts'
import { clusterFiles, readClusters } from '../init/init-clusters.ts'
import { placeSite } from '../init/place-site.ts'
import { type FleetStep, formatSteps, step, stepBody } from '../steps/step.ts'

/* The verbs of `windrose fleet` in the folder of `init --kubernetes`. */

interface Input {
  readonly dir: string
  readonly json?: boolean | undefined
}

interface SyncInput extends Input {
  readonly dryRun?: boolean | undefined
  readonly clientsTrustCa?: boolean | undefined
}

/** `windrose fleet sync`, and with `endsRenewal`, `windrose fleet renew --finish`. */
export async function syncClusters(input: SyncInput, endsRenewal = false): Promise<void> {
  const fleet = readClusterFolder(input.dir)
  const { dir } = fleet
  const round = await findRound(fleet, endsRenewal ? 'retire' : input.clientsTrustCa ? 'certify' : undefined)
  const derived = await deriveClusters(fleet, round.authority, round.retiring)
  const changed = input.dryRun
    ? listChanged(dir, derived.files).map(({ path }) => path)
    : writeDerived(dir, derived.files)
  if (!input.dryRun) round.finish?.()
  const headline = changed.length === 0 ? 'The files are up to date' : input.dryRun ? 'Would change' : 'Changed'
  report(input, headline, derived, changed, [...stepsFor(fleet, changed), ...round.steps])
}

/** The first round of `windrose fleet renew`. `write` puts the `files` of the new authority into the folder. */
export async function renewClusters(input: Input, files: readonly NewFile[], write: () => void): Promise<void> {
  const fleet = readClusterFolder(input.dir)
  const textOf = (path: string): string => String(files.find((file) => file.path === path)!.text)
  const authority = await openPrivateAuthority({ cert: textOf(AUTHORITY.cert), key: textOf(AUTHORITY.key) }, new Date())
  const derived = await deriveClusters(fleet, authority)
  write()
  const changed = [...files.map(({ path }) => path), ...writeDerived(fleet.dir, derived.files)]
  const steps = [...stepsFor(fleet, changed), ROUNDS.certify]
  report(input, 'Made a new certificate authority, and changed', derived, changed, steps)
}

interface AddInput extends Input {
  readonly server?: readonly string[] | undefined
  readonly store?: boolean | undefined
  readonly agent?: string | undefined
}

/** `windrose fleet add`. */
export async function addToClusters(input: AddInput): Promise<void> {
  const fleet = readClusterFolder(input.dir)
  const edits = new FileEdits()
  const { dir } = fleet
  const { grown, files, cluster } =
    input.server === undefined
      ? withAgent(fleet, readLabel('agent', input.agent!), edits)
      : withCluster(fleet, input.server, input.store ?? false, edits)
  edits.set(join(dir, CLUSTERS_FILE), formatClusters(grown))
  const authority = await readAuthority(dir)
  const former = edits.files.map((file) => ({ path: relative(dir, file), text: readTextFile(file) }))
  const undo = writeNewFiles(dir, files)
  let derived: DerivedFiles
  try {
    edits.write()
    derived = await deriveClusters(grown, authority)
  } catch (error) {
    undo()
    writeDerived(dir, former)
    throw error
  }
  const changed = [...former.map(({ path }) => path), ...writeDerived(dir, derived.files)]
  const records = cluster && parentRecords({ zone: fleet.zone, servers: [cluster] })
  const delegation = records ? [step(`Add these records to the parent of ${fleet.zone}:`, ...records)] : []
  const paths = [...new Set([...changed, ...files.map(({ path }) => path)])]
  report(input, 'Wrote', derived, paths, [...stepsFor(grown, changed, cluster), ...delegation])
}

interface Growth {
  readonly grown: ClusterFleet
  readonly files: readonly NewFile[]
  readonly cluster?: ClusterMember
}

function withAgent(fleet: ClusterFleet, vantage: string, edits: FileEdits): Growth {
  const member = agentAt(vantage)
  refuseSurplus(fleet, machineOf(member), 'agents', fleet.agents.length)
  changeSettings(settingsOf(fleet, edits), { member, isJoining: true }, membersOf(fleet))
  return { grown: { ...fleet, agents: [...fleet.agents, vantage] }, files: secretFiles(member, makeSecrets()) }
}

/** The new cluster gets a site, a pool in each template, and name servers in the zone. */
function withCluster(fleet: ClusterFleet, texts: readonly string[], wantsStore: boolean, edits: FileEdits): Growth {
  const { dir, clusters } = fleet
  const [site, second] = readClusters(texts)
  if (site === undefined || second !== undefined) throw new CommandFailure('add one cluster at a time', ExitCode.usage)
  refuseSurplus(fleet, site.name, 'servers', clusters.length)
  const { address } = readServers(site.addresses[0]!)[0]!
  const owner = clusters.find(({ addresses }) => addresses[0]!.address === address.address)
  if (owner !== undefined)
    throw new CommandFailure(`${owner.vantage} has the address ${address.address} already: give each cluster its own`)
  const cluster = {
    name: `ns${Math.max(0, ...clusters.map(({ name }) => Number(/^ns(\d{1,3})$/.exec(name)?.[1] ?? 0))) + 1}`,
    vantage: site.name,
    addresses: [address],
    hasStore: wantsStore || clusters.filter(({ hasStore }) => hasStore).length < STORES_MAX,
  }
  const move = { member: asFolderServer(cluster), isJoining: true }
  for (const zone of changeSettings(settingsOf(fleet, edits), move, membersOf(fleet)).zonesByHand)
    printNote(`warning: add the NS and address records of ${cluster.name} to ${zone} yourself`)
  const file = join(dir, FLEET_FOLDER, FLEET_FILE)
  let text = edits.files.includes(file) ? edits.textOf(file) : readTextFile(file)
  const { sites = {}, services = {}, zones } = parseSettings(file, text)
  if (!Object.hasOwn(sites, site.name)) {
    const place = placeSite(site)
    printNote(`assumed: ${place.assumption}`)
    text = addItem(text, ['sites'], formatSite({ ...site, ...place }).trim())
  }
  for (const name of new Set(Object.values(zones ?? {}).flatMap((zone) => Object.values(zone?.templates ?? {})))) {
    if (!Object.hasOwn(services[name]?.pools ?? {}, site.name))
      text = addItem(text, ['services', name, 'pools'], `${yamlScalar(site.name)}: []`)
  }
  edits.set(file, text)
  const first = join(dir, clusters[0]!.vantage, VALUES_FILE)
  const { image } = readValues(first, readTextFile(first))
  const files = clusterFiles(cluster, image && [image.repository, image.tag].filter(Boolean).join(':'))
  return { grown: { ...fleet, clusters: [...clusters, cluster] }, files, cluster }
}

function refuseSurplus({ dir }: ClusterFleet, folder: string, kind: 'servers' | 'agents', count: number): void {
  if (existsSync(join(dir, folder))) throw new CommandFailure(`${join(dir, folder)} exists: choose another name`)
  if (count >= INIT_LIMITS[kind])
    throw new CommandFailure(`the fleet has ${count} ${kind === 'servers' ? 'clusters' : kind}, which is the limit`)
}

function settingsOf({ dir, zone }: ClusterFleet, files: FileEdits): Parameters<typeof changeSettings>[0] {
  return { files, dir: join(dir, FLEET_FOLDER), zone }
}

function membersOf({ clusters, agents }: ClusterFleet): FleetMember[] {
  return [...clusters.map(asFolderServer), ...agents.map(agentAt)]
}

/** A new cluster comes last, when the stores of the others let it in. */
function stepsFor({ clusters, agents }: ClusterFleet, changed: readonly string[], added?: ClusterMember): FleetStep[] {
  const hasChanged = (folder: string): boolean => changed.some((path) => path.startsWith(`${folder}/`))
  const due = clusters.filter((cluster) => cluster === added || hasChanged(cluster.vantage))
  return [
    ...(due.length === 0 ? [] : [installStep(due)]),
    ...agentSteps(agents.filter((vantage) => hasChanged(machineOf(agentAt(vantage))))),
  ]
}

function report(
  { dir, json }: Input,
  headline: string,
  { warnings }: DerivedFiles,
  paths: readonly string[],
  steps: readonly FleetStep[],
): void {
  const changed = paths.flatMap((path) => (path.endsWith('/sync.json') ? [] : join(dir, path)))
  if (json) {
    printJson({ changed, warnings, steps: steps.map(stepBody) })
    return
  }
  for (const warning of warnings) printNote(`warning: ${warning}`)
  print(changed.length === 0 ? headline : `${headline}:\n${changed.map((file) => `  ${file}`).join('\n')}`)
  if (steps.length > 0)
    print(`\nNext steps${resolve(dir) === process.cwd() ? '' : `, in ${dir}`}:\n\n${formatSteps(steps)}`)
}
