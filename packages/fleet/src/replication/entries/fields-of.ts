/** The fields of an object that another process has sent, before they are checked. */
export type ForeignFields = Readonly<Record<string, unknown>>

/** The fields of a value; one that is no object has none. For objects whose keys are data, such as hashes or the ids of targets. */
export function fieldsOf(value: unknown): ForeignFields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as ForeignFields) : {}
}
