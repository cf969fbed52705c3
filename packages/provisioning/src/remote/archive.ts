import { constants, gunzipSync } from 'node:zlib'
import { hashOctets } from '../folder/file-content.ts'
import { checkWith } from './check-with.ts'
import type { Offer, Package } from './offer.ts'
import type { Shell } from './shell.ts'

/** The archive for machines without dpkg. Its one folder names its version and its processor. Undefined for any other file. */
export function asArchive(content: Uint8Array): Package | undefined {
  const [, folder, version, processor] =
    /^(windrose-(\d+\.\d+\.\d+[\w.+-]{0,40})-linux-(x86_64|aarch64))\//.exec(readStart(content)) ?? []
  if (folder === undefined) return undefined
  return {
    offerTo: async (shell) => judgeArchive(version!, processor!, String(await shell.read(LOOK))),
    checkOn: (shell) => checkWith(shell, content, `tar -xzf package; mv ${folder}/files .`),
    installOn: (shell) => install(shell, content, folder),
  }
}

function readStart(content: Uint8Array): string {
  try {
    return gunzipSync(content.subarray(0, 1024), { finishFlush: constants.Z_SYNC_FLUSH }).toString('latin1', 0, 100)
  } catch {
    return ''
  }
}

const LOOK = `uname -m
echo $(readlink /usr/bin/windrose)
dpkg-query --show --showformat='\${db:Status-Status}' windrose 2> /dev/null || true`

/** Decides what installing an archive would do to a machine. `said` is the output of `LOOK`. */
export function judgeArchive(version: string, processor: string, said: string): Offer {
  const [own, link = '', state] = said.split('\n')
  const installed = /^\.\.\/lib\/windrose\/([\w.+-]+)\/bin\//.exec(link)?.[1] ?? ''
  const misfit = own === processor ? undefined : `it needs the archive for ${own}, not ${processor}`
  const problem = state === 'installed' ? 'it has the Debian package, so name a .deb file with --package' : misfit
  if (installed === version) return { version, installed, effect: 'none', problem }
  const isOlder = version.localeCompare(installed, 'en', { numeric: true }) < 0
  return { version, installed, effect: isOlder ? 'downgrade' : 'upgrade', problem }
}

/** The machine may allow no programs in /var/tmp, so `sh` reads the installer. */
function install(shell: Shell, content: Uint8Array, folder: string): Promise<string> {
  const script = `dir=$(mktemp -d /var/tmp/windrose-XXXXXX); trap 'rm -rf "$dir"' EXIT; cd "$dir"; cat > archive
echo "${hashOctets(content)} archive" | sha256sum --check --quiet
tar -xzf archive; rm archive
sh ${folder}/install`
  return shell.change(script, content)
}
