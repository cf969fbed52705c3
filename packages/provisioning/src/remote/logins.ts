import {
  asFailure,
  askSecret,
  CommandFailure,
  ExitCode,
  endProgress,
  printNote,
  surroundings,
} from '@windrose/terminal'
import type { NewAddresses } from '../folder/edits/replace-addresses.ts'
import { findRoutes, type SshRoute } from './routes.ts'
import { Shell } from './shell.ts'
import { lastLines, quoteForShell, type Reply, ReplyMark, SSH_LIMITS, SshSession } from './ssh-session.ts'

/** Runs `work` with connections that last until it ends. */
export async function withLogins<T>(work: (logins: Logins) => Promise<T>): Promise<T> {
  using logins = new Logins()
  return await work(logins)
}

/** One connection to each machine, through the user's own `ssh`. Firewalls limit logins, and a key may need a touch for each. */
export class Logins {
  readonly #shells = new Map<string, Shell>()
  /** It stays in memory, and reaches sudo as its input. */
  #password: string | undefined
  #lastTurn: Promise<unknown> = Promise.resolve()

  /**
   * Logs in to the first of `hosts` that ssh can resolve: as the user of the configuration, and else as root. It leaves out a host that
   * the configuration leads to one of the `forbidden` addresses, and never contacts a `former` one. Rejects with a
   * CommandFailure.
   */
  async open(hosts: readonly string[], forbidden: readonly string[] = [], former: NewAddresses = {}): Promise<Shell> {
    const known = this.#shells.get(hosts.join(' '))
    if (known?.isOpen) return known
    let reason = `your configuration of ssh leads ${hosts[0]} to a lost machine`
    for (const host of hosts) {
      const [first, ...others] = await findRoutes(host, forbidden, former)
      if (first === undefined) continue
      let tried = await this.#logIn(first, false)
      for (const route of others) {
        if (tried instanceof Shell || !NEEDS_ANSWER.test(tried)) break
        const next = await this.#logIn(route, false)
        if (next instanceof Shell) tried = next
      }
      const mayAsk = typeof tried === 'string' && NEEDS_ANSWER.test(tried) && surroundings().stdin.isTTY
      const shell = mayAsk ? await this.#logIn(first, true) : tried
      if (shell instanceof Shell) {
        this.#shells.set(hosts.join(' '), shell)
        return shell
      }
      reason = shell
      if (!reason.includes(UNRESOLVED)) break
    }
    const advice = reason.includes(UNRESOLVED)
      ? `\n  Give it a "Host ${hosts[0]}" with its "HostName" in ~/.ssh/config.`
      : reason.includes('sudo')
        ? '\n  The login must be root, or have sudo. If sudo wants a password, run this on a terminal.'
        : ''
    throw new CommandFailure(reason + advice, ExitCode.unreachable)
  }

  [Symbol.dispose](): void {
    for (const shell of this.#shells.values()) shell.close()
  }

  /** Returns the reason if it fails. With `mayAsk`, ssh may put its own questions. */
  async #logIn({ host, options }: SshRoute, mayAsk: boolean): Promise<Shell | string> {
    const attempt = (destination: string): Promise<Shell | string> => {
      const connect = (): Promise<SshSession> => this.#connect(destination, options, mayAsk)
      return connect().then(
        (session) => new Shell(destination, session, connect),
        (error: unknown) => asFailure(error).message,
      )
    }
    const own = await attempt(host)
    if (own instanceof Shell || host.includes('@') || !/Permission denied|Too many authentication|sudo/.test(own))
      return own
    const root = await attempt(`root@${host}`)
    return root instanceof Shell ? root : own
  }

  /** Resolves with a shell of root. Rejects with a CommandFailure. */
  async #connect(destination: string, options: readonly string[], mayAsk: boolean): Promise<SshSession> {
    const mark = new ReplyMark()
    const start = async () => {
      const session = new SshSession([
        ...(mayAsk ? [] : ['-oBatchMode=yes']),
        ...OPTIONS,
        ...options,
        '--',
        destination,
      ])
      return {
        session,
        reply: await session.exchange(becomeRoot(mark), mark, mayAsk ? undefined : SSH_LIMITS.loginMinutes),
      }
    }
    const { session, reply: first } = await (mayAsk ? this.#inTurn(start) : start())
    const needsPassword = first.word === 'refused' && surroundings().stdin.isTTY
    // The machines take turns, so that a slip counts as a failed login on only one.
    const reply = (needsPassword && (await this.#inTurn(() => this.#givePassword(session, destination)))) || first
    if (reply.word === 'root') return session
    session.close()
    throw new CommandFailure(`"ssh ${destination}" failed:${lastLines(reply.output)}`, ExitCode.unreachable)
  }

  /** Resolves with the last reply of sudo, or with undefined if the user has no password. */
  async #givePassword(session: SshSession, destination: string): Promise<Reply | undefined> {
    const mark = new ReplyMark()
    let sent = withSudo(`-S -p ${mark.text('password')}`, mark)
    for (let isFirst = true; this.#password !== ''; isFirst = false) {
      const reply = await session.exchange(sent, mark)
      if (reply.word !== 'password') return reply
      if (!isFirst) printNote(`sudo on ${destination} has refused the password`)
      if (!isFirst || this.#password === undefined)
        this.#password = await askSecret(`Password for sudo on ${destination} (Enter to log in as root): `)
      sent = `${this.#password}\n`
    }
    return undefined
  }

  /** The terminal can show only one question at a time. */
  #inTurn<T>(ask: () => Promise<T>): Promise<T> {
    const turn = this.#lastTurn.then(() => {
      endProgress()
      return ask()
    })
    this.#lastTurn = turn.catch(() => undefined)
    return turn
  }
}

/** Replies with `root`, or with `refused` after the reason. It is one line, because a shell that reads ahead must find no more. */
function becomeRoot(mark: ReplyMark): string {
  const ifSudo = `if sudo -n true 2>&1; then ${withSudo('-n', mark).trim()}; fi`
  return `if [ "$(id -u)" = 0 ]; then ${mark.say('root')}; else ${ifSudo}; ${mark.say('refused')}; fi\n`
}

function withSudo(options: string, mark: ReplyMark): string {
  return `exec sudo ${options} sh -c ${quoteForShell(`${mark.say('root')}; exec sh`)} 2>&1\n`
}

const OPTIONS = [
  '-T',
  '-oConnectTimeout=20',
  '-oServerAliveInterval=20',
  '-oClearAllForwardings=yes',
  '-oRemoteCommand=none',
]
const NEEDS_ANSWER = /Host key verification failed|Permission denied/
const UNRESOLVED = 'Could not resolve hostname'
