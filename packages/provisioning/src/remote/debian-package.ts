import { asFailure, CommandFailure } from '@windrose/terminal'
import { hashOctets } from '../folder/file-content.ts'
import { WAIT_FOR_APT } from '../setup/system-programs.ts'
import { checkWith } from './check-with.ts'
import type { Offer, Package } from './offer.ts'
import type { Shell } from './shell.ts'

/** Returns the package in a .deb file. Undefined for any other file. */
export function asDebianPackage(content: Buffer): Package | undefined {
  if (!String(content.subarray(0, 32)).startsWith('!<arch>\ndebian-binary')) return undefined
  return {
    offerTo: (shell) => offerPackage(shell, content),
    checkOn: (shell) => checkWith(shell, content, `${PROVIDE_LIBATOMIC}\ndpkg-deb --extract package files`),
    installOn: (shell, offer) => installPackage(shell, content, offer),
  }
}

/** The machine reads the package's fields, which come first in it, because the operator's computer may have no dpkg. */
export async function offerPackage(shell: Shell, content: Uint8Array): Promise<Offer> {
  const script = `command -v dpkg-deb > /dev/null || { echo "it has no dpkg, so name the archive with --package" >&2; exit 1; }
file=$(mktemp); trap 'rm -f "$file"' EXIT; cat > "$file"
set -- $(dpkg-deb --show --showformat='\${Package} \${Architecture} \${Version}' "$file") "$(dpkg --print-architecture)"
[ $# = 4 ]
set -- "$@" $(dpkg-query --show --showformat='\${db:Status-Status} \${Version}' windrose 2> /dev/null || true)
if dpkg --compare-versions "$3" lt "$6"; then echo downgrade "$@"; else echo upgrade "$@"; fi`
  // A machine that cannot take a package must still learn of a lost member.
  const said = await shell.read(script, content.subarray(0, 2 ** 18)).catch(asFailure)
  if (said instanceof CommandFailure)
    return {
      version: '',
      installed: '',
      effect: 'upgrade',
      problem: `dpkg cannot read the package there: ${said.message}`,
    }
  const [direction, name, architecture, version = '', own, state, installed = ''] = String(said).trim().split(' ')
  const misfit = [own, 'all'].includes(architecture)
    ? undefined
    : `it needs the package for ${own}, not ${architecture}`
  const problem = name === 'windrose' ? misfit : `the package is ${name}, not windrose`
  if (state === 'installed' && version === installed) return { version, installed, effect: 'none', problem }
  return { version, installed, effect: direction === 'downgrade' ? direction : 'upgrade', problem }
}

/** The package's Node.js needs this library for the check, which comes before apt would install it. */
const PROVIDE_LIBATOMIC = `provide() { DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install --yes --no-remove ${WAIT_FOR_APT} libatomic1; }
PATH=$PATH:/sbin ldconfig --print-cache | grep --quiet libatomic.so.1 || provide || { apt-get update; provide; }`

/** The package's scripts replace the running processes. */
function installPackage(shell: Shell, content: Uint8Array, { effect }: Offer): Promise<string> {
  const options = `--yes --no-remove ${WAIT_FOR_APT} -oDpkg::Options::=--force-confold${effect === 'downgrade' ? ' --allow-downgrades' : ''}`
  const script = `file=$(mktemp /var/tmp/windrose-XXXXXX.deb); trap 'rm -f "$file"' EXIT; chmod 644 "$file"; cat > "$file"
echo "${hashOctets(content)} $file" | sha256sum --check --quiet
export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
apt-get install --simulate ${options} "$file" > /dev/null 2>&1 || apt-get update || true
apt-get install ${options} "$file"`
  return shell.change(script, content)
}
