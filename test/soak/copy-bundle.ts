import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'

export const BUNDLE = 'packages/cli/dist/bundle'
/** No busy machine pauses a process for so long. */
const JUMP_MIN_MS = 3_600_000

/** The expressions that take a jump for a pause of the process, with their replacements. */
const EDITS = {
  // LivedClock would leave the jump out, so nothing that it times would grow old.
  'this.#lived += Math.min(BEAT_MS,': `this.#lived += Math.min(seen - this.#seen < ${JUMP_MIN_MS} ? BEAT_MS : Infinity,`,
  // The scheduler would report that it probes only every two weeks.
  'isRoutine && entry.routineAt !== void 0': `isRoutine && now - entry.routineAt < ${JUMP_MIN_MS}`,
}

/** Writes a copy of the built program that lives through jumps of the clocks. So the product needs no switch for that. */
export function copyBundle(folder: string): void {
  cpSync(join(ROOT, BUNDLE), folder, { recursive: true })
  const files = readdirSync(folder).flatMap((name) => (name.endsWith('.js') ? join(folder, name) : []))
  for (const [from, to] of Object.entries(EDITS)) {
    const found = files.filter((file) => readFileSync(file).includes(from))
    if (found.length === 0) throw new Error(`${BUNDLE} no longer has "${from}": update test/soak/copy-bundle.ts`)
    for (const file of found) writeFileSync(file, readFileSync(file, 'utf8').replace(from, to))
  }
}
