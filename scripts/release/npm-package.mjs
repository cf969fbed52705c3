/** The npm package: the program with all it needs and no dependencies. Every other package has these files inside. */
import { execFileSync } from 'node:child_process'
import { copyFile, cp, mkdir, readFile, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { ROOT, run } from '../run.mjs'
import { bundleProgram, copyKoffi } from './bundle-program.mjs'
import { bundledPackages, licenceTexts } from './bundled-packages.mjs'
import { fetchPackage, lockedIntegrity } from './fetch-package.mjs'

/** What is copied as it is. */
const FILES = [
  'LICENSE',
  'NOTICE',
  'README.md',
  'CHANGELOG.md',
  'SECURITY.md',
  'docs',
  'examples',
  'deploy',
  'geo-data/README.md',
]

/**
 * Fills `folder` with the files of the package, for these processors. Returns the npm packages whose code went into it.
 * What the machine has not installed is downloaded into `work`.
 */
export async function writePackage(folder, { version, work, processors = ['x64', 'arm64'] }) {
  const program = join(folder, 'dist/bundle')
  const metafile = await bundleProgram(program, { minify: true })
  const packages = await bundledPackages(metafile)
  const koffi = packages.find(({ name }) => name === 'koffi')
  for (const processor of processors.filter((name) => name !== process.arch)) {
    const name = `@koromix/koffi-linux-${processor}`
    const files = await fetchPackage(name, koffi.version, await lockedIntegrity(name, koffi.version), work)
    await copyKoffi(files, processor, program)
  }
  await cp(join(ROOT, 'packages/cli/bin'), join(folder, 'bin'), { recursive: true })
  await cp(join(ROOT, 'packages/cli/demo'), join(folder, 'demo'), { recursive: true })
  await copyFile(join(ROOT, 'packages/config/schema/windrose.schema.json'), join(folder, 'windrose.schema.json'))
  for (const file of FILES) {
    await mkdir(dirname(join(folder, file)), { recursive: true })
    await cp(join(ROOT, file), join(folder, file), { recursive: true })
  }
  const manual = join(folder, 'docs/configuration.md')
  await writeFile(manual, (await readFile(manual, 'utf8')).replace('../packages/config/schema/', '../'))
  await writeFile(join(folder, 'LICENSES.txt'), await licenceTexts(packages))
  const { license, engines } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
  const manifest = {
    name: 'windrose',
    version,
    description: 'Authoritative DNS server that answers every client with the nearest healthy site',
    keywords: ['dns', 'gslb', 'geodns', 'load-balancing', 'failover'],
    license,
    type: 'module',
    bin: { windrose: 'bin/windrose.js' },
    engines,
    os: ['linux'],
  }
  await writeFile(join(folder, 'package.json'), `${JSON.stringify(manifest, undefined, 2)}\n`)
  // What a umask took away is given back: it would show in the octets.
  run('chmod', ['-R', 'u=rwX,go=rX', folder])
  return packages
}

/** Packs the folder as npm does, always to the same octets. Returns the name of the file. */
export function packPackage(folder, out) {
  return execFileSync('npm', ['pack', '--silent', '--ignore-scripts', '--pack-destination', out, folder])
    .toString()
    .trim()
}
