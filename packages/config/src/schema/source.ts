import * as z from 'zod'
import { nameSchema, textSchema } from './name.ts'

const sourceSchema = z
  .strictObject({
    file: textSchema
      .optional()
      .describe("A file with one address a line, or Prometheus's file_sd in JSON or YAML. Relative to this file."),
    labels: z
      .record(textSchema, z.string({ error: 'expected a text\nput it in quotes' }))
      .optional()
      .describe('Takes only the groups of a file_sd file that have all these labels.'),
    srv: textSchema.optional().describe('A name whose SRV records lead to the endpoints.'),
    resolver: z
      .union([textSchema, z.array(textSchema).min(1)], { error: 'expected an address, or a list of addresses' })
      .optional()
      .describe('Whom to ask for "srv", as ADDRESS or ADDRESS:PORT. By default server.resolvers.'),
  })
  .refine(({ file, srv }) => (file === undefined) !== (srv === undefined), {
    error: 'a source has one of "file" and "srv"',
  })

export type SourceSettings = z.infer<typeof sourceSchema>

export const poolSourcesSchema = z
  .record(nameSchema, sourceSchema)
  .optional()
  .describe('Files and SRV names that list more endpoints, by name. They are followed without a reload.')
