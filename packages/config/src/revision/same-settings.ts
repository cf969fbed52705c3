import type { Configuration } from '../configuration.ts'

type Hashes = Pick<Configuration, 'revision' | 'bareRevision'>

/** Whether two configurations differ in comments at most. One that is far too large for a revision has no `bareRevision`. */
export function hasSameSettings(a: Hashes, b: Hashes): boolean {
  return a.revision === b.revision || (a.bareRevision !== undefined && a.bareRevision === b.bareRevision)
}

/** A hash of a server's own files that changes when somebody edits their fleet settings, but not with a comment or a new key. */
export function editHashOf({ textRevision, revision }: Pick<Configuration, 'textRevision' | 'revision'>): string {
  return textRevision ?? revision
}
