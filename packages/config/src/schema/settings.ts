import * as z from 'zod'
import { guaranteesSchema } from '../guarantees/guarantee-settings.ts'
import { teamsSchema } from '../teams/team-settings.ts'
import { checksSchema } from './check.ts'
import { durationBetween } from './duration.ts'
import { geoSchema } from './geo.ts'
import { healthSchema } from './health.ts'
import { nameSchema, switchSchema, textSchema } from './name.ts'
import { notifySchema } from './notify.ts'
import { serverSchema } from './server.ts'
import { servicesSchema } from './service.ts'
import { siteSchema } from './site.ts'
import { zonesSchema } from './zone.ts'

const USER_ROLES = ['read', 'operate', 'administer'] as const
const PROXY_GRANTS_MAX = 1000

const proxyGrantsSchema = z
  .record(
    z.string(),
    z.strictObject({
      role: z.enum(USER_ROLES).optional().describe('The role. With `team`, the default is administer.'),
      team: nameSchema.optional().describe('The role counts only for the files, services and names of this team.'),
    }),
  )
  .refine((grants) => Object.keys(grants).length <= PROXY_GRANTS_MAX, {
    error: `more than ${PROXY_GRANTS_MAX} entries`,
  })
  .optional()

/** The shape of windrose.yaml. Every key has a description: they are the reference. */
export const configurationSchema = z.strictObject({
  listen: z
    .union([textSchema, z.array(textSchema).min(1)], {
      error: 'expected addresses\nfor example [127.0.0.1:5300, "[::1]:5300"]',
    })
    .prefault(['0.0.0.0:53', '[::]:53'])
    .transform((listen) => (typeof listen === 'string' ? [listen] : listen))
    .describe(
      'Where the server listens for queries, over UDP and TCP: ADDRESS:PORT, or a list of them. IPv6 in brackets and quotes.',
    ),
  include: z
    .union([textSchema, z.array(textSchema)], { error: 'expected files\nfor example conf.d/*.yaml' })
    .optional()
    .describe(
      'Files with more sites, checks, services and zones, such as conf.d/*.yaml, or a list of them. A * in the name stands for any characters.',
    ),
  geo: geoSchema,
  sites: z.record(nameSchema, siteSchema).prefault({}).describe('The data centres, by name.'),
  checks: checksSchema,
  services: servicesSchema,
  sources: z
    .strictObject({
      grace: durationBetween(0, 86_400_000)
        .prefault('5m')
        .describe('How long healthy endpoints stay after their source suddenly lists none, or less than half as many.'),
    })
    .prefault({})
    .describe('Settings for all sources that add endpoints at run time.'),
  zones: zonesSchema,
  guarantees: guaranteesSchema,
  teams: teamsSchema,
  health: healthSchema,
  control: z
    .strictObject({
      listen: z
        .union([textSchema, z.array(textSchema).min(1)], { error: 'expected addresses\nfor example 127.0.0.1:8053' })
        .prefault('127.0.0.1:8053')
        .transform((listen) => (typeof listen === 'string' ? [listen] : listen))
        .describe(
          'Where the control API listens: ADDRESS:PORT, or a list of them. Addresses other than loopback need TLS and tokens.',
        ),
      cert_file: textSchema
        .optional()
        .describe('A PEM file with the server certificate, for access from other machines. Renewals need no reload.'),
      key_file: textSchema.optional().describe('A PEM file with the key of `cert_file`.'),
      metrics: textSchema
        .optional()
        .describe('An extra address for /metrics, /livez and /readyz, without TLS or authentication: ADDRESS:PORT.'),
      url: textSchema
        .optional()
        .describe(
          'The URL at which people open the dashboard, such as https://ns1.example.com:8053. Notifications link to it.',
        ),
      tokens: textSchema
        .optional()
        .describe('A file of tokens with roles, made by `windrose keys token`. Changes need no reload.'),
      readers: z.array(textSchema).prefault([]).describe('Networks from which clients may read without a token.'),
      proxy: z
        .strictObject({
          addresses: z
            .array(textSchema)
            .min(1)
            .describe('Prefixes of the proxies. The header is ignored from all other addresses.'),
          header: textSchema.prefault('X-Remote-User').describe('The header with the name of the user.'),
          role: z
            .enum([...USER_ROLES, 'none'])
            .prefault('read')
            .describe('The role of the users that it signs in, unless `groups` or `users` match them.'),
          groups_header: textSchema
            .optional()
            .describe(
              'The header with the groups of the user, separated by commas. The proxy must remove it from what clients send.',
            ),
          groups: proxyGrantsSchema.describe('The role and the team of the members of a group, by its name.'),
          users: proxyGrantsSchema.describe('The role and the team of a user, by name.'),
        })
        .optional()
        .describe('A proxy in front that signs users in and names them in a header.'),
    })
    .prefault({})
    .describe('The control API. The token in `state_dir` has full access.'),
  notify: notifySchema,
  server: serverSchema,
  revisions: switchSchema
    .prefault(false)
    .describe(
      'Whether `windrose apply` may replace the fleet settings of this file. With stores it needs `health.keys` and `health.signing_key`.',
    ),
  state_dir: textSchema
    .optional()
    .describe(
      'Where state is kept across restarts. By default /var/lib/windrose for root, else windrose below $XDG_STATE_HOME.',
    ),
  log: z
    .strictObject({
      level: z
        .enum(['trace', 'debug', 'info', 'warn', 'error', 'fatal'])
        .prefault('info')
        .describe('The lowest level that is logged.'),
    })
    .prefault({})
    .describe('The log, JSON lines on standard error.'),
})

/**
 * The content of windrose.yaml, after its shape was checked: defaults filled in, durations as numbers, names as texts.
 *
 * Whether the names refer to anything is not known yet; compile-configuration.ts finds that out.
 */
export type Settings = z.infer<typeof configurationSchema>

export type LogLevel = Settings['log']['level']
