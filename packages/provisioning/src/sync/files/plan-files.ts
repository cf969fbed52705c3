import { join, posix } from 'node:path'
import { listMachineResources, MAIN_FILE, outlineFile, textOfOctets } from '@windrose/config'
import { formatFirst } from '@windrose/text'
import { isOfSameZone, isZoneKey } from '../../folder/derived/sources.ts'
import { KEY_FILE, OWN_FILE } from '../../folder/layout.ts'
import { AGENT_PATH } from '../../folder/machine-folder.ts'
import { STORE_FILE } from '../../folder/store-files.ts'
import { quoteForShell } from '../../remote/ssh-session.ts'
import type { FileUpdate } from '../../steps/pending-work.ts'
import type { SyncFindings } from '../findings.ts'
import type { MemberPlan } from '../plan-members.ts'
import { type AuthorityChange, renewedPaths } from '../renewal.ts'
import type { SeenMachine } from '../survey.ts'
import { type FileChoices, isChosen, namesOfFile } from './choices.ts'
import { compareFiles } from './compare-files.ts'

interface Context extends FileChoices {
  readonly findings: SyncFindings
  readonly authority: AuthorityChange | undefined
}

/** Finds the files that a machine gets and loses, and names all other differences. */
export function planFileUpdate(machine: SeenMachine, plan: MemberPlan, context: Context): Omit<FileUpdate, 'member'> {
  const { findings, authority, send, remove } = context
  const { edited, settings, unclear, extra } = compareFiles(machine)
  const renewed = authority === undefined ? [] : renewedPaths(machine)
  // In the folder, these files already have every change of the members.
  const isHeld =
    plan.skipped.some(({ phase }) => phase === 'joining') ||
    plan.departures.some(({ leaving }) => leaving === undefined)
  const isChanging =
    isHeld || plan.trusted.length > 0 || plan.departures.some(({ leaving }) => leaving?.machines.length !== 0)
  const without = (paths: readonly string[], skipsLists: boolean): string[] =>
    paths.filter((path) => !renewed.includes(path) && !(skipsLists && WITH_MEMBERS.includes(path)))
  const isSent = (path: string): boolean => path !== KEY_FILE && isChosen(send, machine, path)
  const removed = extra.filter((path) => isChosen(remove, machine, path))
  const unknown = without(extra, false).filter((path) => !removed.includes(path))
  const due = [
    ...without(edited, isHeld),
    ...without(unclear, isChanging).filter(isSent),
    ...settings.filter((path) => isSent(path) || needsSettings(machine, removed.length > 0)),
  ]
  nameDifferences(
    machine,
    without(unclear, isChanging).filter((path) => !isSent(path)),
    unknown,
    findings,
  )

  // A folder that has lost its keys must not give a zone a second one, which resolvers and the parent do not expect.
  const lacking = [...unknown, ...unclear.filter((path) => !isSent(path))]
  const isBlocked = (path: string): boolean => lacking.some((other) => isOfSameZone(path, other))
  if (due.some(isBlocked))
    findings.block(
      `${machine.name} gets no DNSSEC key, because it has other keys of that zone than the folder: first settle that`,
    )
  return { paths: due.filter((path) => !isBlocked(path)), removed }
}

const WITH_MEMBERS = [OWN_FILE, STORE_FILE, AGENT_PATH, KEY_FILE]

/**
 * `apply` takes a key, a database or a command only if the server's own copy of the fleet settings names it. And a server
 * does not start if that copy names a file that is deleted.
 */
function needsSettings({ folder, state }: SeenMachine, isDeleting: boolean): boolean {
  const installed = [...state.files].flatMap(([path, { content }]) =>
    /^windrose\/.*\.ya?ml$/.test(path) ? [[posix.relative('windrose', path), textOfOctets(content)] as const] : [],
  )
  const files = Object.fromEntries(installed)
  const named = files[MAIN_FILE] === undefined ? [] : listMachineResources({ files })
  const wanted = outlineFile(join(folder, OWN_FILE))?.localThings ?? named
  return wanted.some((path) => !named.includes(path)) || (isDeleting && named.some((path) => !wanted.includes(path)))
}

function nameDifferences(
  machine: SeenMachine,
  unclear: readonly string[],
  extra: readonly string[],
  findings: SyncFindings,
): void {
  const { name, state } = machine
  const tell = (paths: readonly string[], what: string, advice: (file: string) => string): void => {
    const files = paths.map((path) => namesOfFile(machine, path)[0]!)
    const list = formatFirst(
      paths.map((path) => `/etc/${path}`),
      LISTED_MAX,
    )
    const words = files.slice(0, NAMED_MAX).map((file) => (/^[\w./+-]+$/.test(file) ? file : quoteForShell(file)))
    const named = `${words.join(' ')}${files.length > NAMED_MAX ? ' and so on' : ''}`
    if (files.length > 0) findings.differ(files.length, `${name} ${what.replace('%', () => list)}. ${advice(named)}`)
  }
  const isThere = (path: string): boolean => state.hashes.has(path) || state.files.has(path)
  const ordinary = unclear.filter((path) => path !== KEY_FILE)
  tell(
    ordinary.filter(isThere),
    'keeps its own %',
    (file) => `To copy that into the folder, add --fetch ${file}; to replace it, add --send ${file}`,
  )
  tell(
    ordinary.filter((path) => !isThere(path)),
    'lacks %',
    (file) => `To install that, add --send ${file}; or delete it in the folder`,
  )
  tell(
    extra.filter(isZoneKey),
    'has the DNSSEC key %, which the folder lacks',
    (file) => `To copy that into the folder, add --fetch ${file}`,
  )
  tell(
    extra.filter((path) => !isZoneKey(path)),
    'has %, which the folder lacks',
    (file) => `To copy that into the folder, add --fetch ${file}; to delete it, add --remove ${file}`,
  )
  tell(
    unclear.filter((path) => path === KEY_FILE),
    'lists other members or keys in % than its folder',
    (file) =>
      `To copy that into the folder, add --fetch ${file}; to change it, run "windrose fleet trust" or "distrust" there`,
  )
}

const LISTED_MAX = 100
const NAMED_MAX = 4
