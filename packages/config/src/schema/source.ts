import * as z from 'zod'
import { dnsServerSchema, domainSchema, nameSchema, pathSchema, textSchema } from './name.ts'

const sourceSchema = z
  .strictObject({
    file: pathSchema
      .optional()
      .describe(
        "A file with one address on each line, or with Prometheus's `file_sd` in JSON or YAML. A source has either `file` or `srv`. See docs/configuration.md#files-of-endpoints. Default: none.",
      ),
    labels: z
      .record(textSchema, z.string({ error: 'expected a text\nput it in quotes' }))
      .optional()
      .describe('Takes only the groups of a `file_sd` file that have all these labels. Default: all groups.'),
    srv: domainSchema
      .optional()
      .describe('A name whose SRV records lead to the endpoints. See docs/configuration.md#srv-names. Default: none.'),
    resolver: z
      .union([dnsServerSchema, z.array(dnsServerSchema).min(1)], {
        error: 'expected an address, or a list of addresses',
      })
      .optional()
      .describe('The resolvers that are asked for the name in `srv`. Default: the value of `server.resolvers`.'),
  })
  .refine(({ file, srv }) => (file === undefined) !== (srv === undefined), {
    error: 'a source has one of "file" and "srv"',
  })

export type SourceSettings = z.infer<typeof sourceSchema>

export const poolSourcesSchema = z
  .record(nameSchema, sourceSchema)
  .optional()
  .describe(
    'Files and SRV names that add endpoints to the pool, by a name of your choice. When their content changes, no reload is needed. Default: none.',
  )
