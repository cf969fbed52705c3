// @ts-check
import { readdirSync } from 'node:fs'
import { ROOT } from './run.mjs'

const NOT_SOURCE = /^(node_modules|dist)$|^\./

/**
 * The files below folders of the workspace, except installed, built and hidden ones.
 * @param {string[]} folders
 * @returns {string[]} Paths in the workspace.
 */
export function listFiles(...folders) {
  return folders.flatMap((folder) =>
    readdirSync(ROOT + folder, { withFileTypes: true })
      .filter(({ name }) => !NOT_SOURCE.test(name))
      .flatMap((entry) => (entry.isDirectory() ? listFiles(`${folder}/${entry.name}`) : `${folder}/${entry.name}`)),
  )
}
