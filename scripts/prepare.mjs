// @ts-check
/**
 * npm runs this script when it installs windrose from a git URL. It clones the repository into its cache, runs
 * `npm install` there, and packs what it then finds. So this script turns that clone into the npm package.
 *
 * npm and pnpm also run it in a checkout, where it does nothing.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, renameSync, rmSync, unlinkSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from './run.mjs'

/** The user's options for installing windrose. The npm and pnpm that build it would inherit them. */
const INHERITED = /^(NODE_ENV|npm_config_(global|location|prefix|package|call|force|omit|only|production))$/i

if (/\/_cacache\/tmp\/git-clone[^/]+\/$/.test(ROOT)) {
  const prefix = process.env['npm_config_global_prefix']
  for (const name of Object.keys(process.env)) if (INHERITED.test(name)) delete process.env[name]
  await replaceCloneByPackage()
  if (prefix !== undefined) removeLinkToClone(join(prefix, 'lib/node_modules/windrose'))
}

async function replaceCloneByPackage() {
  // npm has installed the tools without the lock file.
  rmSync(join(ROOT, 'node_modules'), { recursive: true, force: true })
  await import('./setup.mjs')
  const { writePackage } = await import('./release/npm-package.mjs')
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  const sources = readdirSync(ROOT)
  const work = join(ROOT, '.work')
  const built = join(work, 'package')
  await writePackage(built, { version, work })
  for (const name of sources) rmSync(join(ROOT, name), { recursive: true })
  for (const name of readdirSync(built)) renameSync(join(built, name), join(ROOT, name))
  rmSync(work, { recursive: true })
}

/**
 * The `npm install` in the clone inherits `--global`, so it puts a link to the clone where the package belongs. npm would
 * unpack the package through that link, delete the clone, and report success.
 * @param {string} installed
 */
function removeLinkToClone(installed) {
  if (!existsSync(installed) || realpathSync(installed) !== realpathSync(ROOT)) return
  unlinkSync(installed)
  mkdirSync(installed)
}
