import { join } from 'node:path'
import { describeFileError } from '@windrose/system'
import { CommandFailure, print, printNote, progress } from '@windrose/terminal'
import { OWN_FILE } from '../folder/layout.ts'
import { AGENT_PATH, type MachineFolder, readMachineFolder, Unit } from '../folder/machine-folder.ts'
import { readCertificate } from '../folder/read-folder.ts'
import { readSetupRecord, SETUP_FOLDER, type SetupRecord, writeSetupRecord } from '../folder/setup-record.ts'
import { refuseInvalid, refuseMisplaced } from './check-server.ts'
import { type FileOwner, installFiles } from './install-files.ts'
import { type PlannedFile, planInstallation } from './plan-files.ts'
import { findStoreNeed, OWN_UNIT, provideStore, type StoreNeed } from './store-program.ts'
import { findUser, isActive, startUnit, systemctl } from './system-programs.ts'
import { type AskStatus, checkAgentCondition, checkServerCondition, listLost, untilWorking } from './until-working.ts'

const ETC = '/etc'
const EXAMPLE = '/usr/share/windrose/example'
const GEO_TIMER = 'windrose-geo.timer'

interface Plan {
  readonly folder: MachineFolder
  readonly record: SetupRecord | undefined
  readonly isAgent: boolean
  readonly storeNeed: StoreNeed | undefined
  readonly files: readonly PlannedFile[]
  /** Those of them that are written. */
  readonly written: readonly PlannedFile[]
  readonly toRestart: readonly Unit[]
}

interface SetupInput {
  readonly folder: string
  readonly dryRun?: boolean
  readonly replace?: boolean
}

/** `windrose setup`. */
export async function setup(
  { folder, dryRun = false, replace = false }: SetupInput,
  askStatus: AskStatus,
): Promise<void> {
  if (process.getuid?.() !== 0) throw new CommandFailure('setup installs files in /etc: run it as root')
  if ((await findUser('windrose')) === undefined)
    throw new CommandFailure(
      "this machine has no user windrose: install windrose's Debian package or its archive first",
    )
  try {
    const plan = await makePlan(readMachineFolder(folder), replace)
    await (dryRun ? show(plan) : carryOut(plan, askStatus))
  } catch (error) {
    const { path, syscall } = error as NodeJS.ErrnoException
    if (syscall === undefined) throw error
    throw new CommandFailure(
      `cannot ${syscall} ${path ?? 'a file'}: ${describeFileError(error)}. Correct that, and run this again`,
    )
  }
}

async function makePlan(folder: MachineFolder, mayReplace: boolean): Promise<Plan> {
  const record = readSetupRecord(ETC)
  const files = planInstallation(folder, { etc: ETC, example: EXAMPLE }, record)
  const conflicts = files.filter(({ action }) => action === 'conflict').map(({ path }) => `\n  ${join(ETC, path)}`)
  if (conflicts.length > 0 && !mayReplace) {
    throw new CommandFailure(
      `these files differ from those in ${folder.dir}, and would be lost. Nothing has changed.${conflicts.join('')}\n` +
        'To keep one, copy it into the folder. To replace them all, add --replace.',
    )
  }
  const written = files.filter(({ action }) => action === 'install' || action === 'conflict')
  if (written.some(({ path }) => path === OWN_FILE)) await refuseMisplaced(folder)
  // Without a record, nobody knows with which files a unit has started.
  const isBehind = (unit: Unit): boolean =>
    (record?.toRestart.includes(unit) ?? true) || written.some((file) => file.unit === unit)
  return {
    folder,
    record,
    isAgent: folder.units.includes(Unit.agent),
    storeNeed: folder.units.includes(Unit.store) ? await findStoreNeed() : undefined,
    files,
    written,
    toRestart: folder.units.filter(isBehind),
  }
}

