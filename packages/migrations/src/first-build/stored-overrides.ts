import type { Override } from '@windrose/overrides'
import { isFields } from '../fields.ts'

/** The overrides of a file or a store, and what is wrong with the rest. */
export interface StoredOverrides {
  readonly overrides: readonly Override[]
  readonly problems: readonly string[]
}

/** Reads stored overrides, and keeps every valid one: a damaged entry must not lose the others. */
export function readStoredOverrides(values: unknown): StoredOverrides {
  if (!Array.isArray(values)) return { overrides: [], problems: ['expected a list of overrides'] }
  const overrides = values.filter(isStoredOverride)
  const damaged = values.length - overrides.length
  return { overrides, problems: damaged === 0 ? [] : [`${damaged} of ${values.length} overrides are damaged`] }
}

/** Parses JSON; gives undefined for any other text. */
export function readJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/** Whether a value is an override as it was stored. */
export function isStoredOverride(value: unknown): value is Override {
  if (!isFields(value) || !isFields(value['target'])) return false
  const { id, reason, author, action, createdAt, expiresAt = 0, target } = value
  const names = TARGET_NAMES.get(target['kind'])?.map((name) => target[name]) ?? [undefined]
  return (
    [id, reason, author, ...names].every((text) => typeof text === 'string') &&
    [createdAt, expiresAt].every(Number.isSafeInteger) &&
    (action === 'drain' || action === 'down' || action === 'up')
  )
}

/**
 * Gives an override an id of its own. A second override for a target replaced the first under the same id, but today an id stands for one
 * version.
 */
export function withOwnId(override: Override): Override {
  return { ...override, id: `${override.id}-${override.createdAt}` }
}

const TARGET_NAMES = new Map<unknown, readonly string[]>([
  ['site', ['site']],
  ['service', ['service']],
  ['pool', ['service', 'site']],
  ['endpoint', ['service', 'site', 'endpoint']],
])
