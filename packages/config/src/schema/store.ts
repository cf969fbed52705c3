import * as z from 'zod'
import { pathSchema, textSchema } from './name.ts'

/** A store by its URL, or that and how to log in. */
export const storeSchema = z
  .union(
    [
      textSchema,
      z.strictObject({
        url: textSchema.describe(
          'The URL of the store: `redis://HOST:PORT`, or `rediss://HOST:PORT` for TLS. For Redis Sentinel, write `redis+sentinel://HOST:PORT,HOST:PORT/MASTER`. The default port of a Sentinel is 26379. For Redis Cluster, write `redis+cluster://HOST:PORT,HOST:PORT`.',
        ),
        username: textSchema.optional().describe('The ACL user that logs in to the store. Default: none.'),
        password_file: pathSchema
          .optional()
          .describe('A file that holds the password and nothing else. Default: none.'),
        ca_file: pathSchema
          .optional()
          .describe(
            'A PEM file with CA certificates. For this store, the server trusts only these certificate authorities. Default: the root authorities of Node.js and of the machine.',
          ),
        cert_file: pathSchema
          .optional()
          .describe('A PEM file with the client certificate. You must also set `key_file`. Default: none.'),
        key_file: pathSchema.optional().describe('A PEM file with the key of `cert_file`. Default: none.'),
        server_name: textSchema
          .optional()
          .describe('The name that the certificate of the store must have. Default: the host of the URL.'),
        sentinel_username: textSchema
          .optional()
          .describe(
            'The ACL user that logs in to the Sentinels. You must also set `sentinel_password_file`. Default: none.',
          ),
        sentinel_password_file: pathSchema
          .optional()
          .describe('A file that holds the password of the Sentinels. Default: none.'),
      }),
    ],
    { error: 'expected a store\nfor example rediss://redis.example.net, or { url: ..., password_file: FILE }' },
  )
  .transform((store) => (typeof store === 'string' ? { url: store } : store))

/** One entry of `health.stores`, as parsed. */
export type StoreSettings = z.infer<typeof storeSchema>
