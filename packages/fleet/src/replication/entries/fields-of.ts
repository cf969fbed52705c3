export type ForeignFields = Readonly<Record<string, unknown>>

/** An object as it is; any other value has no fields. For objects whose keys are data, such as hashes or the ids of targets. */
export function fieldsOf(value: unknown): ForeignFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as ForeignFields) : {}
}
