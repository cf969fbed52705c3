import * as z from 'zod'
import { durationBetween } from './duration.ts'
import { nameSchema, pathSchema, socketSchema, textSchema } from './name.ts'
import { coordinatesSchema } from './site.ts'
import { storeSchema } from './store.ts'

const vantageSchema = z.strictObject({
  at: coordinatesSchema
    .optional()
    .describe(
      'The location of the vantage. With `views: nearest`, windrose uses it to find the vantage that is nearest to a client. Default: none.',
    ),
  areas: z
    .array(textSchema)
    .prefault([])
    .describe(
      'The areas that this vantage is responsible for. For clients in these areas, the checks of this vantage decide which endpoints are up. An area is a country such as `US`, a continent such as `north-america`, or a name from `geo.areas`.',
    ),
})

/** The section `health`. */
export const healthSchema = z
  .strictObject({
    stores: z
      .array(storeSchema)
      .prefault([])
      .describe(
        'The Redis or Valkey servers through which servers and agents share check results and overrides. Write each store as a URL or as a mapping. The stores are independent of each other, and one working store is enough. Run one store at each of two or three sites.',
      ),
    namespace: nameSchema
      .prefault('default')
      .describe(
        'Keeps this fleet apart from others in the same stores. Copies of one configuration, such as staging, each need their own. All servers and agents of a fleet need the same value.',
      ),
    vantage: nameSchema
      .optional()
      .describe(
        'The name of the location from which this server checks. If the server is at one of your sites, use the name of that site. All servers and agents of a vantage share one vote. `windrose status` needs this key to predict whether the fleet survives the loss of a site. Default: the value of `health.name`.',
      ),
    name: nameSchema
      .optional()
      .describe(
        'The name of this server. The name must be unique among the servers of the same vantage. Default: a name that is derived from the host name, and kept in `state_dir`.',
      ),
    control: z
      .array(socketSchema)
      .optional()
      .describe(
        'DNS servers outside your network, which this server queries to test its own connectivity. If neither they nor the endpoints of another site respond, this server counts as cut off, and stops voting on the health of endpoints. If they lose a share of the queries, its timeouts move no client. `[]` turns the test off. Default: the root name servers. A server that listens only on loopback addresses skips the test, unless it sets `server.proxy_protocol`.',
      ),
    keys: pathSchema
      .optional()
      .describe(
        'The path of `fleet.yaml`, which contains the public keys of all servers and agents. `windrose keys fleet` writes this file. The entry `VANTAGE/*` lists a key that all replicas of a server share. If you set `keys`, the server accepts data from the stores only if the data has a valid signature. You must then also set `signing_key`. Default: none.',
      ),
    signing_key: pathSchema
      .optional()
      .describe(
        'A PEM file with the private key of this server. `windrose keys fleet` writes this file. Default: none.',
      ),
    local_dir: pathSchema
      .optional()
      .describe(
        'The folder that holds the secrets, certificates and programs that checks use. See docs/checks.md#files-of-checks. Default: none.',
      ),
    ramp: z
      .union([z.literal(['off', false]), durationBetween(1000, 86_400_000)], {
        error: 'expected a duration\nfor example 5m, or off',
      })
      .prefault('off')
      .transform((ramp) => (typeof ramp === 'number' ? ramp : 0))
      .describe(
        'The length of the slow start, in which an endpoint gets more clients step by step. A slow start begins when an endpoint recovers, or when a source adds the endpoint. See docs/sources.md#slow-start.',
      ),
    vantages: z
      .record(nameSchema, vantageSchema)
      .prefault({})
      .describe(
        'Where each vantage is, and which clients it is responsible for. Each key is the name of a vantage. windrose uses these entries to assign each client to a vantage: see `health.views`.',
      ),
    views: z
      .enum(['off', 'areas', 'nearest'])
      .optional()
      .describe(
        'Which vantages decide whether an endpoint is up for a client. With `off`, the votes of all vantages decide together. With `areas`, one vantage decides: the one whose `areas` contain the client. `nearest` works like `areas`, and also assigns each client outside these areas to its nearest vantage. Default: if you set `health.vantages.*.areas` or `geo.networks[].vantage` anywhere, the default is `areas`. Otherwise it is `off`.',
      ),
  })
  .prefault({})
  .describe('How servers and agents check health and share the results.')
