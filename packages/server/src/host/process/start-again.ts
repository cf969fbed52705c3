import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, statSync } from 'node:fs'
import { setCloseOnExec } from '@windrose/answering'
import { type Libc, loadLibc } from '@windrose/system'
import { inheritedSockets } from './supervisor.ts'

/** For the heaps of all threads. V8 takes the first only from the command line, and the others then need not change while it runs. */
const HEAP_FLAGS: readonly string[] = [
  // In MB. V8 would allow many times as much. An outage fills all of that, just when the probes need most memory.
  '--max-semi-space-size=4',
  // V8 would choose up to 300, and that garbage would be most of the peak memory. With 50, a start collects so often that it costs a tenth more.
  '--heap-growing-percent=100',
  // The first probes wait long for their handshakes. V8 would learn from them to put the objects of all later ones into the old generation.
  '--no-allocation-site-pretenuring',
]
/** The last major version of Node.js that is known to have these flags. */
const KNOWN_NODE = 26

/**
 * Starts this program again with flags for its heaps, unless it has its own values for them. Call it before anything is opened. No
 * first line of a script can pass flags on all systems. Without libc, or under a process manager that talks to this process, it returns
 * and changes nothing.
 */
export async function limitHeaps(): Promise<void> {
  const given = [...process.execArgv, process.env['NODE_OPTIONS'] ?? ''].join(' ').replaceAll('_', '-')
  const flags = HEAP_FLAGS.filter((flag) => !given.includes(flag.replace(/^--(no-)?|=.*/g, ''))).filter(isKnown)
  if (flags.length === 0 || process.channel !== undefined) return
  const libc = await loadLibc()
  if (!('problem' in libc)) startAgain(libc, { flags, fds: openFiles() })
}

/** So early, each open file is from the parent, such as the lock of a wrapper script. */
function openFiles(): readonly number[] {
  const isFile = (fd: string): boolean => statSync(`/dev/fd/${fd}`, { throwIfNoEntry: false })?.isFile() ?? false
  return existsSync('/dev/fd/') ? readdirSync('/dev/fd/').filter(isFile).map(Number) : []
}

/** Node.js does not start with a flag that it has dropped. */
function isKnown(flag: string): boolean {
  const major = Number.parseInt(process.versions.node, 10)
  return major <= KNOWN_NODE || spawnSync(process.execPath, [flag, '--eval', '0'], { stdio: 'ignore' }).status === 0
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
