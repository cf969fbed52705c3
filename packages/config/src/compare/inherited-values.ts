import { inheritDefaults } from '../checks/inherit-defaults.ts'
import { type CheckSettings, checksSchema } from '../schema/check.ts'
import type { Settings } from '../schema/settings.ts'
import type { SettingsTree } from './keep-settings.ts'

/** A value that a check has from `check_defaults`. It differs from an equal value of the check itself, which later defaults do not change. */
export class Inherited {
  readonly value: unknown

  constructor(value: unknown) {
    this.value = value
  }
}

interface Written {
  readonly checks?: Readonly<Record<string, object>>
  readonly check_defaults?: Readonly<Record<string, unknown>>
}

/** Adds the inherited keys to the checks that `other` has too. A check that is added or removed is shown as it is written. */
export function withInheritedValues(tree: SettingsTree, other: SettingsTree): SettingsTree {
  const parsed = tree.parsed as Settings
  const written = tree.written as Written
  if (parsed.check_defaults === undefined) return tree
  const parsedChecks: Record<string, object> = { ...parsed.checks }
  const writtenChecks = { ...written.checks }
  for (const [name, own] of Object.entries(parsed.checks)) {
    if (!Object.hasOwn((other.parsed as Settings).checks, name)) continue
    const check = inheritDefaults(own, parsed.check_defaults)
    const isInherited = (key: keyof CheckSettings): boolean =>
      check[key] !== undefined && check[key] === parsed.check_defaults?.[key as never]
    const keys = KEYS.filter((key) => own[key] !== undefined || isInherited(key))
    const texts = keys.filter((key) => own[key] === undefined).map((key) => [key, written.check_defaults?.[key]])
    parsedChecks[name] = Object.fromEntries(keys.map((key) => [key, own[key] ?? new Inherited(check[key])]))
    writtenChecks[name] = { ...writtenChecks[name], ...Object.fromEntries(texts) }
  }
  return { ...tree, parsed: { ...parsed, checks: parsedChecks }, written: { ...written, checks: writtenChecks } }
}

/** The keys must stay in the order of the schema, because another order counts as a change. */
const KEYS = Object.keys(checksSchema.unwrap().valueType.shape) as (keyof CheckSettings)[]
