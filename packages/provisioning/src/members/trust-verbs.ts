import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { changeUser } from '@windrose/store'
import { readPublicKey, readWriterKey, realDisk } from '@windrose/system'
import { CommandFailure, ExitCode, print, readTextFile } from '@windrose/terminal'
import { changeMachine, findRedisUser, type MemberChange } from '../folder/changes/change-machine.ts'
import { FileEdits } from '../folder/edits/edits.ts'
import { KEY_FILE } from '../folder/layout.ts'
import { machineOf, machineUserOf } from '../folder/member.ts'
import { invalid, readLabel, withPort } from '../folder/read-answers.ts'
import { readCertificate } from '../folder/read-folder.ts'
import { changeRemoved } from '../folder/removed-keys.ts'
import { ADMINISTRATOR, ADMINISTRATOR_FILE, STORE_FILE } from '../folder/store-files.ts'

interface DistrustInput {
  readonly dir: string
  readonly member: string
  readonly store?: string
}

interface TrustInput extends DistrustInput {
  readonly key: string
  readonly passwordHash: string
}

/** `windrose fleet trust`. */
export function trust(input: TrustInput): Promise<void> {
  const publicKey = readPublicKey(input.key)
  const { passwordHash } = input
  if (publicKey === undefined) throw invalid('key', input.key, 'expected 32 bytes in base64')
  if (!/^[\da-f]{64}$/.test(passwordHash)) throw invalid('hash', passwordHash, 'expected 64 hexadecimal digits')
  return changeThisMachine(input, { publicKey, passwordHash })
}

/** `windrose fleet distrust`. */
export function distrust(input: DistrustInput): Promise<void> {
  return changeThisMachine(input, undefined)
}

async function changeThisMachine({ dir, store, ...input }: DistrustInput, joins: MemberChange['joins']): Promise<void> {
  const member = readWriterKey(input.member)
  if (member === undefined) throw invalid('member', input.member, 'expected server:VANTAGE/NAME or agent:VANTAGE/agent')
  const user = machineUserOf(readLabel('machine', machineOf(member)))
  if (store !== undefined && !/^rediss:\/\/(\[[\da-f:.]+\]|[\d.]+):\d+$/.test(store))
    throw invalid('store', store, 'expected rediss://ADDRESS:PORT')
  if (!existsSync(join(dir, KEY_FILE)))
    throw new CommandFailure(
      `cannot find ${join(dir, KEY_FILE)}: run this as root on a server or agent, or name its folder with --dir`,
    )
  const edits = new FileEdits()
  changeRemoved(edits, dir, { member, joins })
  changeMachine(edits, dir, { member, joins, store })
  edits.write()
  for (const file of edits.files) print(`wrote ${file}`)
  if (edits.files.includes(join(dir, ADMINISTRATOR_FILE)))
    print(
      'the store here had no administrator, and takes the change when it restarts: systemctl restart redis-server@windrose',
    )
  else if (existsSync(join(dir, STORE_FILE))) await changeRunningStore(dir, user)
  else if (edits.files.length === 0) print('nothing to change')
}

/** Makes the running store agree with its file about one user. */
async function changeRunningStore(dir: string, user: string): Promise<void> {
  const text = readTextFile(join(dir, STORE_FILE))
  const setting = (key: string): string => new RegExp(`^${key} +"?-?([^\\s"]+)`, 'm').exec(text)?.[1] ?? ''
  const access = {
    url: `rediss://${withPort(setting('bind'), Number(setting('tls-port')))}`,
    username: ADMINISTRATOR,
    passwordFile: join(dir, ADMINISTRATOR_FILE),
    caFile: join(dir, 'windrose/ca.crt'),
    // Behind NAT, the certificate does not have the address that the store listens on.
    serverName: readCertificate(join(dir, 'redis/windrose.crt'))?.hosts[0],
  }
  const rules = findRedisUser(text, user)
  try {
    await changeUser(realDisk, access, user, rules)
  } catch (error) {
    throw new CommandFailure(
      `the store at ${access.url} did not take the change (${(error as Error).message}). Its file has it: systemctl restart redis-server@windrose`,
      ExitCode.unreachable,
    )
  }
  print(`the store at ${access.url} ${rules === undefined ? 'no longer has' : 'has'} the user ${user}`)
}
