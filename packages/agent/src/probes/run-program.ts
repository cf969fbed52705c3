import { spawn } from 'node:child_process'
import type { ProbeAttempt } from './attempt.ts'

/** Maximum output to keep. The rest is read and dropped, so that the program does not block. */
const OUTPUT_LIMIT = 4096

/** Time between SIGTERM and SIGKILL. */
const KILL_GRACE_MS = 1000

/** How a program ended, by exit code or signal, or why it could not start. */
type ProgramEnd = EndedProgram | { readonly problem: string }

/** The exit and output of a program that has ended. */
export interface EndedProgram {
  readonly code: number | null
  readonly signal: NodeJS.Signals | null
  /** The first OUTPUT_LIMIT octets of its output. */
  readonly stdout: string
  readonly stderr: string
}

/**
 * Runs a program in its own process group, without a shell. `onEnd` is called once, or never if the probe ends earlier: the group
 * then gets SIGTERM, and SIGKILL a second later. Child processes that the program leaves behind are ended as well.
 */
export function runProgram(
  attempt: ProbeAttempt,
  [program, ...args]: readonly [program: string, ...args: string[]],
  env: NodeJS.ProcessEnv,
  onEnd: (end: ProgramEnd) => void,
): void {
  const child = spawn(program, args, { detached: true, env, cwd: '/', stdio: ['ignore', 'pipe', 'pipe'] })
  let closed = false
  let killing: NodeJS.Timeout | undefined
  // Must come first: without free descriptors there are no pipes, and an unhandled error would end this process.
  child.on('error', (error) => {
    closed = true
    if (!attempt.isOver) onEnd({ problem: `${program} cannot be started: ${reasonOf(error)}` })
  })
  const stdout = collect(child.stdout)
  const stderr = collect(child.stderr)
  child.on('close', (code, signal) => {
    closed = true
    clearTimeout(killing)
    killGroup(child.pid, 'SIGKILL')
    if (!attempt.isOver) onEnd({ code, signal, stdout: stdout(), stderr: stderr() })
  })
  attempt.onEnd(() => {
    if (closed) return
    killGroup(child.pid, 'SIGTERM')
    killing = setTimeout(() => killGroup(child.pid, 'SIGKILL'), KILL_GRACE_MS)
  })
}

function collect(stream: NodeJS.ReadableStream | undefined): () => string {
  let kept = Buffer.alloc(0)
  stream?.on('error', () => undefined)
  stream?.on('data', (octets: Buffer) => {
    if (kept.length < OUTPUT_LIMIT) kept = Buffer.concat([kept, octets]).subarray(0, OUTPUT_LIMIT)
  })
  return () => kept.toString('utf8')
}

function killGroup(pid: number | undefined, signal: NodeJS.Signals): void {
  if (pid === undefined) return
  try {
    process.kill(-pid, signal)
  } catch {
    // No process of the group is left.
  }
}

function reasonOf(error: Error): string {
  const { code = '' } = error as NodeJS.ErrnoException
  return REASONS[code] ?? code
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such program',
  EACCES: 'permission denied',
  EAGAIN: 'the prober\u2019s machine has no processes left',
  EMFILE: 'the prober has no file descriptors left',
}
