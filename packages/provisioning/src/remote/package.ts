import { readFileSync, statSync } from 'node:fs'
import { describeFileError } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { asArchive } from './archive.ts'
import { asDebianPackage } from './debian-package.ts'
import type { Package } from './offer.ts'
import { SSH_LIMITS } from './ssh-session.ts'

/** Reads the file of `--package`. Throws a CommandFailure. */
export function readPackage(file: string): Package {
  try {
    const info = statSync(file)
    if (!info.isFile() || info.size > SSH_LIMITS.megabytes * 2 ** 20)
      throw new Error(`expected a file of at most ${SSH_LIMITS.megabytes} MiB`)
    const content = readFileSync(file)
    const read = asDebianPackage(content) ?? asArchive(content)
    if (read === undefined) throw new Error("it is not a Debian package, nor windrose's archive for Linux")
    return read
  } catch (error) {
    throw new CommandFailure(
      `cannot use ${file}: ${describeFileError(error)}. Name windrose's .deb file, or its linux .tar.gz file, with --package`,
    )
  }
}
