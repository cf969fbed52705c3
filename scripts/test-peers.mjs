// @ts-check
/** Installs what the slow tests in test/peers need, and runs them one after another. Arguments go to jest. */
import './setup.mjs'
import { delimiter, dirname, join } from 'node:path'
import { CONDA_PEERS, HEAVY_PEERS } from './heavy-peers.mjs'
import { installPeers } from './peers.mjs'
import { findPrograms } from './release/verify/conda-programs.mjs'
import { ROOT, runInstalled } from './run.mjs'

installPeers(HEAVY_PEERS)
installCondaPeers()
runInstalled('jest/bin/jest.js', [
  '--runInBand',
  ...process.argv.slice(2),
  '--passWithNoTests',
  '--testMatch=<rootDir>/test/peers/**/*.test.ts',
])

/** Puts the programs from conda-forge on the PATH of the tests. If that fails, says what to install and ends with 1. */
function installCondaPeers() {
  const [programs, packages] = [Object.keys(CONDA_PEERS), Object.values(CONDA_PEERS)]
  /** @type {string[] | undefined} */
  const found = findPrograms(programs, packages, join(ROOT, 'node_modules/.cache'))
  if (found === undefined) {
    console.error(
      `The tests need ${programs.join(', ')}. Put them on the PATH, or install micromamba and run this again: ` +
        `it takes ${packages.join(', ')} from conda-forge.`,
    )
    process.exit(1)
  }
  const path = process.env['PATH']?.split(delimiter) ?? []
  const added = new Set(found.map((program) => dirname(program)).filter((folder) => !path.includes(folder)))
  process.env['PATH'] = [...added, ...path].join(delimiter)
}
