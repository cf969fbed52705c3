import { isSetting, isZoneKey } from '../folder/derived/sources.ts'
import { CA_FILE, INSTALLED } from '../folder/layout.ts'
import { AGENT_PATH, readMachineFolder, sourceOf, Unit } from '../folder/machine-folder.ts'
import { writeProgress } from '../folder/machine-progress.ts'
import { type FolderMember, isServer } from '../folder/read-folder.ts'
import { REMOVED_FILE } from '../folder/removed-keys.ts'
import { recordFileIn, SETUP_FOLDER, type SetupRecord, UNFINISHED } from '../folder/setup-record.ts'
import { ADMINISTRATOR_FILE, STORE_FILE } from '../folder/store-files.ts'
import { RESTART_MARK, unitsOf } from '../remote/look.ts'
import { quote } from '../remote/ssh-session.ts'
import { changeWith, digestsOf, type Files, fileOf, loadFiles } from '../remote/transfer.ts'
import { trustCommand } from '../steps/trust-steps.ts'
import type { Telling } from '../steps/work.ts'
import { sourceOfCopy } from './files/compare-files.ts'
import { fetchShared } from './files/inherited-files.ts'
import type { Plan } from './plan.ts'
import type { SeenMachine } from './survey.ts'

/* What `fleet sync` does on one machine. Each action is one script, which runs to its end even if the command is killed. */

export const RESTART_STORE: string = `systemctl restart ${Unit.store}`

export function startCommand(member: FolderMember): string {
  return `systemctl start ${unitsOf(member).join(' ')}`
}

/** A new server process takes the sockets over. If it does not start, the old one goes on. */
export function restartCommand(member: FolderMember): string {
  const restart = isServer(member)
    ? `{ ! systemctl --quiet is-active ${Unit.server} || windrose upgrade; } && ${startCommand(member)}`
    : `systemctl restart ${Unit.agent}`
  return `${restart} && rm -f ${RESTART_MARK}`
}

export async function setUpMachine(machine: SeenMachine, plan: Plan): Promise<void> {
  const filed = loadFiles(readMachineFolder(machine.folder).files)
  const shared = await fetchShared(machine, filed, plan)
  // A server joins with the DNSSEC keys that are in use. It gets others as all servers do, by a reload.
  const own = new Map([...filed].filter(([path]) => plan.model === undefined || !isZoneKey(path) || shared.has(path)))
  const installed = new Map([...own, ...shared])
  const files = new Map([...installed].map(([path, file]) => [sourceOf('', path), file]))
  const digests = digestsOf(own)
  const inherited = new Map(
    [...installed].filter(([path]) => isZoneKey(path) || isSetting(sourceOfCopy(machine, path) ?? '')),
  )
  writeProgress(machine.folder, { agreed: { ...digests, ...digestsOf(inherited) }, phase: machine.phase ?? 'founding' })
  // With this record, a later `setup` of the folder takes the shared files for edits of the machine, and keeps them.
  files.set('record', fileOf(JSON.stringify({ digests, toRestart: [] } satisfies SetupRecord)))
  const script = `code=0; windrose setup "$dir" || code=$?
record=${recordFileIn('/etc')}
if [ "$(sha256sum < "$dir/${CA_FILE}")" = "$(sha256sum 2>&1 < /etc/${CA_FILE})" ] && ! grep -qF ${quote(UNFINISHED)} $record; then mv "$dir/record" $record; fi
exit $code`
  await changeWith(machine.sight.shell, files, script)
}

/** A store that is stopped, or has no administrator yet, takes the change from its file. The others need a moment to find it again. */
export async function tellMachine({ sight }: SeenMachine, { change, identities = [] }: Telling): Promise<void> {
  // The verb lists only the keys that the machine knows, and no machine may know the one that the folders have.
  const listing = identities.map(
    (one) => `grep -qsxF ${quote(one)} /etc/${REMOVED_FILE} || echo ${quote(one)} >> /etc/${REMOVED_FILE}`,
  )
  await sight.shell.change(`${[...listing, ...(change.store === undefined ? [] : [`touch ${RESTART_MARK}`])].join('\n')}
code=0; [ ! -e /etc/${STORE_FILE} ] || [ -e /etc/${ADMINISTRATOR_FILE} ] || code=3
${trustCommand(change)} || code=$?
[ $code = 3 ] || exit $code
${RESTART_STORE}; sleep 10`)
}

interface Replacement {
  /** A script that runs first, and may refuse. */
  readonly guard?: string
  /** The paths to delete. */
  readonly removed?: readonly string[]
  /** They put the files into effect. */
  readonly commands?: readonly string[]
}

/** Installs files with the owners that `setup` gives, and keeps copies of the former ones. If a command fails, these come back. */
export async function replaceFiles(
  { sight }: SeenMachine,
  files: Files,
  { guard = '', removed = [], commands = [] }: Replacement = {},
): Promise<void> {
  const activate = ['true', ...commands].join(' && ')
  const script = `${guard}
cd /etc; set -- ${[...files.keys()].map(quote).join(' ')}
old=$(mktemp -d ${INSTALLED}/${SETUP_FOLDER}/replaced-$(date -u +%FT%H%M%S).XXX)
for path; do
  user=\${path%%/*} mode=$(stat -c %a "$dir/$path")
  [ "$path" != ${AGENT_PATH} ] || user=root mode=644
  [ ! -e "$path" ] || cp -a --parents "$path" "$old"
  install -DT -o $user -g $user -m $mode "$dir/$path" "$path.incoming"
done
for path; do mv -T "$path.incoming" "$path"; done
for path in ${removed.map(quote).join(' ')}; do cp -a --parents "$path" "$old"; rm "$path"; set -- "$@" "$path"; done
if ${activate}; then exit; fi
for path; do if [ -e "$old/$path" ]; then mv -T "$old/$path" "$path"; else rm "$path"; fi; done
{ ${activate}; } > /dev/null 2>&1 || true
echo "the machine has its former files again"; exit 1`
  await changeWith(sight.shell, files, script)
}
