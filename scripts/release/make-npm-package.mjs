// @ts-check
/** Makes the npm package of this version in release/. The other packages are made from its files, in `program`. */
import { mkdir, readFile, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { ROOT } from '../run.mjs'
import { packPackage, writePackage } from './npm-package.mjs'

/** @type {string} */
export const version = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8')).version
export const out = join(ROOT, 'release')
export const work = join(out, '.work')
export const program = join(work, 'package')

await rm(program, { recursive: true, force: true })
await mkdir(work, { recursive: true })
export const packages = await writePackage(program, { version, work })
export const file = packPackage(program, out)
console.log(`wrote release/${file}`)
