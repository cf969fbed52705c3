// @ts-check
/** Installs what the slow tests need and runs them, in a network of their own. Arguments go to jest. */
import './setup.mjs'
import { delimiter, dirname, join } from 'node:path'
import { CONDA_PEERS, EARLIER_RELEASES, HEAVY_PEERS, installPeers, PEERS } from './peers.mjs'
import { findPrograms } from './release/verify/conda-programs.mjs'
import { exitCodeOf, ROOT } from './run.mjs'
import { runInOwnNetwork } from './test-network.mjs'
import { jestCommand, selectGroups } from './test-suites.mjs'

const args = process.argv.slice(2)
const groups = await selectGroups('npm run test:peers', args)
installPeers({ ...PEERS, ...HEAVY_PEERS })
if (groups.some(({ needsCache }) => needsCache)) {
  installCondaPeers()
  await buildEarlierReleases()
}
const codes = groups.map((group) => (group.needsRegistry ? exitCodeOf : runInOwnNetwork)(jestCommand(group, args)))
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
  const [programs, packages] = [Object.keys(CONDA_PEERS), Object.values(CONDA_PEERS).flat()]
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
