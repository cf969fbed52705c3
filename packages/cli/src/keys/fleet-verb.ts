import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatFleetKeys, readFleetKeys, readText, readWriterKey, replaceFileSync } from '@windrose/system'
import { CommandFailure, ExitCode, printNote } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { KEYS_FLEET } from '../verbs/manage.ts'

/** Creates an Ed25519 key for every named member without one, and adds the public keys to fleet.yaml in the same directory. */
export function makeFleetKeys({ servers, agent: agents, dir, rotate }: InputOf<typeof KEYS_FLEET>): void {
  const members = [...servers.map((name) => `server:${name}`), ...agents.map((name) => `agent:${name}`)]
  if (members.length === 0)
    throw new CommandFailure('no member given: name a server or --agent as VANTAGE/NAME', ExitCode.usage)
  for (const member of members) {
    const name = member.slice(member.indexOf(':') + 1)
    if (readWriterKey(member) === undefined) {
      throw new CommandFailure(`invalid name "${name}": expected VANTAGE/NAME, such as ams/ns1`, ExitCode.usage)
    }
  }
  if (existsSync(dir) && readdirSync(dir).some((name) => /^K.*\.private$/.test(name))) {
    printNote(
      `warning: ${dir} has DNSSEC keys, which go to every server; fleet keys must not. Move them out before you copy it`,
    )
  }
  const fleetFile = join(dir, 'fleet.yaml')
  const keys = new Map(readKnown(fleetFile))
  try {
    mkdirSync(dir, { recursive: true })
    for (const member of new Set(members)) {
      const known = keys.get(member) ?? []
      if (known.length > 0 && !rotate) printNote(`${member} already has a key: use --rotate to add another`)
      else keys.set(member, [...known, makeKey(dir, member)])
    }
    replaceFileSync(fleetFile, `# Public keys of the fleet, made by "windrose keys fleet"\n${formatFleetKeys(keys)}`)
  } catch (error) {
    throw new CommandFailure(`cannot write to ${dir}: ${(error as Error).message}`)
  }
  printNote(`wrote ${fleetFile}: copy it to every server (health.keys) and agent (--keys)`)
  printNote('move each private key to its own machine (health.signing_key, --signing-key)')
  printNote('and give it to the user that runs the server or agent there, such as: chown windrose FILE')
  if (rotate)
    printNote(
      'sign with a new key only when every machine has the new fleet.yaml, then remove the old public key from it',
    )
}

function readKnown(file: string): ReadonlyMap<string, readonly KeyObject[]> {
  if (!existsSync(file)) return new Map()
  const known = readFleetKeys(readText(file))
  if ('problem' in known) throw new CommandFailure(`${file}: ${known.problem}`)
  return known
}

/** Writes a private key to the first free file name, and returns the public key. */
function makeKey(dir: string, member: string): KeyObject {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519')
  const name = member.replaceAll(/[:/]/g, '-')
  for (let i = 1; ; i++) {
    const file = join(dir, i === 1 ? `${name}.pem` : `${name}.${i}.pem`)
    if (existsSync(file)) continue
    writeFileSync(file, privateKey.export({ format: 'pem', type: 'pkcs8' }), { mode: 0o600, flag: 'wx' })
    printNote(`wrote ${file}`)
    return publicKey
  }
}