function show({ folder, isAgent, storeNeed, files, toRestart }: Plan): void {
  if (storeNeed !== undefined) print(`would install ${nameOf(storeNeed)}`)
  printFiles(files, { install: 'would install', conflict: 'would replace', keep: 'would keep the edited' })
  if (isAgent) print(`would stop and disable ${Unit.server} and ${GEO_TIMER}`)
  for (const unit of folder.units) print(`would enable and ${toRestart.includes(unit) ? 'restart' : 'start'} ${unit}`)
}

async function carryOut(plan: Plan, askStatus: AskStatus): Promise<void> {
  const { folder, isAgent, files, toRestart, record } = plan
  if (plan.storeNeed !== undefined) {
    progress(`installing ${nameOf(plan.storeNeed)}`)
    await provideStore(plan.storeNeed)
    print(`installed ${nameOf(plan.storeNeed)}`)
  }
  // If this process is killed, the next run finds the files in place, and must still check them and restart.
  writeSetupRecord(ETC, { digests: record?.digests ?? {}, toRestart })
  await installAndStart(plan)

  // The package has started a name server with its example.
  if (isAgent) await systemctl('disable', '--now', Unit.server, GEO_TIMER)
  await systemctl('enable', ...folder.units)
  writeSetupRecord(ETC, { digests: Object.fromEntries(files.map(({ path, digest }) => [path, digest])), toRestart: [] })
  for (const unit of folder.units) print(`${unit} runs, and starts at boot`)

  progress('waiting until the machine works')
  const certificate = folder.units.includes(Unit.store) ? readCertificate(join(ETC, 'redis/windrose.crt')) : undefined
  const { stores } = await untilWorking(folder.name, () =>
    isAgent
      ? checkAgentCondition(join(ETC, AGENT_PATH))
      : checkServerCondition(askStatus, certificate?.addresses ?? []),
  )
  for (const text of listLost(stores)) printNote(`note: ${text}. That is a fault only if its machine is set up already`)
  print(`${folder.name} ${isAgent ? 'can log in to its store' : 'answers queries'}`)
}

/** If a unit does not start, the files and the units return to their former state. */
async function installAndStart({ folder, files, written, toRestart }: Plan): Promise<void> {
  const [windrose, redis] = await Promise.all([findUser('windrose'), findUser('redis')])
  const backup = join(ETC, 'windrose', SETUP_FOLDER, `replaced-${new Date().toISOString().replaceAll(':', '')}`)
  const ownerOf = ({ unit }: PlannedFile): FileOwner => (unit === Unit.store ? redis : windrose)!
  const undoFiles = installFiles(written, { etc: ETC, backup, ownerOf })
  const undoUnits: (readonly ['restart' | 'stop', Unit])[] = []
  try {
    // A restart with errors would interrupt a server that still answers.
    if (toRestart.includes(Unit.server)) await refuseInvalid(ETC)
    for (const unit of folder.units) {
      progress(`starting ${unit}`)
      if (toRestart.includes(unit)) undoUnits.push([(await isActive(unit)) ? 'restart' : 'stop', unit])
      await startUnit(unit, toRestart.includes(unit) ? 'restart' : 'start')
    }
  } catch (error) {
    undoFiles()
    for (const words of undoUnits)
      await systemctl(...words).catch(({ message }: Error) => printNote(`warning: ${message}`))
    throw error
  }
  printFiles(files, { install: 'installed', conflict: 'replaced', keep: 'kept the edited' })
  if (written.some(({ action }) => action === 'conflict')) print(`the former files are in ${backup}`)
}

function nameOf(need: StoreNeed): string {
  return need.kind === 'package' ? 'the package redis-server' : `${OWN_UNIT} for ${need.program}`
}

function printFiles(files: readonly PlannedFile[], words: Record<'install' | 'conflict' | 'keep', string>): void {
  for (const { action, path } of files) if (action !== 'same') print(`${words[action]} ${join(ETC, path)}`)
}
