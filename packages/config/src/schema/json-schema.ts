import * as z from 'zod'
import { configurationSchema } from './settings.ts'

/**
 * The JSON Schema of windrose.yaml, for editors: put `# yaml-language-server: $schema=FILE` into the first line of a
 * configuration. It describes the shape only; references are checked when the configuration is read.
 */
export function configurationJsonSchema(): Readonly<Record<string, unknown>> {
  const { $schema, ...shape } = z.toJSONSchema(configurationSchema, { io: 'input' })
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
