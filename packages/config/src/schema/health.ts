import * as z from 'zod'
import { durationBetween } from './duration.ts'
import { nameSchema, textSchema } from './name.ts'
import { coordinatesSchema } from './site.ts'
import { storeSchema } from './store.ts'

const vantageSchema = z.strictObject({
  at: coordinatesSchema
    .optional()
    .describe('The location of the vantage: [latitude, longitude], for `views: nearest`.'),
  areas: z
    .array(textSchema)
    .prefault([])
    .describe(
      'The areas whose clients get its view: country codes (US), names of continents (north-america), areas of `geo.areas`.',
    ),
})

export const healthSchema = z
  .strictObject({
    stores: z
      .array(storeSchema)
      .prefault([])
      .describe(
        'Redis or Valkey servers through which servers and agents share health and overrides: ideally one at each of two or three sites. Each is independent of the others; any one is enough.',
      ),
    namespace: nameSchema
      .prefault('default')
      .describe('The name of this installation in the stores, the same for all its servers and agents.'),
    vantage: nameSchema
      .optional()
      .describe(
        'The location that this server checks from. Servers and agents at the same location use the same name: together they have one vote. By default `name`.',
      ),
    name: nameSchema
      .optional()
      .describe(
        'The name of this server, unique at its vantage. By default derived from the host name, and kept in `state_dir`.',
      ),
    control: z
      .array(textSchema)
      .optional()
      .describe(
        'External DNS servers, ADDRESS:PORT. If none of them answers, this server is cut off and does not vote. By default the root name servers; none where `listen` has loopback addresses only and `server.proxy_protocol` is not set.',
      ),
    keys: textSchema
      .optional()
      .describe(
        'The file with the public keys of all servers and agents, made by `windrose keys fleet`. With this file set, only signed entries count.',
      ),
    signing_key: textSchema.optional().describe('The private key of this server: a PEM file.'),
    local_dir: textSchema
      .optional()
      .describe(
        'The folder with the secrets, certificates and commands that checks refer to, for the probes of this server.',
      ),
    ramp: z
      .union([z.literal(['off', false]), durationBetween(1000, 86_400_000)], {
        error: 'expected a duration\nfor example 5m, or off',
      })
      .prefault('off')
      .transform((ramp) => (typeof ramp === 'number' ? ramp : 0))
      .describe(
        'Slow start: how long an endpoint that has recovered, or that a source adds, takes to get all its clients: a duration, or off.',
      ),
    vantages: z.record(nameSchema, vantageSchema).prefault({}).describe('The vantages for `views`, by name.'),
    views: z
      .enum(['off', 'areas', 'nearest'])
      .optional()
      .describe(
        "Whose verdicts steer a client: the verdicts of all vantages (off), of the vantage that has the client's area (areas), or of the nearest one if no vantage has it (nearest). By default areas where a vantage has areas or an entry of `geo.networks` names one, else off.",
      ),
  })
  .prefault({})
  .describe('How servers and agents check health and share the results.')
