import { hash } from 'node:crypto'
import { digestOfText } from './folder-upgrade.ts'

/* What earlier packages and an earlier `windrose setup` have left in /etc/windrose. */

/** Whether a digest is that of the example windrose.yaml of a Debian package. An upgrade leaves that file in its place. */
export function isFormerExample(digest: string | undefined): boolean {
  return EXAMPLES.some((example) => example === digest)
}

const EXAMPLES = [
  // 0.1.0 to 0.4.0
  '0007491cf3a5e8f2dc51fdbe69d161fb26522266fe7f98a5db6bb5a959a5a008',
  // 0.5.0
  '8b81d66392c0dd7eb17b2cfa26f72d6d62a0c977052d374ea2d73a7e46df3490',
]

/**
 * Gives a digest in the record of `setup` today's form. 0.5.0 recorded the hash of the octets, which is another one for a file with
 * CRLF. `contents` are those that the file may have had.
 */
export function upgradeSetupDigest(recorded: string | undefined, contents: readonly Uint8Array[]): string | undefined {
  const same = contents.find((octets) => hash('sha256', octets, 'hex') === recorded)
  return same === undefined ? recorded : digestOfText(same)
}
