// @ts-check
/**
 * Installs what the slow tests in test/peers need, and runs them one after another, in a network of their own. Arguments go
 * to jest.
 */
import './setup.mjs'
import { delimiter, dirname, join } from 'node:path'
import { CONDA_PEERS, EARLIER_RELEASES, HEAVY_PEERS } from './heavy-peers.mjs'
import { installPeers } from './peers.mjs'
import { findPrograms } from './release/verify/conda-programs.mjs'
import { exitCodeOf, JEST, ROOT } from './run.mjs'
import { runInOwnNetwork } from './test-network.mjs'

installPeers(HEAVY_PEERS)
installCondaPeers()
await buildEarlierReleases()

const jest = [...JEST, '--runInBand', ...process.argv.slice(2), '--passWithNoTests']
const installing = '<rootDir>/test/peers/install.test.ts'
const codes = [
  // It tests that npm installs windrose, so it needs the registry. It runs what it has installed in a network of its own.
  exitCodeOf([...jest, `--testMatch=${installing}`]),
  runInOwnNetwork([...jest, '--testMatch=<rootDir>/test/peers/**/*.test.ts', `--testPathIgnorePatterns=${installing}`]),
]
process.exitCode = Math.max(...codes)

/** A build installs packages, which the tests cannot do. They find the result in the cache. */
async function buildEarlierReleases() {
  // With what has just been installed.
  const { bundleProgram } = await import('./bundle-program.mjs')
  const { buildRelease } = await import(await bundleProgram('test/support', 'release-build.ts'))
  for (const commit of EARLIER_RELEASES) buildRelease(commit)
}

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
