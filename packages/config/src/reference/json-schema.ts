import * as z from 'zod'
import { KEY_TYPES } from '../checks/keys.ts'
import type { JsonSchema } from '../schema/allowed-keys.ts'
import { configurationSchema } from '../schema/settings.ts'

/**
 * The JSON Schema of windrose.yaml, for editors: put `# yaml-language-server: $schema=FILE` into the first line of a
 * configuration. It describes the shape only; references are checked when the configuration is read.
 */
export function configurationJsonSchema(): Readonly<Record<string, unknown>> {
  const { $schema, ...shape } = z.toJSONSchema(configurationSchema, { io: 'input' })
  nameCheckTypes(shape as JsonSchema)
  return {
    $schema,
    title: 'windrose.yaml',
    description: 'The configuration of the windrose name server.',
    ...shape,
    patternProperties: {
      '^x-': { description: 'Ignored: holds YAML anchors that other entries merge with "<<: *NAME".' },
    },
  }
}

/** An editor offers every key for every type of check, so each description begins with the types that accept the key. */
function nameCheckTypes(root: JsonSchema): void {
  const check = root.properties!['checks']!.additionalProperties as JsonSchema
  for (const [key, types] of Object.entries(KEY_TYPES)) {
    const node = key.split('.').reduce((outer, name) => outer.properties![name]!, check)
    Object.assign(node, { description: `${types.join(', ')}: ${node.description}` })
  }
}
