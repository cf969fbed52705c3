// @ts-check
/** For the Dockerfile: builds the program, and fills a folder with the files that windrose adds to the image of Node.js. */
import { cp, mkdir, readFile, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { installWorkspace } from '../install-workspace.mjs'
import { ROOT, run } from '../run.mjs'

const [root] = process.argv.slice(2)
if (root === undefined) throw new Error('usage: node scripts/release/lay-out-image.mjs FOLDER')
installWorkspace(ROOT)

// With what has just been installed.
const [{ writePackage }, { placeExample }] = await Promise.all([import('./npm-package.mjs'), import('./image.mjs')])
const { version } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'))
const work = join(ROOT, 'release/.work')
const program = join(ROOT, 'release/.work/package')
await writePackage(program, { version, work, processors: [process.arch] })
for (const part of ['bin', 'dist', 'demo', 'package.json', 'LICENSE', 'LICENSES.txt', 'NOTICE'])
  await cp(join(program, part), join(root, 'usr/lib/windrose', version, part), { recursive: true })
await mkdir(join(root, 'usr/bin'))
await symlink(`../lib/windrose/${version}/bin/windrose.js`, join(root, 'usr/bin/windrose'))
await placeExample(join(ROOT, 'deploy/debian'), join(root, 'etc/windrose'))
run('chmod', ['-R', 'u=rwX,go=rX', root])
// A clone on Windows has no executable files.
run('chmod', ['+x', join(root, 'usr/bin/windrose')])
