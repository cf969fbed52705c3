import { CommandFailure, ExitCode } from '@windrose/terminal'
import { lastLines, quoteForShell, ReplyMark, SSH_LIMITS, type SshSession } from './ssh-session.ts'

/**
 * Runs scripts as root on one machine, one after the other. Other users of the machine can read a script in the list of processes, so
 * secrets travel only as input and output. The methods reject with a CommandFailure.
 */
export class Shell {
  readonly #name: string
  readonly #logIn: () => Promise<SshSession>
  #session: SshSession
  #last: Promise<unknown> = Promise.resolve()

  /** The shell of `session` is root's. `logIn` replaces a session that has ended. */
  constructor(name: string, session: SshSession, logIn: () => Promise<SshSession>) {
    this.#name = name
    this.#session = session
    this.#logIn = logIn
  }

  get isOpen(): boolean {
    return this.#session.isOpen
  }

  /** Returns the output of a script that changes nothing. One with input carries files, and so may take as long as a change. */
  async read(script: string, input?: Uint8Array): Promise<Buffer> {
    return (await this.#inTurn(script, input, input === undefined ? SSH_LIMITS.lookMinutes : undefined)).stdout
  }

  /**
   * Returns the last lines of the output. The machine keeps the output until the script has ended, so that a lost connection cannot
   * break a pipe, and stop apt or `windrose setup` half way.
   */
  async change(script: string, input?: Uint8Array): Promise<string> {
    return lastLines((await this.#inTurn(`exec >&2\n${script}`, input)).stderr)
  }

  close(): void {
    this.#session.close()
  }

  #inTurn(script: string, input: Uint8Array = new Uint8Array(), minutes?: number): Promise<Outputs> {
    const outputs = this.#last.then(() => this.#run(script, input, minutes))
    this.#last = outputs.catch(() => undefined)
    return outputs
  }

  async #run(script: string, input: Uint8Array, minutes: number | undefined): Promise<Outputs> {
    if (!this.#session.isOpen) this.#session = await this.#logIn()
    const mark = new ReplyMark()
    const exchange = async (sent: string | Uint8Array): Promise<{ word: string; output: Buffer }> => {
      const { word, output } = await this.#session.exchange(sent, mark, minutes)
      if (word === undefined)
        throw new CommandFailure(`"ssh ${this.#name}" failed:${lastLines(output)}`, ExitCode.unreachable)
      return { word, output }
    }
    await exchange(commandFor(script, input.length, mark))
    const { word: code, output: stdout } = await exchange(input)
    const { output: stderr } = await exchange('')
    if (code === '0') return { stdout, stderr }
    if (code === `${LOCKED}`)
      throw new CommandFailure('a step of another sync still runs there: wait for its end', ExitCode.unreachable)
    throw new CommandFailure(`a command ended with ${code}:${lastLines(stderr)}`)
  }
}

interface Outputs {
  readonly stdout: Buffer
  readonly stderr: Buffer
}

/**
 * One compound command, so the shell runs nothing of a text that was cut short. The lock lets a new run wait for the last step of one
 * that was killed. `cat` takes the input that a script leaves, which the shell would otherwise run.
 */
function commandFor(script: string, inputOctets: number, mark: ReplyMark): string {
  const start = 'cd /; umask 022; unset WINDROSE_API WINDROSE_TOKEN WINDROSE_TOKEN_FILE'
  // Any user who can read the lock's file could hold it.
  const locked = `umask 077; flock -o -w 120 -E ${LOCKED} /run/windrose-sync.lock sh -ec ${quoteForShell(`${start}\n${script}`)}`
  return `{ ${mark.say('ready')}
errors=$(head -c ${inputOctets} | { ${locked} 2>&1 >&3 3>&-; code=$?; cat > /dev/null; exit $code; })
${mark.say('$?')}; printf %s "$errors"; ${mark.say('end')}; } 3>&1\n`
}

const LOCKED = 75
