import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'

const failures: string[] = []

/**
 * Makes the test fail if a server logs an exception while answering. The server only sends SERVFAIL, which the test may not look at
 * or may even expect.
 */
export function watchAnswerFailures(log: Readable): void {
  createInterface({ input: log }).on('line', noteAnswerFailure)
}

/** The same for one line of a log. The bug that `fatal-name.mjs` plants does not count. */
export function noteAnswerFailure(line: string): void {
  if (line.includes('"event":"answer_failed"') && !line.includes('a planted bug')) failures.push(line)
}

/** Throws the failures that were logged since the last call. */
export function throwAnswerFailures(): void {
  if (failures.length > 0) throw new Error(`a server threw while answering:\n${failures.splice(0).join('\n')}`)
}

// The soak and the chaos runs start servers without jest.
if ('afterEach' in globalThis) {
  afterEach(throwAnswerFailures)
  afterAll(throwAnswerFailures)
} else {
  process.on('exit', () => {
    if (failures.length > 0) process.exitCode = 1
    throwAnswerFailures()
  })
}
