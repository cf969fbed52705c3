import { below, type Facts } from './facts.ts'

/** The parts of JSON Schema that windrose uses. */
export interface Schema {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly enum?: readonly unknown[]
  readonly const?: unknown
  readonly default?: unknown
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly additionalProperties?: Schema | boolean
  readonly items?: Schema | boolean
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly allOf?: readonly Schema[]
}

interface Operation {
  readonly parameters?: readonly { readonly name: string; readonly required?: boolean; readonly schema: Schema }[]
  readonly requestBody?: Content
  readonly responses: Readonly<Record<string, Content>>
}

interface Content {
  readonly content?: Readonly<Record<string, { readonly schema?: Schema }>>
}

export interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>
}

interface Walk {
  /** The document that references point into. */
  readonly root: object
  /** An optional input must stay optional. An output that is always there must stay so. */
  readonly direction: 'input' | 'output'
  readonly add: (path: string, ...traits: readonly string[]) => void
}

export function addConfigurationKeys(facts: Facts, schema: Schema): void {
  walk(schema, '', { root: schema, direction: 'input', add: (...fact) => facts.add('configuration', ...fact) })
}

export function addRoutes(facts: Facts, root: OpenApi): void {
  for (const [path, operations] of Object.entries(root.paths)) {
    for (const [method, { parameters = [], requestBody, responses }] of Object.entries(operations)) {
      const add: Walk['add'] = (...fact) => facts.add(`route ${method.toUpperCase()} ${path}`, ...fact)
      for (const { name, required, schema } of parameters) {
        walk(schema, `parameter ${name}`, { root, direction: 'input', add })
        if (required !== true) add(`parameter ${name}`, 'optional')
      }
      for (const { schema } of Object.values(requestBody?.content ?? {})) {
        walk(schema, 'request', { root, direction: 'input', add })
      }
      for (const [status, { content = {} }] of Object.entries(responses)) {
        add('status', status)
        if (!status.startsWith('2')) continue
        for (const { schema } of Object.values(content)) walk(schema, 'response', { root, direction: 'output', add })
      }
    }
  }
}

function walk(schema: Schema | boolean | undefined, path: string, how: Walk, trail: readonly string[] = []): void {
  if (typeof schema !== 'object') return
  const { $ref, type = [], properties = {}, required = [], anyOf = [], oneOf = [], allOf = [] } = schema
  const isInput = how.direction === 'input'
  if ($ref !== undefined && !trail.includes($ref)) {
    const keys = $ref.split('/').slice(1)
    const target = keys.reduce((inside, key) => (inside as Record<string, object>)[key]!, how.root)
    walk(target, path, how, [...trail, $ref])
  }
  const types = [type].flat().filter((name) => isInput || name !== 'null')
  const values = (schema.enum ?? ('const' in schema ? [schema.const] : [])).map((allowed) => `=${allowed}`)
  const fallback = isInput && 'default' in schema ? [`default ${JSON.stringify(schema.default)}`] : []
  if (path !== '') how.add(path, ...types, ...values, ...fallback)
  for (const variant of [...anyOf, ...oneOf, ...allOf]) walk(variant, path, how, trail)
  for (const [key, property] of Object.entries(properties)) {
    walk(property, below(path, key), how, trail)
    if (required.includes(key) !== isInput) how.add(below(path, key), isInput ? 'optional' : 'always')
  }
  walk(schema.additionalProperties, below(path, '*'), how, trail)
  walk(schema.items, `${path}[]`, how, trail)
}
