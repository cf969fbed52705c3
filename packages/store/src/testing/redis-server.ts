import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { freePort } from './free-port.ts'

/** For the tests outside this package, which cannot import its dependencies. */
export { Redis }

/** A real redis-server of a test's own, on a free port, that keeps nothing on disk. Ended by its pid. */
export class RedisServer {
  readonly port: number
  readonly #folder: string
  readonly #args: readonly string[]
  #process: ChildProcess | undefined

  private constructor(port: number, folder: string, args: readonly string[]) {
    this.port = port
    this.#folder = folder
    this.#args = args
  }

  /** `args` may begin with a configuration file. */
  static async start(args: readonly string[] = []): Promise<RedisServer> {
    const server = new RedisServer(await freePort(), mkdtempSync(join(tmpdir(), 'windrose-redis-')), args)
    await server.restart()
    return server
  }

  get url(): string {
    return `redis://127.0.0.1:${this.port}`
  }

  /** A client for direct commands in a test; the caller disconnects it. */
  client(): Redis {
    return new Redis(this.url, { password: this.#password })
  }

  /** Starts it again on the same port, empty. */
  async restart(): Promise<void> {
    const own = ['--port', String(this.port), '--bind', '127.0.0.1', '--save', '', '--dir', this.#folder]
    const process = spawn('redis-server', [...this.#args, ...own], { stdio: ['ignore', 'pipe', 'pipe'] })
    this.#process = process
    let log = ''
    for (const stream of [process.stdout, process.stderr]) {
      stream.on('data', (text) => {
        log = `${log}${text}`.slice(-LOG_OCTETS)
      })
    }
    await this.#answers(
      new Promise<never>((_, reject) => {
        process.on('error', reject).on('close', () => reject(new Error(`redis-server ended: ${log}`)))
      }),
    )
  }

  /** Sends a signal; resolves at once. */
  signal(signal: NodeJS.Signals): void {
    this.#process?.kill(signal)
  }

  async kill(): Promise<void> {
    const process = this.#process
    if (process === undefined || process.exitCode !== null || process.signalCode !== null) return
    const exited = new Promise((resolve) => process.on('exit', resolve))
    process.kill('SIGKILL')
    await exited
  }

  async stop(): Promise<void> {
    await this.kill()
    rmSync(this.#folder, { recursive: true, force: true })
  }

  get #password(): string | undefined {
    return this.#args.includes('--requirepass') ? this.#args[this.#args.indexOf('--requirepass') + 1] : undefined
  }

  async #answers(ended: Promise<never>): Promise<void> {
    const client = new Redis({
      port: this.port,
      password: this.#password,
      lazyConnect: true,
      // The check asks INFO, which a test may have hidden.
      enableReadyCheck: !this.#args.includes('--rename-command'),
      retryStrategy: () => 20,
      maxRetriesPerRequest: null,
    })
    client.on('error', () => undefined)
    const connected = client.connect().catch(() => undefined)
    await Promise.race([connected.then(() => client.ping()), ended]).finally(() => client.disconnect())
  }
}

/** The end of the log says why Redis did not start. */
const LOG_OCTETS = 2000
