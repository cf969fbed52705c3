import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { ROOT } from '../source-files.ts'
import { eventually, Running, WINDROSE, windrose } from './processes.ts'

/** A test server in its own folder. */
export interface TestServer {
  readonly folder: string
  readonly port: number
  readonly api: string
  readonly running: Running
  /** Writes a file into the server's folder. */
  write(name: string, text: string): void
  /** Reads a file in the server's folder. */
  read(name: string): string
  /** Runs a windrose command against this server. */
  verb(...args: string[]): Promise<{ code: number | null; output: string }>
  /** Reloads the configuration as the command does, without a process. Returns the HTTP status. */
  reload(): Promise<number>
  /** Ends the process and keeps the folder, so that `start` continues from there. Returns the exit code. */
  halt(signal?: NodeJS.Signals): Promise<number | null>
  /** Starts the server again in the same folder. Resolves when it is ready. */
  start(): Promise<void>
  /** Ends the server for good. Returns the exit code. */
  stop(): Promise<number | null>
}

/** Options of a test server. */
export interface ServerOptions {
  readonly host?: string
  /** The listen addresses for a port, instead of the host and [::1]. */
  readonly listen?: (port: number) => readonly string[]
  readonly transport?: 'auto' | 'mmsg' | 'dgram'
  /** The value of the key "control", if it is more than the given address. */
  readonly control?: (own: string) => string
  /** Arguments for Node, before the command. */
  readonly node?: readonly string[]
  /** A command that runs Node with its arguments, such as setpriv. */
  readonly through?: readonly string[]
  /** The program of another installation, instead of the one in the workspace. */
  readonly program?: string
  readonly env?: Readonly<Record<string, string>>
  /** Lets the answering threads warm up, as in production. For tests of starts, takeovers, transports and load. */
  readonly warmUp?: boolean
  /** Resolve as soon as the control API answers, even if the server is not ready. */
  readonly early?: boolean
  /** Time limit for the start, for large configurations. */
  readonly withinMs?: number
}

/** The keys of `server` that keep a server from asking the machine's resolver, the parent zones and the name servers. */
export const NO_OWN_CHECKS = 'check_delegation: off, check_name_servers: off'

/** A server that listens beyond loopback runs these checks by default, and their queries would leave the machine. */
function turnOffChecks(addresses: readonly string[], configuration: string): string {
  if (addresses.every((address) => /^(127\.|\[::1\])/.test(address)) || configuration.includes(NO_OWN_CHECKS)) return ''
  if (/^server:/m.test(configuration)) throw new Error(`this server listens beyond loopback: add ${NO_OWN_CHECKS}`)
  return `server: { ${NO_OWN_CHECKS} }\n`
}

/**
 * Starts `windrose serve` with the given files. Adds listen, control, state_dir and, if `windrose.yaml` has none, a geo database
 * with few networks. Resolves when the server is ready.
 */
export async function startServer(
  files: Readonly<Record<string, string>>,
  options: string | ServerOptions = {},
): Promise<TestServer> {
  const {
    host = '127.0.0.1',
    listen,
    transport,
    early = false,
    warmUp = false,
    withinMs,
    control: controlOf = (own: string) => `listen: ${own}`,
    node = [],
    through = [],
    program = WINDROSE,
    env = {},
  } = typeof options === 'string' ? { host: options } : options
  const folder = mkdtempSync(join(tmpdir(), 'windrose-'))
  const port = await freePort(host)
  const control = await freePort()
  const api = `http://127.0.0.1:${control}`
  const addresses = JSON.stringify(listen?.(port) ?? [`${host}:${port}`, `[::1]:${port}`])
  const geo = /^geo:/m.test(files['windrose.yaml'] ?? '') ? '' : `geo: { databases: [${CITIES}] }\n`
  // A server that listens beyond loopback would ask the root servers whether it is cut off.
  const health =
    listen === undefined || /^health:/m.test(files['windrose.yaml'] ?? '') ? '' : 'health: { control: [] }\n'
  const checks = turnOffChecks(JSON.parse(addresses), files['windrose.yaml'] ?? '')
  const own = `listen: ${addresses}\ncontrol: { ${controlOf(`127.0.0.1:${control}`)} }\nstate_dir: state\n${geo}${health}${checks}`
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), name === 'windrose.yaml' ? own + text : text)
  }
  for (const [name, text] of Object.entries(files)) write(name, text)
  const args = [
    'serve',
    '-c',
    join(folder, 'windrose.yaml'),
    ...(transport === undefined ? [] : ['--transport', transport]),
  ]
  const [command, ...rest] = [...through, process.execPath, ...node, program, ...args]
  const preloads = preloading('mild-priorities.cjs', ...(warmUp ? [] : ['skip-warm-up.cjs']))
  const run = (): Running => new Running(command!, rest, { env: { ...preloads, ...env } })
  let running = run()
  const untilReady = async (): Promise<void> => {
    try {
      await eventually(
        () => readyStatus(api, running),
        (status) => status === 200 || (early && status !== 0),
        withinMs ?? READY_MS,
      )
    } catch (error) {
      await running.stop()
      throw new Error(`${(error as Error).message}; the server did not get ready: ${running.output}`)
    }
  }
  const server: TestServer = {
    folder,
    port,
    api,
    get running() {
      return running
    },
    write,
    read: (name) => readFileSync(join(folder, name), 'utf8').replace(name === 'windrose.yaml' ? own : '', ''),
    verb: (...args) => windrose(...args, '--api', api),
    reload: async () => (await fetch(`${api}/api/v1/reload`, { method: 'POST', headers: headersOf(server) })).status,
    halt: (signal) => running.stop(signal),
    start: async () => {
      running = run()
      await untilReady()
    },
    stop: async () => {
      const code = await running.stop()
      rmSync(folder, { recursive: true, force: true })
      return code
    },
  }
  try {
    await untilReady()
  } catch (error) {
    await server.stop()
    throw error
  }
  return server
}

/** The headers of a request with the server's own token. */
export function headersOf(server: TestServer): { readonly authorization: string } {
  return { authorization: `Bearer ${server.read('state/token').trim()}` }
}

/** Compiling the countries of the whole address space would take a fifth of the time of a start. */
const CITIES = join(ROOT, 'geo-data/test.mmdb')

/** Unlike an argument of Node, a variable also reaches the successor of an upgrade. */
function preloading(...files: readonly string[]): { NODE_OPTIONS: string } {
  return {
    NODE_OPTIONS: files.map((file) => `--require ${JSON.stringify(join(ROOT, 'test/support', file))}`).join(' '),
  }
}

/** The start takes a second or two on an idle machine. */
const READY_MS = 120_000

async function readyStatus(api: string, running: Running): Promise<number> {
  if (running.process.exitCode !== null) throw new Error('it ended')
  try {
    return (await fetch(`${api}/readyz`)).status
  } catch {
    return 0
  }
}
