import { isNested, isSameSetting, settingsTreeOf } from './compare-settings.ts'
import type { KeptSettings } from './keep-settings.ts'

/** A service uses the entries of these sections by their names. */
const NAMED = ['checks', 'sites', 'areas']
/** A change in any other section may affect every service. */
const LIMITED = [...NAMED, 'services', 'zones', 'teams', 'guarantees', 'notify', 'control', 'include']

/**
 * The services whose settings or steered names differ, or that name a check, site, area or file that differs. Undefined if any service
 * may be affected. Equal names of different things can only add a service.
 */
export function changedServices(before: KeptSettings, after: KeptSettings): ReadonlySet<string> | undefined {
  const was = settingsTreeOf(before).parsed
  const is = settingsTreeOf(after).parsed
  const changedAt = (...path: string[]): string[] => {
    const old = mappingAt(was, path)
    const now = mappingAt(is, path)
    return Object.keys({ ...old, ...now }).filter((key) => !isSameSetting(old[key], now[key]))
  }
  if (changedAt().some((section) => !LIMITED.includes(section))) return undefined
  const usersOf = (section: string, names: ReadonlySet<unknown>): string[] =>
    names.size === 0
      ? []
      : Object.entries(mappingAt(is, [section])).flatMap(([name, entry]) => (mentions(entry, names) ? name : []))
  const files = [...after.files].flatMap(([name, digest]) => (before.files.get(name) === digest ? [] : name))
  const used = [...files, ...NAMED.flatMap((section) => [...changedAt(section), ...usersOf(section, new Set(files))])]
  const steered = changedAt('zones').flatMap((zone) => {
    const path = ['zones', zone, 'steer']
    return changedAt(...path).flatMap((label) => [was, is].map((tree) => mappingAt(tree, path)[label]))
  })
  return new Set([
    ...changedAt('services'),
    ...usersOf('services', new Set(used)),
    ...steered.filter((name) => typeof name === 'string'),
  ])
}

function mappingAt(tree: unknown, [key, ...rest]: readonly string[]): Readonly<Record<string, unknown>> {
  if (!isNested(tree)) return {}
  return key === undefined ? (tree as Record<string, unknown>) : mappingAt(tree[key as never], rest)
}

function mentions(value: unknown, names: ReadonlySet<unknown>): boolean {
  if (!isNested(value)) return names.has(value)
  return Object.entries(value).some(([key, inner]) => names.has(key) || mentions(inner, names))
}
