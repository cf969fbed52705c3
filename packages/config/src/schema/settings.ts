import * as z from 'zod'
import { guaranteesSchema } from '../guarantees/guarantee-settings.ts'
import { teamsSchema } from '../teams/team-settings.ts'
import { checksSchema } from './check.ts'
import { durationBetween } from './duration.ts'
import { geoSchema } from './geo.ts'
import { healthSchema } from './health.ts'
import { nameSchema, pathSchema, prefixSchema, socketSchema, switchSchema, textSchema } from './name.ts'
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
      role: z
        .enum(USER_ROLES)
        .optional()
        .describe(
          'The role that this entry grants. An entry needs `role`, `team` or both. Default: `administer` with `team`; otherwise none.',
        ),
      team: nameSchema
        .optional()
        .describe('Limits the role to the files, services and names of this team. Default: none.'),
    }),
  )
  .refine((grants) => Object.keys(grants).length <= PROXY_GRANTS_MAX, {
    error: `more than ${PROXY_GRANTS_MAX} entries`,
  })
  .optional()

/** The shape of windrose.yaml. Every key has a description: they are the reference. */
export const configurationSchema = z.strictObject({
  listen: z
    .union([socketSchema, z.array(socketSchema).min(1)], {
      error: 'expected addresses\nfor example [127.0.0.1:5300, "[::1]:5300"]',
    })
    .prefault(['0.0.0.0:53', '[::]:53'])
    .transform((listen) => (typeof listen === 'string' ? [listen] : listen))
    .describe('The addresses on which the server answers queries, over UDP and TCP.'),
  include: z
    .union([pathSchema, z.array(pathSchema)], { error: 'expected files\nfor example conf.d/*.yaml' })
    .optional()
    .describe(
      'Files with more sites, checks, services and zones, such as `conf.d/*.yaml`. `*` matches any characters of a file name. See docs/configuration.md#several-files. Default: none.',
    ),
  geo: geoSchema,
  sites: z.record(nameSchema, siteSchema).prefault({}).describe('The data centres, by name.'),
  checks: checksSchema,
  services: servicesSchema,
  sources: z
    .strictObject({
      grace: durationBetween(0, 86_400_000)
        .prefault('5m')
        .describe(
          'How long healthy endpoints stay after their source suddenly lists none, or less than half as many. See docs/what-happens-when.md#sources.',
        ),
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
        .union([socketSchema, z.array(socketSchema).min(1)], {
          error: 'expected addresses\nfor example 127.0.0.1:8053',
        })
        .prefault('127.0.0.1:8053')
        .transform((listen) => (typeof listen === 'string' ? [listen] : listen))
        .describe('The addresses of the control API. Addresses other than loopback need TLS and tokens.'),
      cert_file: pathSchema
        .optional()
        .describe(
          'A PEM file with the TLS certificate for the addresses that other machines reach. It needs `key_file`. If the content of the file is renewed, no reload is needed. Default: none.',
        ),
      key_file: pathSchema.optional().describe('A PEM file with the key of `cert_file`. Default: none.'),
      metrics: socketSchema
        .optional()
        .describe(
          'An extra address that serves `/metrics`, `/livez` and `/readyz` to everybody, without TLS or a token. Default: none.',
        ),
      url: textSchema
        .optional()
        .describe(
          'The URL at which people open the dashboard, such as `https://ns1.example.com:8053`. Notifications link to it. Default: the last address of `control.listen`.',
        ),
      tokens: pathSchema
        .optional()
        .describe(
          'A file of tokens with roles, which `windrose keys token` writes. Each server reads its own copy. If the content of the file changes, no reload is needed. Default: none.',
        ),
      readers: z
        .array(prefixSchema)
        .prefault([])
        .describe('The networks of other machines that may read without a token.'),
      proxy: z
        .strictObject({
          addresses: z
            .array(prefixSchema)
            .min(1)
            .describe('The addresses of the proxies. The headers of all other senders are ignored.'),
          header: textSchema.prefault('X-Remote-User').describe('The header with the name of the user.'),
          role: z
            .enum([...USER_ROLES, 'none'])
            .prefault('read')
            .describe(
              'The role of a signed-in user whom neither `groups` nor `users` matches. `none` gives no access.',
            ),
          groups_header: textSchema
            .optional()
            .describe(
              'The header with the groups of the user, separated by commas. `groups` needs it. The proxy must remove this header from what clients send. Default: none.',
            ),
          groups: proxyGrantsSchema.describe(
            `The role and the team of the members of each group, by the name of the group. It may have ${PROXY_GRANTS_MAX} entries. See docs/how-to/sign-in.md. Default: none.`,
          ),
          users: proxyGrantsSchema.describe(
            `The role and the team of each user, by name. It may have ${PROXY_GRANTS_MAX} entries. Default: none.`,
          ),
        })
        .optional()
        .describe(
          'A proxy that signs users in and names them in a header. See docs/dashboard.md#behind-a-proxy-that-signs-users-in. Default: none.',
        ),
    })
    .prefault({})
    .describe(
      'The control API, which the command and the dashboard use. The token in `state_dir` has full access. See docs/control-api.md.',
    ),
  notify: notifySchema,
  server: serverSchema,
  revisions: switchSchema
    .prefault(false)
    .describe(
      'Whether `windrose apply` may replace the fleet settings of this file. With stores, it needs `health.keys` and `health.signing_key`. See docs/how-to/apply-a-change.md.',
    ),
  state_dir: pathSchema
    .optional()
    .describe(
      'The folder for what must survive a restart: drains, verdicts, the token, a copy of the program, and up to 128 MB for a week of history. Default: the state directory of the systemd unit; otherwise `/var/lib/windrose` for root, and `windrose` in `$XDG_STATE_HOME` or `~/.local/state` for other users.',
    ),
  log: z
    .strictObject({
      level: z
        .enum(['trace', 'debug', 'info', 'warn', 'error', 'fatal'])
        .prefault('info')
        .describe('The lowest level that is logged.'),
    })
    .prefault({})
    .describe('The log, which is written to standard error as JSON lines.'),
})

/**
 * The content of windrose.yaml, after its shape was checked: defaults filled in, durations as numbers, names as texts.
 *
 * Whether the names refer to anything is not known yet; compile-configuration.ts finds that out.
 */
export type Settings = z.infer<typeof configurationSchema>

export type LogLevel = Settings['log']['level']
