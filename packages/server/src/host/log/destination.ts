import { writeSync } from 'node:fs'

/** The stream that pino writes to. */
export interface LogDestination {
  write(line: string): void
}

/**
 * Writes log lines to a descriptor, and never fails: a full disk or a closed pipe must not stop the server. When writing works
 * again, it first writes how many lines were lost.
 */
export function createLogDestination(descriptor: number, write: WriteSync = writeSync): LogDestination {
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
        written += write(descriptor, octets, written)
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

type WriteSync = (descriptor: number, octets: Uint8Array, offset: number) => number

function describeLoss(lost: number, reason: string): string {
  const msg = `${lost} log lines lost: ${reason}`
  return `${JSON.stringify({ level: 'warn', time: new Date().toISOString(), event: 'log_lines_lost', lost, msg })}\n`
}

/** How often to wait for a slow reader. A reader that hangs is given up. */
const WAITS_MAX = 5
const WAIT_MS = 10
const NEVER = new Int32Array(new SharedArrayBuffer(4))
