import { writeSync } from 'node:fs'

/** The stream that pino writes to. */
export interface LogDestination {
  write(line: string): void
}

/**
 * Writes log lines to standard error, and never fails: a full disk or a stuck reader must not stop the server. When writing works
 * again, it first writes how many lines were lost.
 */
export function createLogDestination(write: WriteSync = writeStandardError): LogDestination {
  let lost = 0
  let reason = ''
  /** The last line was cut off, so the next one needs a new line. */
  let isCut = false

  function writeAll(line: string): void {
    const octets = Buffer.from(isCut ? `\n${line}` : line)
    let written = 0
    // After a lost line, do not wait again: the reader hangs, and there may be thousands of lines.
    let waits = lost > 0 ? WAITS_MAX : 0
    while (written < octets.length) {
      try {
        written += write(octets, written)
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== 'EAGAIN' || waits++ === WAITS_MAX) {
          isCut ||= written > 0
          throw error
        }
        Atomics.wait(NEVER, 0, 0, WAIT_MS)
      }
    }
    isCut = false
  }

  return {
    write(line) {
      try {
        if (lost > 0) {
          writeAll(describeLoss(lost, reason))
          lost = 0
        }
        writeAll(line)
      } catch (error) {
        lost++
        reason = (error as NodeJS.ErrnoException).code ?? String(error)
      }
    },
  }
}

type WriteSync = (octets: Uint8Array, offset: number) => number

/**
 * Throws EAGAIN if a pipe or a socket is full. All processes that have inherited the stream share its O_NONBLOCK, and Node.js clears
 * that flag when it exits, as the old server does after an upgrade. So the flag is set before each write.
 */
function writeStandardError(octets: Uint8Array, offset: number): number {
  // Node.js has no public function for this. A file has no handle.
  const { _handle: handle } = process.stderr as { _handle?: { setBlocking?: (isBlocking: boolean) => void } }
  handle?.setBlocking?.(false)
  return writeSync(2, octets, offset)
}

function describeLoss(lost: number, reason: string): string {
  const msg = `${lost} log lines lost: ${reason}`
  return `${JSON.stringify({ level: 'warn', time: new Date().toISOString(), event: 'log_lines_lost', lost, msg })}\n`
}

/** How often to wait for a slow reader. A reader that hangs is given up. */
const WAITS_MAX = 5
const WAIT_MS = 10
const NEVER = new Int32Array(new SharedArrayBuffer(4))
