/** Makes the packages of this version in release/. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import { ROOT } from '../run.mjs'
import { writeSbom, writeSums } from './accompany.mjs'
import { writeArchive } from './archive.mjs'
import { writeChart } from './chart.mjs'
import { ARCHITECTURES, NODE, writeDebianPackage } from './debian-package.mjs'
import { fetchPackage } from './fetch-package.mjs'
import { writeImage } from './image.mjs'
import { file, out, packages, program, version, work } from './make-npm-package.mjs'
import { writeManual } from './manual.mjs'
import { makesDebian, makesImages, notMade } from './missing-tools.mjs'

const lastCommit = () => execFileSync('git', ['log', '-1', '--format=%ct'], { cwd: ROOT }).toString().trim()
// https://reproducible-builds.org/specs/source-date-epoch/
process.env.SOURCE_DATE_EPOCH ??= lastCommit()
const date = Number(process.env.SOURCE_DATE_EPOCH)

const files = [file]
/** Of Debian, in the images: name -> version. */
const libraries = {}
for (const [processor, architecture] of makesDebian ? Object.entries(ARCHITECTURES) : []) {
  const node = await fetchPackage(`node-linux-${processor}`, NODE.version, NODE[processor], work)
  const tree = join(work, `debian-${architecture}`)
  files.push(await writeDebianPackage(tree, out, { version, date, processor, program, node }))
  files.push(await writeArchive(join(work, `archive-${architecture}`), out, { version, date, processor, tree }))
  if (!makesImages) continue
  const image = await writeImage(join(work, `image-${architecture}`), out, { version, date, architecture, tree })
  files.push(image.name)
  Object.assign(libraries, image.libraries)
}
files.push(await writeChart(join(work, 'chart'), out, { version, date }))
files.push(await writeManual(out, { version, date }))
files.push(await writeSbom(out, { version, date, packages, node: NODE.version, libraries }))
await writeSums(out, files)
for (const name of files.slice(1)) console.log(`wrote release/${name}`)
for (const reason of notMade) console.log(`not made: ${reason}`)
