// @ts-check
/** Installs the dependencies and builds: all that the `windrose` command needs. Skips each step whose inputs are unchanged. */
import { readFileSync, rmSync, symlinkSync } from 'node:fs'
import { makeIfChanged } from './cache.mjs'
import { installWorkspace } from './install-workspace.mjs'
import { listFiles } from './list-files.mjs'
import { readCommit } from './release/read-commit.mjs'
import { ROOT } from './run.mjs'

if (Number.parseInt(process.versions.node, 10) < 26) {
  console.error(`windrose needs Node.js 26 or later, this is ${process.version}`)
  process.exit(1)
}

const sources = listFiles('packages', 'scripts/release', 'geo-data').filter((file) => !file.endsWith('.test.ts'))
const manifests = ['package.json', 'bench/package.json', ...sources.filter((file) => file.endsWith('/package.json'))]
const dependencies = [process.platform, process.arch, ...read(['pnpm-lock.yaml', 'pnpm-workspace.yaml', ...manifests])]
await makeIfChanged(`${ROOT}node_modules/.pnpm`, dependencies, install)
await makeIfChanged(
  `${ROOT}packages/cli/dist/bundle`,
  [...dependencies, readCommit(), ...read(['tsconfig.base.json', ...sources])],
  // With what has just been installed.
  () => import('./bundle.mjs'),
)

function install() {
  installWorkspace(ROOT)
  // pnpm links only the commands of dependencies.
  rmSync(`${ROOT}node_modules/.bin/windrose`, { force: true })
  symlinkSync('../../bin/windrose.js', `${ROOT}node_modules/.bin/windrose`)
}

/** @param {readonly string[]} files */
function read(files) {
  return files.flatMap((file) => [file, readFileSync(ROOT + file)])
}
