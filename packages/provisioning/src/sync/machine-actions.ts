import { isSetting, isZoneKey } from '../folder/derived/sources.ts'
import { CA_FILE } from '../folder/layout.ts'
import { folderFileOf, readMachineFolder } from '../folder/machine-folder.ts'
import { writeProgress } from '../folder/machine-progress.ts'
import { REMOVED_FILE } from '../folder/removed-keys.ts'
import { recordFileIn, type SetupRecord, UNFINISHED } from '../folder/setup-record.ts'
import { ADMINISTRATOR_FILE, STORE_FILE } from '../folder/store-files.ts'
import { RESTART_MARK } from '../remote/inspect-machine.ts'
import { quoteForShell } from '../remote/ssh-session.ts'
import { changeWith, digestsOf, fileOf, loadFiles } from '../remote/transfer.ts'
import type { MembershipUpdate } from '../steps/pending-work.ts'
import { trustCommand } from '../steps/trust-steps.ts'
import { sourceOfCopy } from './files/compare-files.ts'
import { fetchShared } from './files/inherited-files.ts'
import { RESTART_STORE } from './files/replace-files.ts'
import type { SyncPlan } from './plan.ts'
import type { SeenMachine } from './survey.ts'

/* What `fleet sync` does on one machine. Each action is one script, which runs to its end even if the command is killed. */

/** Sends a new machine its files, and runs `windrose setup` there. */
export async function setUpMachine(machine: SeenMachine, plan: SyncPlan): Promise<void> {
  const filed = loadFiles(readMachineFolder(machine.folder).files)
  const shared = await fetchShared(machine, filed, plan)
  // A server joins with the DNSSEC keys that are in use. It gets others as all servers do, by a reload.
  const own = new Map(
    filed.entries().filter(([path]) => plan.model === undefined || !isZoneKey(path) || shared.has(path)),
  )
  const installed = new Map([...own, ...shared])
  const files = new Map(installed.entries().map(([path, file]) => [folderFileOf('', path), file]))
  const digests = digestsOf(own)
  const inherited = new Map(
    installed.entries().filter(([path]) => isZoneKey(path) || isSetting(sourceOfCopy(machine, path) ?? '')),
  )
  writeProgress(machine.folder, { agreed: { ...digests, ...digestsOf(inherited) }, phase: machine.phase ?? 'founding' })
  // With this record, a later `setup` of the folder takes the shared files for edits of the machine, and keeps them.
  files.set('record', fileOf(JSON.stringify({ digests, toRestart: [] } satisfies SetupRecord)))
  const script = `code=0; windrose setup "$dir" || code=$?
record=${recordFileIn('/etc')}
if [ "$(sha256sum < "$dir/${CA_FILE}")" = "$(sha256sum 2>&1 < /etc/${CA_FILE})" ] && ! grep -qF ${quoteForShell(UNFINISHED)} $record; then mv "$dir/record" $record; fi
exit $code`
  await changeWith(machine.state.shell, files, script)
}

/** A store that is stopped, or has no administrator yet, takes the change from its file. The others need a moment to find it again. */
export async function sendMembershipUpdate(
  { state }: SeenMachine,
  { change, identities = [] }: MembershipUpdate,
): Promise<void> {
  // The verb lists only the keys that the machine knows, and no machine may know the one that the folders have.
  const listing = identities.map(
    (identity) =>
      `grep -qsxF ${quoteForShell(identity)} /etc/${REMOVED_FILE} || echo ${quoteForShell(identity)} >> /etc/${REMOVED_FILE}`,
  )
  await state.shell.change(`${[...listing, ...(change.store === undefined ? [] : [`touch ${RESTART_MARK}`])].join('\n')}
code=0; [ ! -e /etc/${STORE_FILE} ] || [ -e /etc/${ADMINISTRATOR_FILE} ] || code=3
${trustCommand(change)} || code=$?
[ $code = 3 ] || exit $code
${RESTART_STORE}; sleep 10`)
}
