import { randomBytes } from 'node:crypto'
import { findLimitProblem, hasExpired, type KeptToken } from '@windrose/config'
import { formatTokenList, readTokenList, type TokenList, withoutToken } from '@windrose/provisioning'
import { hashToken, replaceFileSync } from '@windrose/system'
import { CommandFailure, ExitCode, formatColumns, print, printNote } from '@windrose/terminal'
import { readDurationOption } from '../times.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { KEYS_REVOKE, KEYS_TOKEN, KEYS_TOKENS } from '../verbs/manage.ts'
import { withTokenFile } from './find-token-file.ts'
import { protectOutput } from './protect-output.ts'

/** `windrose keys token`: creates a token, shows it once, and stores its hash. */
export function makeToken(input: InputOf<typeof KEYS_TOKEN>): void {
  const { name, team, check, for: duration, site, service, source, network, domain } = input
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
    ...(domain && { domains: domain }),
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
  const token = randomBytes(32).toString('base64url')
  const grant = { name, role, ...(check === undefined ? {} : { check }), ...limits }
  withTokenFile(input.file, (file, isOfFleet) => {
    const { tokens, revoked } = readTokenList(file)
    if (tokens.some((known) => known.name === name)) {
      throw new CommandFailure(`${file} has a token "${name}": choose another name, and revoke the old one later`)
    }
    write(file, { tokens: [...tokens, { ...grant, sha256: hashToken(token), ...expiry }], revoked })
    protectOutput('token')
    if (role === 'register' && team === undefined && limits.networks === undefined)
      printNote('without --network, it cannot add addresses to a service whose check may send a secret')
    if (domain !== undefined)
      printNote(
        'upgrade all servers first: one that does not know --domain rejects the token file, and does not start with it',
      )
    const next = isOfFleet ? `run ${SYNC} to give it to the servers` : `all other servers need it too, as by ${SYNC}`
    printNote(`added to ${file}; ${next}. The token is not shown again:`)
    print(token)
  })
}

const SYNC = '"windrose fleet sync"'

const NAME = /^(?!\s|__proto__$)[^\p{C}\p{Zl}\p{Zp}]{1,200}$/u

function termFor(duration: string): Pick<KeptToken, 'issued' | 'expires'> {
  const ms = readDurationOption('--for', duration)
  if (ms < 1000 || ms > 3650 * 86_400_000) {
    throw new CommandFailure(`--for ${duration}: expected 1s to 3650d`, ExitCode.usage)
  }
  const now = Date.now()
  const formatSecond = (time: number): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z')
  return { issued: formatSecond(now), expires: formatSecond(now + ms) }
}

/** `windrose keys tokens` */
export function listTokens({ file }: InputOf<typeof KEYS_TOKENS>): void {
  withTokenFile(file, showTokens)
}

function showTokens(file: string): void {
  const rows = readTokenList(file).tokens.map((token) => {
    const { name, role, check = '', expires = '' } = token
    return [name, role, check, hasExpired(token, Date.now()) ? `${expires} (expired)` : expires, formatLimits(token)]
  })
  print(formatColumns(['NAME', 'ROLE', 'CHECK', 'EXPIRES', 'LIMITS'], rows))
}

/** `team shop; site fra, iad; network 192.0.2.0/24` */
function formatLimits(token: KeptToken): string {
  const { team, sites: site, services: service, sources: source, networks: network, domains: domain } = token
  return Object.entries({ team: team === undefined ? undefined : [team], site, service, source, network, domain })
    .flatMap(([kind, values]) => (values === undefined ? [] : `${kind} ${values.join(', ')}`))
    .join('; ')
}

/** `windrose keys revoke` */
export function revokeToken({ name, file: given }: InputOf<typeof KEYS_REVOKE>): void {
  withTokenFile(given, (file, isOfFleet) => {
    const list = readTokenList(file)
    if (!list.tokens.some((token) => token.name === name)) {
      const hint = isOfFleet ? `. If it was made on a server, run ${SYNC} first` : ''
      throw new CommandFailure(`${file} has no token "${name}"${hint}`)
    }
    write(file, withoutToken(list, name))
    printNote(
      isOfFleet
        ? `revoked in ${file}, but the servers accept it until you run ${SYNC}`
        : `revoked: a server that reads this ${file} refuses it at once, and so do all servers that share a store with it`,
    )
  })
}

function write(file: string, list: TokenList): void {
  try {
    replaceFileSync(file, formatTokenList(list))
  } catch (error) {
    throw new CommandFailure(`cannot write ${file}: ${(error as Error).message}`)
  }
}
