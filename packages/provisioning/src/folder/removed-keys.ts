import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { type FleetKeys, formatPublicKey, writerKey } from '@windrose/system'
import { readTextFile } from '@windrose/terminal'
import { type MemberChange, parseKeys } from './changes/change-machine.ts'
import type { FileEdits } from './edits/edits.ts'
import { KEY_FILE } from './layout.ts'
import type { FleetMember } from './member.ts'

/**
 * The path of a machine's list of removed keys, with one identity in a line. It keeps `fleet sync` with an outdated folder from trusting
 * them again.
 */
export const REMOVED_FILE = 'windrose/removed-keys'

/** A member with each of its public keys, as `server:fra/ns1 BASE64`. A name alone may pass on to another machine. */
export function identitiesOf(member: FleetMember, keys: FleetKeys): readonly string[] {
  const writer = writerKey(member)
  return (keys.get(writer) ?? []).map((key) => `${writer} ${formatPublicKey(key)}`)
}

/** The fleet.yaml of a machine's folder, or of its /etc. Servers without a store have none. */
export function readKeysIn(dir: string): FleetKeys {
  const file = join(dir, KEY_FILE)
  return parseKeys(file, existsSync(file) ? readTextFile(file) : '')
}

/** Reads the identities in the text of a removed-keys file. */
export function readRemoved(text: string): readonly string[] {
  return text.split('\n').filter((line) => line !== '')
}

/** Lists the keys of a member that leaves. A person who trusts such a key again takes it off the list. */
export function changeRemoved(edits: FileEdits, dir: string, { member, joins }: MemberChange): void {
  const file = join(dir, REMOVED_FILE)
  const before = readRemoved(existsSync(file) ? readTextFile(file) : '')
  const after =
    joins === undefined
      ? [...before, ...identitiesOf(member, readKeysIn(dir)).filter((identity) => !before.includes(identity))]
      : before.filter((identity) => !identity.endsWith(` ${formatPublicKey(joins.publicKey)}`))
  if (after.length !== before.length) edits.set(file, after.map((line) => `${line}\n`).join(''))
}
