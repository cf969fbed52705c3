import { KEY_TYPES, NEEDED_KEYS } from '../checks/keys.ts'
import { alternatives, type JsonSchema } from '../schema/allowed-keys.ts'

/** One key of a schema, as the reference shows it. */
export interface ListedKey {
  /** Such as `notify[].url` or `services.*.ttl`. In a mapping that has a title, it begins with the title: `endpoint.weight`. */
  readonly path: string
  /** The key at the top of the file, or the title. */
  readonly section: string
  /** The way from the top of the file. For a mapping that has a title, it is the first way that leads there. */
  readonly way: readonly string[]
  readonly node: JsonSchema
  /** The description without its last sentence about the default. */
  readonly meaning: string
  /** In Markdown. Undefined if the key is required, or if the schema fails to state it. */
  readonly defaultText: string | undefined
  readonly isRequired: boolean
  /** For a key of a check: the types that accept it, unless all do, and those that need it. */
  readonly checkTypes: readonly string[] | undefined
  readonly neededBy: readonly string[]
}

/**
 * Every key of a schema, in its order. A mapping that has a title is listed once, however many keys take it.
 *
 * A default that the code applies after the schema is the end of the description: `Default: TEXT.` Editors show it too.
 */
export function listConfigKeys(root: JsonSchema): readonly ListedKey[] {
  const keys: ListedKey[] = []
  const titles = new Set<string>()
  const walk = (node: JsonSchema, outer: string, way: readonly string[]): void => {
    for (const form of alternatives(node, root)) {
      const { properties = {}, required = [], additionalProperties: named, items } = form
      const title = form.properties && form.title
      if (title !== undefined && titles.has(title)) continue
      if (title !== undefined) titles.add(title)
      for (const [name, inner] of Object.entries(properties)) {
        const path = [title ?? outer, name].filter((part) => part !== '').join('.')
        keys.push(describeKey(inner, path, [...way, name], required.includes(name)))
        walk(inner, path, [...way, name])
      }
      if (typeof named === 'object') walk(named, `${outer}.*`, way)
      if (items) walk(items, `${outer}[]`, way)
    }
  }
  walk(root, '', [])
  return keys
}

function describeKey(node: JsonSchema, path: string, way: readonly string[], isInRequired: boolean): ListedKey {
  const [meaning = '', stated] = (node.description ?? '').split(' Default: ')
  const defaultText = stated?.replace(/\.$/, '') ?? formatDefault(node)
  const [, checkKey = ''] = path.split(/^checks\.\*\./)
  const checkTypes =
    KEY_TYPES[checkKey] ?? KEY_TYPES[checkKey.split('.', 2).join('.')] ?? KEY_TYPES[checkKey.split('.')[0]!]
  const neededBy = Object.entries(NEEDED_KEYS).flatMap(([type, needed]) =>
    needed.some((key) => key === checkKey) ? type : [],
  )
  const isRequired = defaultText === undefined && (isInRequired || neededBy.length === checkTypes?.length)
  return { path, section: path.split(/[.[]/)[0]!, way, node, meaning, defaultText, isRequired, checkTypes, neededBy }
}

function formatDefault({ default: value, properties }: JsonSchema): string | undefined {
  if (value === undefined) return undefined
  if (typeof value === 'boolean') return value ? '`on`' : '`off`'
  if (typeof value !== 'object' || value === null) return `\`${value}\``
  if (Object.keys(value).length > 0) return `\`${JSON.stringify(value).replaceAll(',', ', ')}\``
  return properties === undefined ? 'none' : 'the defaults of its keys'
}
