// @ts-check
/** What the scripts keep from one run to the next. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'

/** The downloads, which all clones of a user share. It is safe to delete. */
export const CACHE = resolve(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'windrose')

/**
 * Makes an output, unless it was last made from the same inputs. Their digest is kept beside it.
 * @param {string} output A file or folder.
 * @param {readonly (string | Buffer)[]} inputs
 * @param {() => unknown} make
 */
export async function makeIfChanged(output, inputs, make) {
  const stamp = `${output}.inputs`
  const digest = inputs.reduce((hash, input) => hash.update(input).update('\0'), createHash('sha256')).digest('hex')
  if (existsSync(output) && existsSync(stamp) && readFileSync(stamp, 'utf8') === digest) return
  // An interrupted run must not pass for the one before it.
  rmSync(stamp, { force: true })
  await make()
  writeFileSync(stamp, digest)
}
