import { writeSync } from 'node:fs'

/** The last line of the terminal. One thread draws it, and the other erases it before it prints. */
export class ProgressLine {
  readonly memory: SharedArrayBuffer
  readonly #cells: Int32Array

  constructor(memory: SharedArrayBuffer = new SharedArrayBuffer(3 * Int32Array.BYTES_PER_ELEMENT)) {
    this.memory = memory
    this.#cells = new Int32Array(memory)
  }

  draw(text: string): void {
    this.#locked(() => {
      if (this.#cells[IS_CLOSED] === 1) return
      write(`\r${text}${ERASE_TO_END}`)
      this.#cells[IS_SHOWN] = 1
    })
  }

  /** Erases the line, and keeps it away while `action` runs. */
  without(action: () => void): void {
    this.#locked(() => {
      if (this.#cells[IS_SHOWN] === 1) write(`\r${ERASE_TO_END}`)
      this.#cells[IS_SHOWN] = 0
      action()
    })
  }

  /** Erases the line for good. */
  close(): void {
    this.without(() => {
      this.#cells[IS_CLOSED] = 1
    })
  }

  #locked(work: () => void): void {
    while (Atomics.compareExchange(this.#cells, LOCK, 0, 1) !== 0) Atomics.wait(this.#cells, LOCK, 1)
    try {
      work()
    } finally {
      Atomics.store(this.#cells, LOCK, 0)
      Atomics.notify(this.#cells, LOCK)
    }
  }
}

const LOCK = 0
const IS_SHOWN = 1
const IS_CLOSED = 2
const ERASE_TO_END = '\u001b[K'

/** `process.stderr` of a thread would wait for the main thread. */
function write(text: string): void {
  try {
    writeSync(2, text)
  } catch {
    // A terminal that is full or gone must not fail the command.
  }
}
