import { posix } from 'node:path'
import type { StatusBody } from '@windrose/api'
import type { FleetKeys } from '@windrose/system'
import { withForeignTexts } from '@windrose/terminal'
import { parseKeys } from '../folder/changes/change-machine.ts'
import { parseSettings, type WrittenSettings } from '../folder/edits/edits.ts'
import { CA_FILE, INSTALLED, KEY_FILE, OWN_FILE, pathBelowEtc } from '../folder/layout.ts'
import { AGENT_PATH, identityIn, Unit } from '../folder/machine-folder.ts'
import type { FolderMember } from '../folder/read-folder.ts'
import { REMOVED_FILE } from '../folder/removed-keys.ts'
import { STORE_FILE } from '../folder/store-files.ts'
import type { Shell } from './shell.ts'
import { quoteForShell } from './ssh-session.ts'
import { type CarriedFiles, fetchFiles, listHashes, textIn } from './transfer.ts'

/** What an inspection has found on a machine. It needs only sh, tar and `windrose status`, so a bad day does not begin with an upgrade. */
export interface MachineState {
  readonly shell: Shell
  /** Such as `ns1`. Undefined if the machine is not set up. */
  readonly identity: string | undefined
  readonly files: CarriedFiles
  /** The SHA-256 hash of each of its files, also of those that were not fetched. */
  readonly hashes: ReadonlyMap<string, string>
  /** What its server remembers of its tokens, by their hashes: those that it has seen last, and those that it has revoked. */
  readonly tokenMemory: { readonly names?: object; readonly revocations?: object }
  /** Its windrose.yaml. */
  readonly settings: WrittenSettings
  readonly keys: FleetKeys
  readonly addresses: readonly string[]
  /** The output of `windrose --version`. Empty without the program. */
  readonly program: string
  readonly activeUnits: readonly string[]
  readonly enabledUnits: readonly string[]
  readonly awaitsRestart: boolean
  /** How it was before a change from which it was not seen to come back. */
  readonly baseline: Baseline | undefined
  /** Undefined unless a server runs and responds. */
  readonly status: StatusBody | undefined
}

/**
 * The path of the file that marks a restart as due. It exists from a change of the list of stores until the next restart, so that a later
 * run finishes what an interrupted one began.
 */
export const RESTART_MARK = '/run/windrose-sync.restart'

/**
 * The path of the file with a machine's status before a change. It exists from a change until the machine is back, so that a retry from any
 * folder does not carry a harmful change to the next one.
 */
export const BASELINE_FILE = '/run/windrose-sync.before'

/** The status of a machine before a change, with which its later status is compared. */
export interface Baseline extends Pick<StatusBody, 'problems' | 'stores' | 'agents'> {
  /** The server did not respond, so the empty lists do not mean that all was well. */
  readonly isUnknown?: boolean
}

/** Returns the parts of a server's status that are compared after a change. Without a status they are empty, and marked as unknown. */
export function baselineOf(status: StatusBody | undefined): Baseline {
  const { problems = [], stores = [], agents = [] } = status ?? {}
  return { problems, stores, agents, isUnknown: status === undefined }
}

/** Inspects a machine. `paths` are further files to fetch. Rejects with a CommandFailure. */
export async function inspectMachine(shell: Shell, paths: readonly string[]): Promise<MachineState> {
  const script = `echo $(hostname -I 2> /dev/null || true; ip -o address | tr / ' ')
echo $(windrose --version 2> /dev/null)
for test in is-active is-enabled; do
  echo $(for unit in ${Object.values(Unit).join(' ')}; do ! systemctl --quiet $test $unit || echo $unit; done)
done
echo $([ ! -e ${RESTART_MARK} ] || echo marked)
[ ! -e ${BASELINE_FILE} ] || cat ${BASELINE_FILE}`
  const [addresses = '', program = '', active = '', enabled = '', mark, baseline = ''] = String(
    await shell.read(script),
  ).split('\n')
  const wanted = [...new Set([OWN_FILE, AGENT_PATH, KEY_FILE, CA_FILE, REMOVED_FILE, STORE_FILE, ...paths])]
  const files = await fetchFiles(shell, wanted)
  const settings = parseSettings(`/etc/${OWN_FILE}`, textIn(files, OWN_FILE))
  const named = [settings.control?.cert_file, settings.control?.tokens].flatMap(
    (setting) => pathBelowEtc(setting) ?? [],
  )
  const renamed = named.every((path) => wanted.includes(path)) ? [] : await fetchFiles(shell, named)
  return {
    shell,
    identity: identityIn(settings, textIn(files, AGENT_PATH)),
    files: new Map([...files, ...renamed]),
    hashes: await listHashes(shell),
    tokenMemory: settings.control?.tokens === undefined ? {} : await readTokenMemory(shell, settings),
    settings,
    keys: parseKeys(`/etc/${KEY_FILE}`, textIn(files, KEY_FILE)),
    addresses: addresses.split(' '),
    program,
    activeUnits: active.split(' '),
    enabledUnits: enabled.split(' '),
    awaitsRestart: mark === 'marked',
    baseline: parseStatus(baseline),
    status: settings.health?.name === undefined ? undefined : await readStatus(shell),
  }
}

async function readTokenMemory(
  shell: Shell,
  { state_dir: folder = '/var/lib/windrose', control }: WrittenSettings,
): Promise<MachineState['tokenMemory']> {
  const file = quoteForShell(posix.resolve(INSTALLED, String(folder), 'access.json'))
  const text = String(await shell.read(`[ ! -f ${file} ] || head -c ${2 ** 26} ${file}`))
  try {
    // The first line is a checksum.
    const { file: watched, names, revocations } = JSON.parse(text.slice(text.indexOf('\n') + 1)).tokens
    // Another file is another list.
    return {
      names: pathBelowEtc(watched) === pathBelowEtc(control?.tokens) ? { ...names } : {},
      revocations: { ...revocations },
    }
  } catch {
    // The server has not run yet, or reports the file as damaged.
    return {}
  }
}

/** Reads the status of the server on a machine. Undefined if the server or its machine does not respond. */
export async function readStatus(shell: Shell): Promise<StatusBody | undefined> {
  return withForeignTexts(parseStatus(String(await shell.read('windrose status --json || true').catch(() => ''))))
}

function parseStatus(text: string): StatusBody | undefined {
  try {
    const status = JSON.parse(text)
    return [status.problems, status.stores, status.agents].every(Array.isArray) ? status : undefined
  } catch {
    return undefined
  }
}

/** Lists the systemd units of a member, in the order in which they start. */
export function unitsOf({ kind, store }: FolderMember): readonly Unit[] {
  return store === undefined ? [Unit[kind]] : [Unit.store, Unit[kind]]
}

/** Works on several items at once, but not on so many that a jump host would refuse the connections. */
export async function sideBySide<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<R[]> {
  const results = new Array<R>(items.length)
  const waiting = items.entries()
  const takeNext = async (): Promise<void> => {
    for (const [i, item] of waiting) results[i] = await work(item)
  }
  await Promise.all(Array.from({ length: 8 }, takeNext))
  return results
}
