// @ts-check
/**
 * Runs the tests of modules and the scenarios on the Node.js that the Debian package and the image bring, as conda-forge builds it.
 * With arguments, it runs only `npm test` with them.
 */
import './setup.mjs'
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, symlinkSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { NODE } from './release/debian-package.mjs'
import { installPrograms } from './release/verify/conda-programs.mjs'
import { ROOT, run } from './run.mjs'
import { HEAVY_FILES } from './test-suites.mjs'

// conda-forge gets a version later than npm, and skips some.
const wanted = `nodejs>=${NODE.version.split('.')[0]},<=${NODE.version}`
const [node] = installPrograms(['node'], [wanted], join(ROOT, 'node_modules/.cache')) ?? []
if (node === undefined) {
  console.error(
    `Cannot install ${wanted} from conda-forge. Check that micromamba is on the PATH and reaches conda-forge.`,
  )
  process.exit(1)
}
const version = execFileSync(node, ['--print', 'process.versions.node'], { encoding: 'utf8' }).trim()
console.log(`Testing on Node.js ${version}. The packages bring ${NODE.version}.`)
// For `#!/usr/bin/env node`. The folder of conda-forge stays off the PATH, because it would also replace openssl and npm.
const onlyNode = join(dirname(node), '../only-node')
mkdirSync(onlyNode, { recursive: true })
if (!existsSync(join(onlyNode, 'node'))) symlinkSync('../bin/node', join(onlyNode, 'node'))
const env = { PATH: onlyNode + delimiter + process.env['PATH'] }
const args = process.argv.slice(2)
run(node, ['scripts/test.mjs', ...args], env)
if (args.length === 0) run(node, ['scripts/test-peers.mjs', 'test/scenarios/', ...HEAVY_FILES], env)
