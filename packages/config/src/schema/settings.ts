import * as z from 'zod'
import { checksSchema } from './check.ts'
import { checkDefaultsSchema } from './check-defaults.ts'
import { durationBetween } from './duration.ts'
import { geoSchema } from './geo.ts'
import { guaranteesSchema } from './guarantees.ts'
import { healthSchema } from './health.ts'
import { nameSchema, pathSchema, prefixSchema, socketSchema, switchSchema, textSchema } from './name.ts'
import { notifySchema } from './notify.ts'
import { serverSchema } from './server.ts'
import { servicesSchema } from './service.ts'
import { siteSchema } from './site.ts'
import { teamsSchema } from './team.ts'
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
          'The role that the user or group gets. An entry needs `role`, `team` or both. Default: `administer` if the entry sets `team`; otherwise none.',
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
  check_defaults: checkDefaultsSchema,
  checks: checksSchema,
  services: servicesSchema,
  sources: z
    .strictObject({
      grace: durationBetween(0, 86_400_000)
        .prefault('5m')
        .describe(
          'Protects a pool from a broken source. If a source suddenly drops more than half of its list, the dropped endpoints that are healthy stay in the answers for this time. See docs/sources.md#when-a-source-fails.',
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
        .describe(
          'The addresses of the control API. For any address that is not a loopback address, you must set up TLS and tokens.',
        ),
      cert_file: pathSchema
        .optional()
        .describe(
          'A PEM file with the TLS certificate of the control API, for requests from other machines. You must also set `key_file`. The server uses a renewed certificate without a reload. Default: none.',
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
          'The URL at which people open the dashboard, such as `https://ns1.example.com:8053`. Notifications link to this URL. Default: the last address of `control.listen`.',
        ),
      tokens: pathSchema
        .optional()
        .describe(
          'The file that lists the tokens for the control API, and the role of each token. `windrose keys token` writes this file. Each server needs its own copy of the file. The server notices changes of the file without a reload. Default: none.',
        ),
      readers: z
        .array(prefixSchema)
        .prefault([])
        .describe(
          'Machines in these networks may read from the control API without a token. So may all users of a proxy there.',
        ),
      proxy: z
        .strictObject({
          addresses: z
            .array(prefixSchema)
            .min(1)
            .describe(
              'The addresses of the proxies. The server trusts the user and group headers only in requests from these addresses.',
            ),
          header: textSchema.prefault('X-Remote-User').describe('The header with the name of the user.'),
          role: z
            .enum([...USER_ROLES, 'none'])
            .prefault('read')
            .describe(
              'The default role of a signed-in user. A user gets this role if no entry in `groups` or `users` applies. `none` gives no access.',
            ),
          groups_header: textSchema
            .optional()
            .describe(
              'The header with the groups of the user, separated by commas. You must set this key if you use `groups`. If a client sends this header itself, the proxy must remove it. Default: none.',
            ),
          groups: proxyGrantsSchema.describe(
            `Gives the members of a group a role or a team, as in \`{ sre: { role: operate } }\`. You may list up to ${PROXY_GRANTS_MAX} groups. See docs/how-to/sign-in.md. Default: none.`,
          ),
          users: proxyGrantsSchema.describe(
            `Gives single users a role or a team, as in \`{ alice: { role: operate } }\`. You may list up to ${PROXY_GRANTS_MAX} users. Default: none.`,
          ),
        })
        .optional()
        .describe(
          'Lets a reverse proxy sign users in. The proxy passes the name of the user to the server in a header. See docs/dashboard.md#behind-a-proxy-that-signs-users-in. Default: none.',
        ),
    })
    .prefault({})
    .describe(
      'The control API, which the `windrose` command and the dashboard use. The file `token` in `state_dir` contains a token with full access. See docs/control-api.md.',
    ),
  notify: notifySchema,
  server: serverSchema,
  revisions: switchSchema
    .prefault(false)
    .describe(
      'Whether this server accepts revisions from `windrose apply`. An applied revision replaces the fleet settings of the local configuration. On a server with stores, `revisions: on` also requires `health.keys` and `health.signing_key`. See docs/how-to/apply-a-change.md.',
    ),
  state_dir: pathSchema
    .optional()
    .describe(
      'The folder in which the server keeps data across restarts. The folder holds drains, verdicts, the API token, a copy of the program, and at least a week of history. The history takes up to 232 MiB. The subfolder `client-maps` shortens the next start. It takes up to 128 MiB, and needs no backup. The subfolder `availability` has 13 months of availability, in up to 50 MB for 1,000 services. Default: under systemd, the state directory of the unit. Otherwise `/var/lib/windrose` if the server runs as root. For other users, `$XDG_STATE_HOME/windrose`, or `~/.local/state/windrose` if that variable is not set.',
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

/** The least level of the lines that are logged. */
export type LogLevel = Settings['log']['level']
