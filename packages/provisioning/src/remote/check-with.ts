import { hashOctets } from '../folder/file-content.ts'
import { OWN_FILE } from '../folder/layout.ts'
import type { Shell } from './shell.ts'

/**
 * Lets the program in a package check a server's configuration, and does not install that program. `unpack` is a command that unpacks the file
 * `package`, so that the program is in `files/usr`. Rejects with a CommandFailure that has the problems.
 */
export async function checkWith(shell: Shell, content: Uint8Array, unpack: string): Promise<void> {
  // The machine may allow no programs in /var/tmp.
  const script = `dir=$(mktemp -d /var/lib/windrose-check.XXXXXX); trap 'rm -rf "$dir"' EXIT; cd "$dir"; cat > package
echo "${hashOctets(content)} package" | sha256sum --check --quiet
${unpack}; rm package
home=$(echo files/usr/lib/windrose/*)
"$home/node" "$home/bin/windrose.js" check /etc/${OWN_FILE}`
  await shell.change(script, content)
}
