/** Programs that Debian does not have. */
import { spawnSync } from 'node:child_process'
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'

/**
 * Where programs are, by name: on the PATH, else in these packages of conda-forge, which micromamba installs into `work`. Undefined
 * if they are nowhere.
 */
export function findPrograms(programs, packages, work) {
  const found = programs.map((name) => spawnSync('which', [name], { encoding: 'utf8' }).stdout?.trim())
  return found.every(Boolean) ? found : installPrograms(programs, packages, work)
}

/**
 * Like `findPrograms`, but ignores the PATH.
 * @param {readonly string[]} programs
 * @param {readonly string[]} packages Names, perhaps with versions: `nodejs>=24`.
 * @param {string} work
 * @returns {string[] | undefined}
 */
export function installPrograms(programs, packages, work) {
  const prefix = join(work, `conda-${packages.join('-').replace(/[^\w.-]+/g, '-')}`)
  const inPrefix = programs.map((name) => join(prefix, 'bin', name))
  if (!inPrefix.every(existsSync)) {
    // micromamba refuses the folder that an interrupted installation leaves.
    rmSync(prefix, { recursive: true, force: true })
    const create = ['create', '-y', '-q', '-p', prefix, '--override-channels', '-c', 'conda-forge', ...packages]
    spawnSync('micromamba', create, { stdio: ['ignore', 'ignore', 'inherit'] })
  }
  return inPrefix.every(existsSync) ? inPrefix : undefined
}
