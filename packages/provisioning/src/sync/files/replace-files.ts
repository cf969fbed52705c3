import { INSTALLED } from '../../folder/layout.ts'
import { AGENT_PATH, Unit } from '../../folder/machine-folder.ts'
import { type FolderMember, isServer } from '../../folder/read-folder.ts'
import { SETUP_FOLDER } from '../../folder/setup-record.ts'
import { RESTART_MARK, unitsOf } from '../../remote/inspect-machine.ts'
import { quoteForShell } from '../../remote/ssh-session.ts'
import { type CarriedFiles, changeWith } from '../../remote/transfer.ts'
import type { SeenMachine } from '../survey.ts'

/** The command that restarts the store of a machine. */
export const RESTART_STORE: string = `systemctl restart ${Unit.store}`

/** Returns the command that starts all units of a member. */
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
  { state }: SeenMachine,
  files: CarriedFiles,
  { guard = '', removed = [], commands = [] }: Replacement = {},
): Promise<void> {
  const activate = ['true', ...commands].join(' && ')
  const script = `${guard}
cd /etc; set -- ${files.keys().map(quoteForShell).toArray().join(' ')}
old=$(mktemp -d ${INSTALLED}/${SETUP_FOLDER}/replaced-$(date -u +%FT%H%M%S).XXX)
for path; do
  user=\${path%%/*} mode=$(stat -c %a "$dir/$path")
  [ "$path" != ${AGENT_PATH} ] || user=root mode=644
  [ ! -e "$path" ] || cp -a --parents "$path" "$old"
  install -DT -o $user -g $user -m $mode "$dir/$path" "$path.incoming"
done
for path; do mv -T "$path.incoming" "$path"; done
for path in ${removed.map(quoteForShell).join(' ')}; do cp -a --parents "$path" "$old"; rm "$path"; set -- "$@" "$path"; done
if ${activate}; then exit; fi
for path; do if [ -e "$old/$path" ]; then mv -T "$old/$path" "$path"; else rm "$path"; fi; done
{ ${activate}; } > /dev/null 2>&1 || true
echo "the machine has its former files again"; exit 1`
  await changeWith(state.shell, files, script)
}
