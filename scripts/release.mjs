/**
 * Makes the packages of this version in release/, all with the same program: for npm, Debian, containers and Kubernetes. They always
 * have the same octets. It leaves out those whose tools are missing, and says so. With --verify it needs all, and installs and runs
 * each. With --only npm it makes the npm package alone, without Debian's tools.
 */
import { parseArgs } from 'node:util'
import { notMade, notRun } from './release/missing-tools.mjs'

const USAGE = 'usage: npm run release -- [--verify | --only npm]'
const { only, verify } = readOptions()
const lacking = [...notMade, ...notRun]
if (verify && lacking.length > 0) {
  console.error(['--verify needs all packages:', ...lacking].join('\n  '))
  process.exit(1)
}
await import('./setup.mjs')

// With what has just been installed.
await import(only === 'npm' ? './release/make-npm-package.mjs' : './release/make-packages.mjs')
if (verify) await import('./release/verify.mjs')

function readOptions() {
  try {
    const { values } = parseArgs({ options: { only: { type: 'string' }, verify: { type: 'boolean' } } })
    if (values.only === undefined) return values
    if (values.only !== 'npm') throw new Error(`invalid --only "${values.only}": expected npm`)
    if (values.verify) throw new Error('--verify needs all packages: leave out --only')
    return values
  } catch (error) {
    console.error(`${error.message}\n${USAGE}`)
    process.exit(2)
  }
}
