/** The npm packages whose code is in the program, with their licences: for LICENSES.txt and the SBOM. */
import { readdir, readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { ROOT } from '../run.mjs'

/** Reads them from esbuild's metafile. Sorted by name; each has `name`, `version`, `license` and its `folder`. */
export async function bundledPackages(metafile) {
  const folders = new Set()
  for (const input of Object.keys(metafile.inputs)) {
    const folder = /^.*node_modules\/(@[^/]+\/)?[^/]+(?=\/)/.exec(input)
    if (folder !== null) folders.add(join(ROOT, folder[0]))
  }
  const system = createRequire(join(ROOT, 'packages/system/package.json'))
  folders.add(dirname(system.resolve('koffi')))
  const packages = await Promise.all([...folders].map(readManifest))
  return packages.sort((a, b) => (`${a.name}@${a.version}` < `${b.name}@${b.version}` ? -1 : 1))
}

/** All licences in one text, as most of them ask for. */
export async function licenceTexts(packages) {
  const texts = await Promise.all(
    packages.map(async ({ name, version, license, folder }) => {
      const file = (await readdir(folder)).find((entry) => /^licen[cs]e/i.test(entry))
      const text = file === undefined ? '' : `\n${(await readFile(join(folder, file), 'utf8')).trim()}\n`
      return `${name} ${version}: ${license}\n${text}`
    }),
  )
  return `windrose contains these packages.\n\n${texts.join(`\n${'-'.repeat(80)}\n\n`)}`
}

async function readManifest(folder) {
  const { name, version, license } = JSON.parse(await readFile(join(folder, 'package.json'), 'utf8'))
  return { name, version, license, folder }
}
