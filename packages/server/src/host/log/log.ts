import { printableText } from '@windrose/text'
import type { Logger } from 'pino'
import { createLogDestination } from './destination.ts'
import { isJournal, withPriority } from './journal.ts'
import { limitLines } from './limit-lines.ts'

/**
 * The log of the control plane: JSON lines on standard error, or readable lines on a terminal.
 *
 * Field names are the same everywhere: `time level msg event` and, if they apply, `component endpoint from to reason override author
 * target revision file thread err`. The main thread writes synchronously. Answering threads do not log; they send messages to the
 * main thread.
 */
export async function createLog(options: LogOptions = {}): Promise<Logger> {
  const { level = 'info', forPeople = process.stderr.isTTY === true } = options
  // A bundled CommonJS module has only its default export.
  const { default: pino } = await import('pino')
  const destination = forPeople
    ? (await import('pino-pretty')).default({
        destination: 2,
        sync: true,
        translateTime: 'SYS:HH:MM:ss.l',
        hideObject: true,
        messageFormat: textForPeople,
      })
    : isJournal(2)
      ? withPriority(createLogDestination())
      : createLogDestination()
  return pino(
    {
      level,
      // No pid: the status and every supervisor show it.
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      hooks: { logMethod: limitLines() },
    },
    destination,
  )
}

/** Formats the message alone, because it contains the data of the fields; only errors have more, the stack. */
function textForPeople(line: Record<string, unknown>, messageKey: string): string {
  const { err } = line
  const stack = typeof err === 'object' && err !== null && 'stack' in err ? `\n${String(err.stack)}` : ''
  return `${printableText(String(line[messageKey]), MESSAGE_MAX)}${stack}`
}

const MESSAGE_MAX = 4000

/** The options of `createLog`. */
export interface LogOptions {
  /** The level until the configuration sets another. */
  readonly level?: 'trace' | 'debug' | 'info' | 'warn' | 'error' | 'fatal'
  /** Default: true if standard error is a terminal. */
  readonly forPeople?: boolean
}
