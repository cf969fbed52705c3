// @ts-check
import { delimiter, dirname, join } from 'node:path'
import { installGenerator } from '../manual/build.mjs'
import { CONDA_PEERS, HEAVY_PEERS, installPeers, PEERS } from '../peers.mjs'
import { findPrograms } from '../release/verify/conda-programs.mjs'
import { ROOT } from '../run.mjs'
import { needsCache } from '../test-suites.mjs'

/**
 * Fetches and builds what these slow tests need, because no registry can be reached from their network.
 * @param {readonly string[]} files
 */
export async function installNeeds(files) {
  installPeers({ ...PEERS, ...HEAVY_PEERS })
  if (files.some(needsCache)) {
    installCondaPeers()
    await buildLastRelease()
  }
  if (files.includes('test/browser/manual.test.ts')) await installGenerator()
}

/**
 * Builds the last release for the tests that compare with it. A build installs packages, which the tests cannot do. They find the result in
 * the cache.
 */
async function buildLastRelease() {
  // With what has just been installed.
  const { bundleProgram } = await import('../bundle-program.mjs')
  const { buildRelease, LAST_RELEASE } = await import(await bundleProgram('test/support', 'release-build.ts'))
  buildRelease(LAST_RELEASE)
}

/** Puts the programs from conda-forge on the PATH of the tests. If that fails, says what to install and ends with 1. */
function installCondaPeers() {
  const programs = Object.keys(CONDA_PEERS)
  const packages = Object.values(CONDA_PEERS).flat()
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
