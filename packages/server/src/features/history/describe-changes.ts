import { isDeepStrictEqual } from 'node:util'
import { compareSettings, withRevisionUnpacked } from '@windrose/config'
import type { Compiled } from '@windrose/snapshot'

type Served = Pick<Compiled, 'configuration' | 'contents'>

/** Describes what a reload changed, in short sentences. Their number is limited; the rest are counted. */
export function describeChanges(before: Served, after: Served): readonly string[] {
  const changes = compareSettings(before.configuration.settings, after.configuration.settings)
  // Changes of comments and of transferred zones have no sentence of their own.
  const all = changes.length > 0 ? changes : compareFiles(before, after)
  return all.length <= MAX ? all : [...all.slice(0, MAX), `${all.length - MAX} more changes`]
}

const MAX = 20

function compareFiles(from: Served, to: Served): readonly string[] {
  const before = withRevisionUnpacked(from.contents, from.configuration.file)
  const after = withRevisionUnpacked(to.contents, to.configuration.file)
  return [...after].flatMap(([file, text]) => (isDeepStrictEqual(before.get(file), text) ? [] : [`${file} changed`]))
}
