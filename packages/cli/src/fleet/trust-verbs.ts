import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { changeUser } from '@windrose/store'
import { readPublicKey, readWriterKey, realDisk } from '@windrose/system'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { machineOf } from '../init/member.ts'
import { userOf } from '../init/print-configuration.ts'
import { invalid, readLabel, withPort } from '../init/read-answers.ts'
import { ADMINISTRATOR, ADMINISTRATOR_FILE, STORE_FILE } from '../init/store-files.ts'
import { print } from '../output.ts'
import { readTextFile } from '../read-text-file.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { FLEET_DISTRUST, FLEET_TRUST } from '../verbs/fleet.ts'
import { type Change, changeMachine, findUser, KEY_FILE } from './change-machine.ts'
import { Edits } from './edits.ts'
import { readCertificate } from './read-folder.ts'
import { changeRemoved } from './removed-keys.ts'

/** `windrose fleet trust`. */
export function trust(input: InputOf<typeof FLEET_TRUST>): Promise<void> {
  const [publicKey, { passwordHash }] = [readPublicKey(input.key), input]
  if (publicKey === undefined) throw invalid('key', input.key, 'expected 32 bytes in base64')
  if (!/^[\da-f]{64}$/.test(passwordHash)) throw invalid('hash', passwordHash, 'expected 64 hexadecimal digits')
  return changeThisMachine(input, { publicKey, passwordHash })
}

/** `windrose fleet distrust`. */
export function distrust(input: InputOf<typeof FLEET_DISTRUST>): Promise<void> {
  return changeThisMachine(input, undefined)
}

async function changeThisMachine(
  { dir, store, ...input }: InputOf<typeof FLEET_DISTRUST>,
  joins: Change['joins'],
): Promise<void> {
  const member = readWriterKey(input.member)
  if (member === undefined) throw invalid('member', input.member, 'expected server:VANTAGE/NAME or agent:VANTAGE/agent')
  const user = userOf(readLabel('machine', machineOf(member)))
  if (store !== undefined && !/^rediss:\/\/(\[[\da-f:.]+\]|[\d.]+):\d+$/.test(store))
    throw invalid('store', store, 'expected rediss://ADDRESS:PORT')
  if (!existsSync(join(dir, KEY_FILE)))
    throw new CommandFailure(
      `cannot find ${join(dir, KEY_FILE)}: run this as root on a server or agent, or name its folder with --dir`,
    )
  const edits = new Edits()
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
  const rules = findUser(text, user)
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
