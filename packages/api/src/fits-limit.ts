import { matchGlob } from '@windrose/text'

/** Whether the sites or services that a session is limited to allow this one. Without a name: whether they allow all. */
export function fitsLimit(patterns: readonly string[] | undefined, name = '*'): boolean {
  return patterns?.some((pattern) => matchGlob(pattern, name)) ?? true
}
