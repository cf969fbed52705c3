import { basename } from 'node:path'
import type { Compiled, ConfigurationFiles } from './compiled.ts'

/**
 * Makes `files` compile with the DNSSEC keys that are served, wherever a zone keeps its folder. Other keys on the disk can break a zone, so
 * they count only from a reload on, which each server guards for itself.
 */
export function withServedKeys(
  files: ConfigurationFiles,
  { kept: { zoneKeys, heldKeys }, contents }: Pick<Compiled, 'kept' | 'contents'>,
): ConfigurationFiles {
  const names = new Set([...(zoneKeys?.values() ?? [])].flat().map(({ name }) => `${name}.key`))
  // The public halves count for the hash of the revision, which must stand for the keys that sign.
  const halves = [...contents].filter(([path]) => names.has(basename(path)))
  return { ...files, zoneKeys, heldKeys, contents: new Map([...(files.contents ?? []), ...halves]) }
}
