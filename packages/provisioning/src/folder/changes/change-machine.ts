import type { KeyObject } from 'node:crypto'
import { join } from 'node:path'
import { type FleetKeys, readFleetKeys, readWriterKey, writerKey } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { AGENT_FILE } from '../agent-file.ts'
import { addItem, removeItem } from '../edits/edit-yaml.ts'
import { type FileEdits, parseSettings, storeUrlsOf } from '../edits/edits.ts'
import { KEY_FILE, OWN_FILE } from '../layout.ts'
import { type FleetMember, formatKeyFile, machineOf, machineUserOf, randomSecret } from '../member.ts'
import { formatStore } from '../own-values.ts'
import { ADMINISTRATOR, ADMINISTRATOR_FILE, formatAdministrator, formatUser, STORE_FILE } from '../store-files.ts'

/** A member that joins or leaves the fleet. All of it is public. */
export interface MemberChange {
  readonly member: FleetMember
  /** Undefined if it leaves. */
  readonly joins?: { readonly publicKey: KeyObject; readonly passwordHash: string } | undefined
  /** The URL of its store, if it has one. */
  readonly store?: string | undefined
}

/**
 * Works a change into the files of another machine: its folder from `init`, or its /etc. Only the lines about that member change, so
 * keys and passwords that were rotated on the machine stay. Doing it twice changes nothing more.
 */
export function changeMachine(edits: FileEdits, dir: string, change: MemberChange): void {
  const keys = join(dir, KEY_FILE)
  const own = join(dir, OWN_FILE)
  const store = join(dir, STORE_FILE)
  edits.change(keys, (text) => changeKeys(keys, text, change))
  edits.change(store, (text) => {
    if (findRedisUser(text, ADMINISTRATOR) !== undefined) return changeUsers(text, change)
    const password = randomSecret()
    edits.addSecret(join(dir, ADMINISTRATOR_FILE), `${password}\n`, store)
    return changeUsers(addLine(text, formatAdministrator(password)), change)
  })
  edits.change(own, (text) => changeStores(own, text, change))
  for (const file of [AGENT_FILE, `default/${AGENT_FILE}`])
    edits.change(join(dir, file), (text) => changeOptions(text, change.store, change.joins !== undefined))
}

/** The rules of a user in redis.conf. */
export function findRedisUser(text: string, user: string): string | undefined {
  return new RegExp(`^user ${user} (.*)`, 'm').exec(text)?.[1]
}

/** Reads a file in the format of fleet.yaml. Throws a CommandFailure. */
export function parseKeys(file: string, text: string): FleetKeys {
  const read = readFleetKeys(text)
  if ('problem' in read) throw new CommandFailure(`${file}: ${read.problem}. Correct it first; nothing has changed`)
  return read
}

/** The text of fleet.yaml with a member's key added or removed. */
export function changeKeys(file: string, text: string, { member, joins }: MemberChange): string {
  const keys = new Map(parseKeys(file, text))
  const writer = writerKey(member)
  // The two would share a Redis user.
  const namesake = keys
    .keys()
    .find((known) => known !== writer && machineOf(readWriterKey(known)!) === machineOf(member))
  if (namesake !== undefined && !keys.has(writer))
    throw new CommandFailure(
      `${file} has ${namesake}, and not ${writer}: ${joins === undefined ? 'name that' : 'remove that first'}; nothing has changed`,
    )
  if (joins === undefined) return keys.delete(writer) ? formatKeyFile(keys) : text
  const known = keys.get(writer)
  if (known === undefined) return formatKeyFile(keys.set(writer, [joins.publicKey]))
  if (known.some((key) => key.equals(joins.publicKey))) return text
  throw new CommandFailure(
    `${file} has another key for ${writer}: remove that machine first, or give the new one another name`,
  )
}

/** The text of redis.conf with a member's user added or removed. */
export function changeUsers(text: string, { member, joins }: MemberChange): string {
  const user = machineUserOf(machineOf(member))
  if (joins === undefined) return text.replace(new RegExp(`^user ${user} .*\n?`, 'm'), '')
  if (findRedisUser(text, user) !== undefined) return text
  return addLine(text, formatUser(member, joins.passwordHash, /~windrose:\{([\w.-]+)\}/.exec(text)?.[1]))
}

function addLine(text: string, line: string): string {
  return `${text.trimEnd()}\n${line}\n`
}

/** The text of windrose.yaml with a member's store added or removed. */
export function changeStores(file: string, text: string, { joins, store }: MemberChange): string {
  if (store === undefined) return text
  const settings = parseSettings(file, text)
  const index = storeUrlsOf(settings).indexOf(store)
  const name = settings.health?.name
  if (joins === undefined) return removeItem(text, ['health', 'stores'], index)
  return index < 0 && name !== undefined ? addItem(text, ['health', 'stores'], formatStore(store, name)) : text
}

/** The text of an agent's options with a store added or removed. */
export function changeOptions(text: string, store: string | undefined, isAdded: boolean): string {
  if (store === undefined) return text
  const option = `--store ${store} `
  if (!isAdded) return text.replace(option, '')
  return text.includes(option) ? text : text.replace(/^[^#\n]*?(?=--store )/m, (before) => before + option)
}
