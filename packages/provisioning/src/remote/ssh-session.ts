import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'

/** The limits of ssh: for one command, for one that only reads and prints little, and for a login without questions. */
export const SSH_LIMITS = { minutes: 30, megabytes: 512, lookMinutes: 3, loginMinutes: 1 } as const

/** A word for sh. */
export function quoteForShell(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`
}

/** Ends a reply of the remote shell, with one word. No output can contain it by chance, because each is new. */
export class ReplyMark {
  readonly #prefix = randomBytes(16).toString('hex')

  text(word: string): string {
    return `${this.#prefix}:${word}:`
  }

  /** The command that prints it. `word` may be a variable. */
  say(word: string): string {
    return `printf %s "${this.text(word)}"`
  }

  find(text: string): RegExpExecArray | null {
    return new RegExp(`${this.#prefix}:(\\w{1,20}):`).exec(text)
  }
}

/** What the remote shell has sent up to a mark. */
export interface Reply {
  /** Undefined if ssh has ended before the mark. */
  readonly word: string | undefined
  /** What came before the mark. Without one, it ends with the reason. */
  readonly output: Buffer
}

/**
 * A running `ssh` with `sh` at its other end. The login shell gets only that one word, so its syntax does not matter. A shell reads
 * ahead, so the caller must wait for a mark before it sends what another program shall read.
 */
export class SshSession {
  readonly #child: ChildProcessWithoutNullStreams
  #chunks: Buffer[] = []
  #errors = ''
  #isOpen = true
  #wake: (() => void) | undefined

  constructor(args: readonly string[]) {
    this.#child = spawn('ssh', [...args, 'sh'])
    this.#child.stdout.on('data', (chunk: Buffer) => {
      this.#chunks.push(chunk)
      this.#wake?.()
    })
    this.#child.stderr.on('data', (chunk: Buffer) => {
      this.#errors = `${this.#errors}${chunk}`.slice(-ERRORS_MAX)
    })
    // A lost connection shows as the end of the process.
    this.#child.stdin.on('error', () => undefined)
    this.#child.on('error', ({ code, message }: NodeJS.ErrnoException) =>
      this.close(code === 'ENOENT' ? 'this computer has no ssh: install OpenSSH' : message),
    )
    this.#child.on('close', () => this.close())
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  /** Sends something, and waits for the next mark. */
  async exchange(sent: string | Uint8Array, mark: ReplyMark, minutes: number = SSH_LIMITS.minutes): Promise<Reply> {
    this.#child.stdin.write(sent)
    using _timer = setTimeout(() => this.close(`no reply within ${minutes} min`), minutes * 60_000)
    return await this.#readUntil(mark)
  }

  /** A script that has begun runs to its end. */
  close(reason = ''): void {
    if (this.#isOpen) this.#errors += reason
    this.#isOpen = false
    for (const stream of [this.#child.stdin, this.#child.stdout, this.#child.stderr]) stream.destroy()
    this.#child.kill()
    this.#wake?.()
  }

  async #readUntil(mark: ReplyMark): Promise<Reply> {
    const read: Buffer[] = []
    for (let [size, tail] = [0, '']; ;) {
      const chunk = this.#chunks.shift()
      if (chunk !== undefined) {
        read.push(chunk)
        size += chunk.length
        tail = tail.slice(-MARK_MAX) + chunk.toString('latin1')
        const found = mark.find(tail)
        if (found !== null) {
          const all = Buffer.concat(read)
          const start = size - tail.length + found.index
          this.#chunks.unshift(all.subarray(start + found[0].length))
          return { word: found[1], output: all.subarray(0, start) }
        }
        if (size > SSH_LIMITS.megabytes * 2 ** 20) this.close(`a command printed more than ${SSH_LIMITS.megabytes} MiB`)
      } else if (this.#isOpen) await new Promise<void>((resolve) => (this.#wake = resolve))
      else return { word: undefined, output: Buffer.concat([...read.slice(-2), Buffer.from(`\n${this.#errors}`)]) }
    }
  }
}

/** The end of an output, for a message. */
export function lastLines(output: Buffer): string {
  const lines = String(output)
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== '')
  return lines
    .slice(-20)
    .map((line) => `\n  ${line.slice(0, 1000)}`)
    .join('')
}

const MARK_MAX = 64
const ERRORS_MAX = 65_536
