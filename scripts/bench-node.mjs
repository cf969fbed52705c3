// @ts-check
/** Builds, runs the importing script again on the Node.js binary of the Debian package and the image, and exits. There it does nothing. */
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { CACHE } from './cache.mjs'
import { NODE } from './release/debian-package.mjs'
import { fetchPackage } from './release/fetch-package.mjs'
import { exitCodeOf } from './run.mjs'

const { platform, arch } = process
if (platform !== 'linux' || (arch !== 'x64' && arch !== 'arm64')) {
  console.error(`cannot run a benchmark on ${platform} ${arch}: expected Linux on x64 or arm64`)
  process.exit(1)
}
const node = realpathSync(join(await fetchPackage(`node-linux-${arch}`, NODE.version, NODE[arch], CACHE), 'bin/node'))
if (process.execPath !== node) {
  await import('./setup.mjs')
  await import('./bundle-bench.mjs')
  process.exit(exitCodeOf([node, ...process.argv.slice(1)]))
}
