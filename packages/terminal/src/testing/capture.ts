import { Readable, Writable } from 'node:stream'
import type { Surroundings } from '../surroundings.ts'

/** What a run of the command has written. `output` has both streams, in the order of writing. */
export interface Captured {
  stdout: string
  stderr: string
  output: string
}

/** Surroundings without a terminal and with an empty input, and what is written to them. */
export function capture(more: Partial<Surroundings> = {}): [Surroundings, Captured] {
  const captured = { stdout: '', stderr: '', output: '' }
  const streamTo = (name: 'stdout' | 'stderr'): Writable =>
    new Writable({
      write(chunk, _, done) {
        captured[name] += chunk
        captured.output += chunk
        done()
      },
    })
  return [{ stdin: Readable.from([]), stdout: streamTo('stdout'), stderr: streamTo('stderr'), ...more }, captured]
}
