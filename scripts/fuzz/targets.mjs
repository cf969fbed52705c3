// @ts-check
/** The test files that draw their cases from FUZZ_SEED. */
import { readFileSync } from 'node:fs'
import { ROOT } from '../run.mjs'
import { TEST_FILES } from '../test-suites.mjs'

/**
 * The kinds of random cases. Each kind has a flag for its count of cases, which the tests read as FUZZ_KIND. `whole` is the default without
 * `--minutes`, and `turn` is the count of a first turn with it. A file belongs to the first kind that matches its text.
 */
export const KINDS = {
  queries: { whole: 1_000_000, turn: 20_000, text: /FUZZ_QUERIES/ },
  histories: { whole: 600, turn: 12, text: /FUZZ_HISTORIES/ },
  inputs: { whole: 3000, turn: 200, text: /FUZZ_INPUTS/ },
  predictions: { whole: 4, turn: 1, text: /seedsOf\(/ },
  laws: { whole: 1, turn: 1, text: /^import .* from 'fast-check'$/m },
}

/** @typedef {keyof typeof KINDS} Kind */

/** @returns {{ file: string, kind: Kind }[]} */
export function listTargets() {
  return TEST_FILES.flatMap((file) => {
    const source = readFileSync(ROOT + file, 'utf8')
    const [kind] = Object.entries(KINDS).find(([, { text }]) => text.test(source)) ?? []
    return kind === undefined ? [] : { file, kind: /** @type {Kind} */ (kind) }
  })
}

/** @param {string} kind */
export function variableOf(kind) {
  return `FUZZ_${kind.toUpperCase()}`
}
