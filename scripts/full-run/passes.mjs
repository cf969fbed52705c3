// @ts-check
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** @typedef {import('./run-job.mjs').Result} Result */

/** The test files whose last run has passed. Each has a file of its own here, so that runs side by side lose nothing. */
export class Passes {
  #folder

  /** @param {string} folder */
  constructor(folder) {
    this.#folder = folder
  }

  /**
   * @param {string} file
   * @returns {Result | undefined}
   */
  read(file) {
    try {
      const result = JSON.parse(readFileSync(this.#pathOf(file), 'utf8'))
      return result.file === file && hasPassed(result) ? result : undefined
    } catch {
      // Without a whole record, the file runs again.
      return undefined
    }
  }

  /** @param {Result} result */
  record(result) {
    if (!hasPassed(result)) return
    const path = this.#pathOf(result.file)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, `${JSON.stringify(result)}\n`)
  }

  /** @param {string} file */
  forget(file) {
    rmSync(this.#pathOf(file), { force: true })
  }

  /** @param {string} file */
  #pathOf(file) {
    return join(this.#folder, `${file}.json`)
  }
}

/** @param {Result} result */
export function hasPassed({ outcome }) {
  return outcome === 'pass' || outcome === 'flaky'
}
