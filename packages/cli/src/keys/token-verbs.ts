import { randomBytes } from 'node:crypto'
import { existsSync, fchmodSync, fstatSync } from 'node:fs'
import type { TokenLimits } from '@windrose/config'
import { findLimitProblem, hasExpired, hashToken, type KeptToken, printTokens, readTokens } from '@windrose/config'
import { readText, replaceFileSync } from '@windrose/system'
import { CommandFailure, ExitCode, print, printNote, surroundings, table } from '@windrose/terminal'
import { readDurationOption } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { KEYS_REVOKE, KEYS_TOKEN, KEYS_TOKENS } from '../verbs/manage.ts'
import { findTokenFile } from './find-token-file.ts'

/** `windrose keys token`: creates a token, shows it once, and stores its hash. */
export function makeToken(input: InputOf<typeof KEYS_TOKEN>): void {
  const { name, team, check, for: duration, site, service, source, network } = input
  const role = input.role ?? (team === undefined ? undefined : 'administer')
  if (role === undefined) {
    throw new CommandFailure('the token has no role: add --role, such as --role read, or --team NAME', ExitCode.usage)
  }
  const limits = {
    ...(team !== undefined && { team }),
    ...(site && { sites: site }),
    ...(service && { services: service }),
    ...(source && { sources: source }),
    ...(network && { networks: network }),
  }
  if (!NAME.test(name)) {
    const message = `invalid name ${JSON.stringify(name)}: expected 1 to 200 visible characters, such as alice or grafana`
    throw new CommandFailure(message, ExitCode.usage)
  }
  const expiry = duration === undefined ? {} : termFor(duration)
  if ((role === 'push') !== (check !== undefined)) {
    const message = role === 'push' ? 'the role push needs --check NAME' : `--check is for the role push, not ${role}`
    throw new CommandFailure(message, ExitCode.usage)
  }
  const problem = findLimitProblem({ role, ...limits })
  if (problem !== undefined) throw new CommandFailure(problem, ExitCode.usage)
  const file = input.file ?? findTokenFile()
  const kept = readKept(file)
  if (kept.some((one) => one.name === name)) {
    throw new CommandFailure(`${file} has a token "${name}": choose another name, and revoke the old one later`)
  }
  const token = randomBytes(32).toString('base64url')
  const grant = { name, role, ...(check === undefined ? {} : { check }), ...limits }
  write(file, [...kept, { ...grant, sha256: hashToken(token), ...expiry }])
  protectOutput()
  if (role === 'register' && team === undefined) printNote(warnOfChecks(limits))
  printNote(`added to ${file}; copy that file to "control.tokens" of every other server. The token is not shown again:`)
  print(token)
}

/** The shell usually creates the file of `> FILE` readable by everybody. One that has content is a log, and keeps its mode. */
function protectOutput(): void {
  const { stdout } = surroundings()
  if (!('fd' in stdout) || typeof stdout.fd !== 'number') return
  const output = fstatSync(stdout.fd)
  if (!output.isFile() || (output.mode & 0o004) === 0) return
  if (output.size === 0) {
    try {
      fchmodSync(stdout.fd, output.mode & 0o740)
      printNote('only the owner and the group of the output file can read it now')
      return
    } catch {
      // It belongs to another user, or its file system has no modes.
    }
  }
  printNote('warning: the token goes to a world-readable file; run: chmod o-r FILE')
}

function warnOfChecks(limits: TokenLimits): string {
  const warning = "warning: anyone who registers an address receives its check, with the check's secret"
  return limits.networks === undefined ? `${warning}; limit the addresses with --network` : warning
}

const NAME = /^(?!\s|__proto__$)[^\p{C}\p{Zl}\p{Zp}]{1,200}$/u

function termFor(duration: string): Pick<KeptToken, 'issued' | 'expires'> {
  const ms = readDurationOption('--for', duration)
  if (ms < 1000 || ms > 3650 * 86_400_000) {
    throw new CommandFailure(`--for ${duration}: expected 1s to 3650d`, ExitCode.usage)
  }
  const now = Date.now()
  const printSecond = (time: number): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z')
  return { issued: printSecond(now), expires: printSecond(now + ms) }
}

/** `windrose keys tokens` */
export function listTokens({ file = findTokenFile() }: InputOf<typeof KEYS_TOKENS>): void {
  const rows = readKept(file).map((token) => {
    const { name, role, check = '', expires = '' } = token
    return [name, role, check, hasExpired(token, Date.now()) ? `${expires} (expired)` : expires, printLimits(token)]
  })
  print(table(['NAME', 'ROLE', 'CHECK', 'EXPIRES', 'LIMITS'], rows))
}

/** `team shop; site fra, iad; network 192.0.2.0/24` */
function printLimits({ team, sites: site, services: service, sources: source, networks: network }: KeptToken): string {
  return Object.entries({ team: team === undefined ? undefined : [team], site, service, source, network })
    .flatMap(([kind, values]) => (values === undefined ? [] : `${kind} ${values.join(', ')}`))
    .join('; ')
}

/** `windrose keys revoke` */
export function revokeToken({ name, file = findTokenFile() }: InputOf<typeof KEYS_REVOKE>): void {
  const kept = readKept(file)
  const left = kept.filter((one) => one.name !== name)
  if (left.length === kept.length) throw new CommandFailure(`${file} has no token "${name}"`)
  write(file, left)
  printNote(
    `revoked: a server that reads this ${file} refuses it at once, and so do all servers that share a store with it`,
  )
}

function readKept(file: string): readonly KeptToken[] {
  if (!existsSync(file)) return []
  const kept = readTokens(readText(file))
  if ('problem' in kept) throw new CommandFailure(`${file}: ${kept.problem}`)
  return kept
}

function write(file: string, tokens: readonly KeptToken[]): void {
  try {
    replaceFileSync(
      file,
      `# Tokens of the control API, by their hashes. Made by "windrose keys token"\n${printTokens(tokens)}`,
    )
  } catch (error) {
    throw new CommandFailure(`cannot write ${file}: ${(error as Error).message}`)
  }
}
