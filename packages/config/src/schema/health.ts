import * as z from 'zod'
import { durationBetween } from './duration.ts'
import { nameSchema, pathSchema, socketSchema, textSchema } from './name.ts'
import { coordinatesSchema } from './site.ts'
import { storeSchema } from './store.ts'

const vantageSchema = z.strictObject({
  at: coordinatesSchema.optional().describe('Where the vantage is, for `views: nearest`. Default: none.'),
  areas: z
    .array(textSchema)
    .prefault([])
    .describe(
      'The areas whose clients get the view of this vantage: countries such as `US`, continents such as `north-america`, or names from `geo.areas`.',
    ),
})

export const healthSchema = z
  .strictObject({
    stores: z
      .array(storeSchema)
      .prefault([])
      .describe(
        'The Redis or Valkey servers through which servers and agents share health and overrides. Each is a URL or a mapping. The stores are independent, and any one is enough. Run one at each of two or three sites.',
      ),
    namespace: nameSchema
      .prefault('default')
      .describe(
        'Separates installations that use the same stores. All servers and agents of a fleet need the same value.',
      ),
    vantage: nameSchema
      .optional()
      .describe(
        'The vantage from which this server checks: the name of its site, or of another location. All servers and agents of a vantage have one vote together. Without this key, `windrose status` cannot tell which sites you could lose. Default: the value of `health.name`.',
      ),
    name: nameSchema
      .optional()
      .describe(
        'The name of this server. It must be unique at its vantage. Default: a name that is derived from the host name, and kept in `state_dir`.',
      ),
    control: z
      .array(socketSchema)
      .optional()
      .describe(
        'The test servers of the connectivity test: DNS servers outside your network. If none of them answers, this server is cut off and does not vote. `[]` turns the test off. Default: the root name servers; `[]` if `listen` has only loopback addresses and `server.proxy_protocol` is not set.',
      ),
    keys: pathSchema
      .optional()
      .describe(
        'The file `fleet.yaml` with the public keys of all servers and agents, which `windrose keys fleet` writes. With this key, only signed entries of the stores count. It needs `signing_key`. Default: none.',
      ),
    signing_key: pathSchema
      .optional()
      .describe('A PEM file with the private key of this server, which `windrose keys fleet` writes. Default: none.'),
    local_dir: pathSchema
      .optional()
      .describe(
        'The folder with the secrets, certificates and programs that checks name. See docs/configuration.md#files-of-checks. Default: none.',
      ),
    ramp: z
      .union([z.literal(['off', false]), durationBetween(1000, 86_400_000)], {
        error: 'expected a duration\nfor example 5m, or off',
      })
      .prefault('off')
      .transform((ramp) => (typeof ramp === 'number' ? ramp : 0))
      .describe(
        'How long an endpoint takes to get all its clients, after it has recovered or a source has added it. See docs/configuration.md#slow-start.',
      ),
    vantages: z
      .record(nameSchema, vantageSchema)
      .prefault({})
      .describe('The vantages that `views` can choose from, by name.'),
    views: z
      .enum(['off', 'areas', 'nearest'])
      .optional()
      .describe(
        'Whose checks decide for a client. With `off`, the votes of all vantages decide together. With `areas`, the vantage that lists the country or continent of the client decides. `nearest` does the same, and gives every other client the nearest vantage. Default: `areas` if a vantage has `areas` or an entry of `geo.networks` has a `vantage`; otherwise `off`.',
      ),
  })
  .prefault({})
  .describe('How servers and agents check health and share the results.')
