import { appendFileSync, existsSync } from 'node:fs'
import { join } from 'node:path'
import { describeFileError } from '@windrose/system'
import { printNote, readTextFile } from '@windrose/terminal'

/** The file that keeps the secrets of a folder out of git. */
export const IGNORE_FILE = '.gitignore'

/** These are patterns, so they also cover a machine that is added or removed later. */
const IGNORED = `# The secrets and the machines of windrose. Only gslb/ belongs in git: back the rest up elsewhere.
/operator/
/shared/
/*/windrose/
/*/redis/
/*/windrose-agent
/*/sync.json
*.token
*.key
*.private
*.pem
*.password
/windrose*.deb
/windrose*.tar.gz
`

/** Keeps the secrets of a new folder out of git. A repository's own rules stay. */
export function ignoreSecrets(dir: string, ignored: string = IGNORED): void {
  const file = join(dir, IGNORE_FILE)
  try {
    const before = existsSync(file) ? readTextFile(file) : ''
    if (!before.includes(ignored)) appendFileSync(file, before === '' ? ignored : `\n${ignored}`)
  } catch (error) {
    printNote(
      `warning: cannot write ${file} (${describeFileError(error)}). Add only gslb/ to git: the rest has secrets`,
    )
  }
}
