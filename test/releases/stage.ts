import { copyFileSync, mkdirSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import { ROOT } from '../source-files.ts'
import { Origin } from '../support/origins.ts'
import { Running } from '../support/processes.ts'
import { type EncodedText, RELEASES, type Scene, type Stored, type Text, type Tour } from './release.ts'
import { restoreStore, toOctets, withChecksum } from './stored.ts'

/** Placeholders for free ports on 127.0.0.1. Nothing listens on `closed`. */
const PORTS = ['dns', 'control', 'agent', 'origin', 'primary', 'primaryControl', 'peer', 'peerControl', 'closed']
const PRELOADS = ['shift-clock.cjs', '../support/mild-priorities.cjs', '../support/skip-warm-up.cjs']
/** A scene begins this long after the release stored its files, whatever the date is. */
const LATER_MS = 60_000

/** A folder with the files of a tour, a Redis server, an HTTP origin, and the windrose processes that run there. */
export class Stage {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'windrose-release-'))
  /** The values of placeholders. */
  readonly values: Map<string, string> = new Map([['folder', this.folder]])
  readonly daemons: Running[] = []
  readonly redis: RedisServer
  readonly #program: string
  #origin: Origin | undefined
  #shiftMs = 0

  private constructor(program: string, redis: RedisServer) {
    this.#program = program
    this.redis = redis
  }

  static async open(program: string, { files }: Tour): Promise<Stage> {
    const stage = new Stage(program, await RedisServer.start())
    const { values } = stage
    values.set('redis', `${stage.redis.port}`)
    for (const name of PORTS) values.set(name, `${await freePort()}`)
    for (const [name, file] of Object.entries(files)) stage.#write(name, typeof file === 'string' ? file : encode(file))
    copyFileSync(join(ROOT, 'geo-data/test.mmdb'), join(stage.folder, 'test.mmdb'))
    stage.#origin = Origin.http('127.0.0.1', Number(values.get('origin')))
    await stage.#origin.open()
    return stage
  }

  /** Puts back what a release stored, and sets the clock of all processes to that time. */
  async restore({ at, remembered, files, store }: Stored, without: Scene['without']): Promise<void> {
    this.#shiftMs = Date.now() - Date.parse(at) - LATER_MS
    for (const [name, value] of Object.entries(remembered)) this.values.set(name, value)
    for (const [name, text] of Object.entries(files)) {
      if (without === 'state' && name.startsWith('state')) continue
      utimesSync(this.#write(name, text), new Date(at), new Date(at))
    }
    if (without !== 'store') await restoreStore(this.redis, store)
  }

  fill(text: string): string {
    return text.replace(/\{\{(\w+)\}\}/g, (placeholder, name: string) => this.values.get(name) ?? placeholder)
  }

  /** The time of the processes, in epoch milliseconds. */
  now(): number {
    return Date.now() - this.#shiftMs
  }

  /** Replaces a file at once: a server may be reading it. */
  copy(from: string, to: string): void {
    const file = join(this.folder, to)
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
    copyFileSync(join(this.folder, from), `${file}.new`)
    renameSync(`${file}.new`, file)
  }

  /** Starts windrose with arguments that are separated by spaces. */
  spawn(line: string): Running {
    const env = {
      WINDROSE_API: this.fill('http://127.0.0.1:{{control}}'),
      // A tour can replace a program that would contact other machines, such as ssh.
      PATH: `${join(this.folder, 'bin')}:${process.env['PATH']}`,
      // The default state directory.
      STATE_DIRECTORY: join(this.folder, 'scratch'),
      CLOCK_SHIFT_MS: `${this.#shiftMs}`,
      NODE_OPTIONS: PRELOADS.map((file) => `--require ${JSON.stringify(join(RELEASES, file))}`).join(' '),
    }
    const args = this.fill(line).trim().split(/\s+/)
    return new Running(process.execPath, [this.#program, ...args], { cwd: this.folder, env })
  }

  async stopDaemons(): Promise<void> {
    await Promise.all(this.daemons.splice(0).map((daemon) => daemon.stop()))
  }

  async close(): Promise<void> {
    await this.stopDaemons()
    await Promise.all([this.redis.stop(), this.#origin?.close()])
    rmSync(this.folder, { recursive: true, force: true })
  }

  #write(name: string, text: Text): string {
    const file = join(this.folder, name)
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 })
    const isScript = typeof text === 'string' && text.startsWith('#!')
    const content = typeof text === 'string' ? withChecksum(this.fill(text)) : toOctets(text)
    writeFileSync(file, name.endsWith('.gz') ? gzipSync(content) : content, { mode: isScript ? 0o700 : 0o600 })
    return file
  }
}

function encode({ encoding, text }: EncodedText): Text {
  const octets = encoding === 'utf16be' ? Buffer.from(text, 'utf16le').swap16() : Buffer.from(text, encoding)
  return { base64: octets.toString('base64') }
}
