// @ts-check
/** The archive for Linux systems without dpkg: the files of the Debian package, and a script that installs them. */
import { cp, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { ROOT } from '../run.mjs'
import { tarFolder } from './tar.mjs'

/**
 * The names that `uname -m` prints, by Node's.
 * @type {Record<string, string>}
 */
const PROCESSORS = { x64: 'x86_64', arm64: 'aarch64' }

/**
 * Lays the files out in `folder`, and packs them. `fleet sync` reads the version and the processor from the name of the top folder.
 * @param {string} folder
 * @param {string} out
 * @param {{ version: string, date: number, processor: string, tree: string }} build `tree` has the files of the Debian package.
 * @returns {Promise<string>} The name of the file in `out`.
 */
export async function writeArchive(folder, out, { version, date, processor, tree }) {
  const name = `windrose-${version}-linux-${PROCESSORS[processor]}`
  await rm(folder, { recursive: true, force: true })
  for (const top of ['etc', 'usr'])
    await cp(join(tree, top), join(folder, 'files', top), { recursive: true, verbatimSymlinks: true })
  await cp(join(ROOT, 'deploy/archive/install'), join(folder, 'install'))
  await writeFile(join(out, `${name}.tar.gz`), gzipSync(await tarFolder(folder, { date, prefix: `${name}/` })))
  return `${name}.tar.gz`
}
