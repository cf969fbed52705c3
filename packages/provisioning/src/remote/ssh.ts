import { execFile } from 'node:child_process'
import { lookup } from 'node:dns/promises'
import { CommandFailure, ExitCode, endProgress, surroundings } from '@windrose/terminal'

/** A word for sh. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`
}

/**
 * Runs scripts as root on one machine, through the user's own `ssh`. Other users of both computers can read a script in the list of
 * processes, so secrets travel only as input and output. The methods reject with a CommandFailure.
 */
export class Shell {
  readonly #destination: readonly string[]

  constructor(destination: readonly string[]) {
    this.#destination = destination
  }

  /** Returns the output of a script that changes nothing. */
  async read(script: string, input?: Uint8Array): Promise<Buffer> {
    return (await this.#run(script, input)).stdout
  }

  /**
   * Returns the last lines of the output. The machine keeps the output until the script has ended, so that a lost connection cannot
   * break a pipe, and stop apt or `windrose setup` half way.
   */
  async change(script: string, input?: Uint8Array): Promise<string> {
    const kept = `set +e\nsaid=$(exec 2>&1; set -e\n${script}\n)\ncode=$?; printf "%s\\n" "$said" >&2; exit $code`
    return lastLines((await this.#run(kept, input)).stderr)
  }

  async #run(script: string, input: Uint8Array | undefined): Promise<Outcome> {
    const outcome = await runSsh([...this.#destination, asRoot(script)], input)
    const start = outcome.stdout.indexOf(MARK)
    if (outcome.code === 0 && start >= 0)
      return { ...outcome, stdout: outcome.stdout.subarray(start + MARK.length + 1) }
    if (outcome.code === LOCKED)
      throw new CommandFailure('a step of another sync still runs there: wait for its end', ExitCode.unreachable)
    const isUnreachable = start < 0 || outcome.code === SSH_FAILED
    const what = isUnreachable ? `"ssh ${this.#destination.at(-1)}" failed` : `a command ended with ${outcome.code}`
    throw new CommandFailure(
      `${what}:${lastLines(outcome.stderr)}`,
      isUnreachable ? ExitCode.unreachable : ExitCode.refused,
    )
  }
}

/**
 * Logs in to the first of `hosts` that ssh can resolve: as the user of the configuration, and else as root. It leaves out a host that
 * the configuration leads to one of the `forbidden` addresses. Rejects with a CommandFailure.
 */
export async function openShell(hosts: readonly string[], forbidden: readonly string[] = []): Promise<Shell> {
  let reason = `your configuration of ssh leads ${hosts[0]} to a lost machine`
  for (const host of hosts) {
    if (forbidden.length > 0 && (await addressesOf(host)).some((one) => forbidden.includes(one))) continue
    const tried = await logIn(host, ['-oBatchMode=yes'])
    const mayAsk = typeof tried === 'string' && NEEDS_ANSWER.test(tried) && surroundings().stdin.isTTY
    const shell = mayAsk ? await inTurn(() => logIn(host, [])) : tried
    if (shell instanceof Shell) return shell
    reason = shell
    if (!reason.includes(UNRESOLVED)) break
  }
  const advice = reason.includes(UNRESOLVED)
    ? `\n  Give it a "Host ${hosts[0]}" with its "HostName" in ~/.ssh/config.`
    : reason.includes('sudo')
      ? '\n  The login must be root, or have sudo without a password.'
      : ''
  throw new CommandFailure(reason + advice, ExitCode.unreachable)
}

/** Returns the reason if it fails. */
async function logIn(host: string, options: readonly string[]): Promise<Shell | string> {
  const attempt = (destination: string): Promise<Shell | string> => {
    const shell = new Shell([...options, ...OPTIONS, '--', destination])
    return shell.read('true').then(
      () => shell,
      ({ message }: Error) => message,
    )
  }
  const own = await attempt(host)
  if (own instanceof Shell || host.includes('@') || !/Permission denied|Too many authentication|sudo/.test(own))
    return own
  const root = await attempt(`root@${host}`)
  return root instanceof Shell ? root : own
}

let lastTurn: Promise<unknown> = Promise.resolve()

/** The terminal can show the question of only one ssh at a time. */
function inTurn<T>(ask: () => Promise<T>): Promise<T> {
  endProgress()
  const turn = lastTurn.then(ask)
  lastTurn = turn
  return turn
}

/** Empty for a name that only a jump host can resolve. */
async function addressesOf(host: string): Promise<readonly string[]> {
  const name = /^hostname (.*)/m.exec(String((await runSsh(['-G', '--', host])).stdout))?.[1] ?? host
  return (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address)
}

/** The lock lets a new run wait for the last step of one that was killed. A login script may print something before the mark. */
function asRoot(script: string): string {
  // Any user who can read the lock's file could hold it.
  const withSudo = 'umask 077; [ "$(id -u)" = 0 ] || set -- sudo -n "$@"; exec "$@"'
  const start = `echo ${MARK}; cd /; umask 022; unset WINDROSE_API WINDROSE_TOKEN WINDROSE_TOKEN_FILE`
  return `sh -c ${quote(withSudo)} sh flock -o -w 120 -E ${LOCKED} /run/windrose-sync.lock sh -ec ${quote(`${start}\n${script}`)}`
}

interface Outcome {
  readonly code: number
  readonly stdout: Buffer
  readonly stderr: string
}

function runSsh(args: readonly string[], input?: Uint8Array): Promise<Outcome> {
  const options = {
    encoding: 'buffer',
    maxBuffer: SSH_LIMITS.megabytes * 2 ** 20,
    timeout: SSH_LIMITS.minutes * 60_000,
  } as const
  return new Promise((resolve) => {
    const { stdin } = execFile('ssh', args, options, (error, stdout, stderr) => {
      const code = error === null ? 0 : error.code
      if (typeof code === 'number' && !error?.killed) return resolve({ code, stdout, stderr: String(stderr) })
      const limits = `it was stopped, or went past ${SSH_LIMITS.minutes} minutes or ${SSH_LIMITS.megabytes} MiB of output`
      resolve({
        code: SSH_FAILED,
        stdout,
        stderr: code === 'ENOENT' ? 'this computer has no ssh: install OpenSSH' : limits,
      })
    })
    // A script that fails does not read its input, and its exit code tells why.
    stdin?.on('error', () => undefined).end(input)
  })
}

function lastLines(text: string): string {
  const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== '')
  return lines
    .slice(-20)
    .map((line) => `\n  ${line.slice(0, 1000)}`)
    .join('')
}

/** For one command. */
export const SSH_LIMITS = { minutes: 30, megabytes: 512 } as const
const OPTIONS = [
  '-T',
  '-oConnectTimeout=20',
  '-oServerAliveInterval=20',
  '-oClearAllForwardings=yes',
  '-oRemoteCommand=none',
]
const MARK = 'windrose-output'
const NEEDS_ANSWER = /Host key verification failed|Permission denied/
const UNRESOLVED = 'Could not resolve hostname'
const SSH_FAILED = 255
const LOCKED = 75
