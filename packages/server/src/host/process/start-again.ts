import { setCloseOnExec } from '@windrose/answering'
import { type Libc, loadLibc } from '@windrose/system'
import { inheritedSockets } from './supervisor.ts'

/**
 * The room for young objects, in MB for each half. V8 would let each thread take 16, and with Node.js 24 up to 64. An outage fills all
 * of that, just when the probes need most memory.
 */
const YOUNG_GENERATION = '--max-semi-space-size=4'

/**
 * Starts this program again with a limit on the young generation of all its threads, unless it has one. Call it before anything is
 * opened. V8 takes that limit only from the command line, and no first line of a script can pass it on all systems. Without libc, or
 * under a process manager that talks to this process, it returns and changes nothing.
 */
export async function limitYoungGeneration(): Promise<void> {
  const flags = [...process.execArgv, process.env['NODE_OPTIONS'] ?? '']
  if (flags.some((flag) => /--max.semi.space.size/.test(flag)) || process.channel !== undefined) return
  const libc = await loadLibc()
  if (!('problem' in libc)) startAgain(libc, { flags: [YOUNG_GENERATION] })
}

/** What the new run gets besides that of this one. */
interface Additions {
  /** Of Node.js. */
  readonly flags?: readonly string[]
  readonly fds?: readonly number[]
  readonly variables?: Readonly<Record<string, string>>
}

/**
 * Replaces the program of this process by a new run of itself, with the same pid, arguments and streams. It keeps the sockets from
 * systemd, and the descriptors that an argument names as a file. Returns only if that fails.
 */
export function startAgain(libc: Libc, { flags = [], fds = [], variables }: Additions): void {
  const environment = { ...process.env, ...variables }
  const named = process.argv.flatMap((arg) => /\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(arg)?.slice(1).map(Number) ?? [])
  const kept = [0, 1, 2, ...inheritedSockets({ ...environment }), ...named, ...fds]
  setCloseOnExec(libc, kept, false)
  const args = [process.execPath, ...process.execArgv, ...flags, ...process.argv.slice(1), null]
  libc.execve(process.execPath, args, [...Object.entries(environment).map(([name, value]) => `${name}=${value}`), null])
  setCloseOnExec(libc, kept, true)
}
