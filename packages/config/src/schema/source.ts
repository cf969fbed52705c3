import * as z from 'zod'
import { dnsServerSchema, domainSchema, nameSchema, pathSchema, textSchema } from './name.ts'

const sourceSchema = z
  .strictObject({
    file: pathSchema
      .optional()
      .describe(
        "A file that lists the endpoints. Write one address on each line, or use Prometheus's `file_sd` format, in JSON or YAML. In each source, set either `file` or `srv`. See docs/sources.md#files-of-endpoints. Default: none.",
      ),
    labels: z
      .record(textSchema, z.string({ error: 'expected a text\nput it in quotes' }))
      .optional()
      .describe(
        'Selects a part of a `file_sd` file, as in `{ job: web }`. Such a file lists addresses in groups, and each group has labels. windrose uses only the groups that have all the labels that you write here. Default: all groups.',
      ),
    srv: domainSchema
      .optional()
      .describe(
        'A DNS name that has SRV records. The addresses of the SRV targets become the endpoints. See docs/sources.md#srv-names. Default: none.',
      ),
    resolver: z
      .union([dnsServerSchema, z.array(dnsServerSchema).min(1)], {
        error: 'expected an address, or a list of addresses',
      })
      .optional()
      .describe(
        'The resolvers that the server uses to look up the name in `srv`. Default: the value of `server.resolvers`.',
      ),
  })
  .refine(({ file, srv }) => (file === undefined) !== (srv === undefined), {
    error: 'a source has one of "file" and "srv"',
  })

/** A file or SRV name that lists a pool's endpoints, as parsed. */
export type SourceSettings = z.infer<typeof sourceSchema>

/** The sources of a pool, by name. */
export const poolSourcesSchema = z
  .record(nameSchema, sourceSchema)
  .optional()
  .describe(
    'Files and SRV names that add endpoints to the pool. Give each of these sources a name of your choice. When a file or the SRV records change, windrose updates the pool without a reload. Default: none.',
  )
