import { alternatives, type JsonSchema, jsonSchemaOf } from '../schema/allowed-keys.ts'
import { configurationSchema } from '../schema/settings.ts'

/** One step from a mapping or list to a value in it. */
export interface SchemaStep {
  /** The form that the mapping or list has. */
  readonly form: JsonSchema
  /** A fixed key, `*` for any name, or `[]` for an item. */
  readonly segment: string
  readonly value: JsonSchema
}

/** The forms that a value may have. */
export function formsOf(node: JsonSchema): readonly JsonSchema[] {
  return alternatives(node, jsonSchemaOf(configurationSchema))
}

/**
 * Every key of windrose.yaml, such as `services.*.ttl.max`, with the ways that lead to it. Lists do not show in a key, and a
 * setting that may contain itself is entered once.
 */
export function listSchemaKeys(): ReadonlyMap<string, readonly (readonly SchemaStep[])[]> {
  const keys = new Map<string, (readonly SchemaStep[])[]>()
  const walk = (node: JsonSchema, way: readonly SchemaStep[]): void => {
    const segments = way.flatMap(({ segment }) => (segment === '[]' ? [] : segment))
    const last = way.at(-1)?.segment
    if (last !== undefined && last !== '[]')
      keys.set(segments.join('.'), [...(keys.get(segments.join('.')) ?? []), way])
    for (const form of formsOf(node)) {
      if (way.some((step) => JSON.stringify(step.form) === JSON.stringify(form))) continue
      const { properties = {}, additionalProperties: named, items } = form
      const inner = { ...properties, ...(typeof named === 'object' && { '*': named }), ...(items && { '[]': items }) }
      for (const [segment, value] of Object.entries(inner)) walk(value, [...way, { form, segment, value }])
    }
  }
  walk(jsonSchemaOf(configurationSchema), [])
  return keys
}
