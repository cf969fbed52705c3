import { basename } from 'node:path'
import type { Configuration } from '@windrose/config'

/**
 * The geo databases in a form that can be compared. The included one has several paths: a server starts with that of the
 * installation, and its later threads run from its own copy of the program.
 */
export function databaseNames({ databases }: Configuration['geo']): readonly string[] {
  return databases.map((file) => (basename(file) === 'included.mmdb' ? 'included' : file))
}
