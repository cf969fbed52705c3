import { CHECK_DEFAULTS, type Check, DNS_CHECK_QTYPES } from '@windrose/health'
import { printDuration } from '@windrose/text'
import * as z from 'zod'
import { expectSchema, headerNameSchema, statusesSchema } from './check-expect.ts'
import { durationBetween } from './duration.ts'
import { integerBetween, localFileSchema, nameSchema, switchSchema, textSchema } from './name.ts'

const CHECK_TYPES = [
  'http',
  'https',
  'tcp',
  'tls',
  'dns',
  'grpc',
  'icmp',
  'redis',
  'postgres',
  'mysql',
  'command',
  'push',
] as const satisfies readonly Check['type'][]

const headersSchema = z.record(
  headerNameSchema,
  z.string().regex(/^[\t\x20-\x7e]*$/, { error: 'a header is printable ASCII' }),
)

const qnameSchema = z.string().regex(/^(?=.{1,254}$)(\.|([!-\-/-[\]-~]{1,63}\.)*[!-\-/-[\]-~]{1,63}\.?)$/, {
  error: 'not a domain name\nlabels of up to 63 printable ASCII characters, without escapes',
})

const tlsSchema = z
  .union(
    [
      switchSchema,
      z.strictObject({
        verify: switchSchema.optional().describe('Whether the certificate must be valid for the name. On by default.'),
        server_name: textSchema
          .optional()
          .describe('The name that is sent (SNI) and that the certificate must carry. By default `host`.'),
        ca: localFileSchema
          .optional()
          .describe("Certificate authorities to trust instead of the system's: a PEM file in `health.local_dir`."),
        cert: localFileSchema
          .optional()
          .describe('The client certificate with its intermediates: a PEM file in `health.local_dir`.'),
        key: localFileSchema.optional().describe('The key of `cert`: a PEM file in `health.local_dir`.'),
        min_version: numeralSchema(['1.2', '1.3']).optional().describe('The lowest TLS version. By default 1.2.'),
        max_version: numeralSchema(['1.2', '1.3']).optional().describe('The highest TLS version. By default 1.3.'),
        min_days_left: integerBetween(0, 3650)
          .optional()
          .describe(
            'The endpoint is degraded when a certificate of its chain expires in fewer days. By default 14, at most a third of its lifetime, and off without `verify`; 0 turns this off.',
          ),
      }),
    ],
    { error: 'expected on, off, or a mapping of its options' },
  )
  .describe('https, tls, tcp, dns, grpc, redis, postgres, mysql: use TLS, and check the certificate in this way.')

/** Octets as pairs of hexadecimal digits, blanks between them allowed; its value is the digits alone, in lower case. */
export const hexSchema: z.ZodType<string> = z
  .string()
  .regex(/^\s*([0-9A-Fa-f]{2}\s*)+$/, {
    error: 'expected bytes as pairs of hexadecimal digits\nfor example "0d0a" or "0d 0a"',
  })
  .transform((text) => text.replace(/\s+/g, '').toLowerCase())

/** What is probed and how; durations in milliseconds. Which keys go with which type is checked later. */
const checkSchema = z.strictObject({
  type: z.enum(CHECK_TYPES).describe('The kind of probe. docs/checks.md has a section for each.'),
  port: integerBetween(1, 65_535)
    .optional()
    .describe('The port to connect to. By default the usual port of the type; tcp and grpc need one.'),
  version: numeralSchema(['1.1', '2']).optional().describe('http, https: the version of HTTP. By default 1.1.'),
  path: z
    .string()
    .regex(/^\/[\x21-\x7e]*$/, { error: 'a path starts with "/" and holds no spaces' })
    .optional()
    .describe('http, https: the path, with its query. By default "/".'),
  host: textSchema
    .optional()
    .describe("http, https, grpc: the Host header, and the name sent in TLS. By default the endpoint's address."),
  method: z
    .string()
    .regex(/^(?!CONNECT$)[A-Z][A-Z-]*$/, {
      error: 'not a method\nin capitals, such as GET or POST; CONNECT is not sent',
    })
    .optional()
    .describe('http, https: the method. By default GET.'),
  headers: headersSchema.optional().describe('http, https: more headers of the request. grpc: metadata of the call.'),
  body: textSchema.optional().describe('http, https: the body of the request.'),
  auth: z
    .strictObject({
      user: textSchema.optional().describe('The user of basic authentication; with `password`.'),
      password: localFileSchema.optional().describe('The file in `health.local_dir` that holds the password.'),
      token: localFileSchema.optional().describe('The file in `health.local_dir` that holds a bearer token.'),
    })
    .optional()
    .describe('http, https: credentials: user and password, or a token.'),
  redirects: integerBetween(0, 10)
    .optional()
    .describe("http, https: how many redirects are followed, on the endpoint's own address. By default none."),
  expect: expectSchema.optional(),
  tls: tlsSchema.optional(),
  send: textSchema.optional().describe('tcp: text to send after connecting.'),
  send_hex: hexSchema.optional().describe('tcp: the same as hexadecimal digits.'),
  expect_text: textSchema
    .optional()
    .describe('tcp: text that the endpoint must send. By default a connection is enough.'),
  expect_hex: hexSchema.optional().describe('tcp: the same as hexadecimal digits.'),
  expect_matches: textSchema.optional().describe('tcp: a regular expression that the text of the endpoint must match.'),
  proxy_protocol: z
    .enum(['v1', 'v2'])
    .optional()
    .describe('Checks over TCP: send a PROXY protocol header first, as a proxy does for its health checks.'),
  transport: z.enum(['udp', 'tcp']).optional().describe('dns: the transport. By default udp.'),
  qname: qnameSchema.optional().describe('dns: the name to query.'),
  qtype: z.enum(DNS_CHECK_QTYPES).optional().describe('dns: the type to query. By default A.'),
  recursion_desired: switchSchema.optional().describe('dns: the RD flag of the question. By default off.'),
  service: textSchema.optional().describe('grpc: the service to check. By default the server as a whole.'),
  user: textSchema
    .optional()
    .describe('redis: the user of `password`, by default none. postgres, mysql: the user, by default windrose.'),
  password: localFileSchema.optional().describe('redis: the file in `health.local_dir` that holds the password.'),
  must_not_exist: textSchema.optional().describe('redis: a key that marks maintenance: while it exists, probes fail.'),
  database: textSchema.optional().describe('postgres: the database. By default the one named like the user.'),
  command: z
    .tuple([localFileSchema], textSchema)
    .optional()
    .describe('command: a program in `health.local_dir` and its arguments, as a list. It runs without a shell.'),
  env: z
    .array(z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, { error: 'not the name of an environment variable' }))
    .optional()
    .describe("command: the agent's environment variables that the program may see. By default none."),
  ttl: durationBetween(1_000, 7 * 86_400_000)
    .optional()
    .describe('push: how long a push is valid. Without a new one in this time the endpoint is down.'),
  interval: durationBetween(100, 86_400_000)
    .optional()
    .describe(
      `Time from the start of one probe to the start of the next. By default ${printDuration(CHECK_DEFAULTS.intervalMs)}.`,
    ),
  timeout: durationBetween(10, 3_600_000)
    .optional()
    .describe('How long a whole probe may take; must be below the interval. By default half of it, at most 3s.'),
  jitter: z
    .number()
    .min(0)
    .max(1)
    .optional()
    .describe(`Random delay of each probe, as a share of the interval: 0 to 1. By default ${CHECK_DEFAULTS.jitter}.`),
  rise: integerBetween(1, 100)
    .optional()
    .describe(`Consecutive successful probes that mark an endpoint up. By default ${CHECK_DEFAULTS.rise}.`),
  fall: integerBetween(1, 100)
    .optional()
    .describe(`Consecutive failed probes that mark an endpoint down. By default ${CHECK_DEFAULTS.fall}.`),
  down_after: durationBetween(100, 3_600_000)
    .optional()
    .describe(
      'How long a failure must last: an endpoint is down when `fall` probes in a row have failed and none has succeeded for this long. A failed or slow probe then starts further ones at once.',
    ),
  keep_connection: durationBetween(1000, 3_600_000)
    .optional()
    .describe(
      'http, https, grpc: for how long further probes may use a connection. Some connections are still replaced every second. By default each probe connects.',
    ),
  tolerant: integerBetween(1, 100)
    .optional()
    .describe('Consecutive successful probes that reset the count of failures. By default one.'),
  without_data: z
    .enum(['unknown', 'keep'])
    .optional()
    .describe(
      'How an endpoint that was up ranks while no server or agent can check it: as unknown (the default), or as before.',
    ),
  initial_delay: durationBetween(0, 3_600_000).optional().describe('Delay of the first probe. By default none.'),
  fast_interval: durationBetween(100, 86_400_000)
    .optional()
    .describe('The interval while a verdict is about to change; must be below `interval`. By default the same.'),
  max_concurrent: integerBetween(1, 100_000)
    .optional()
    .describe("Maximum concurrent probes of this check in one agent. By default only the agent's own limit applies."),
  max_rate: z
    .number()
    .min(0.01)
    .max(100_000)
    .optional()
    .describe('Maximum probes of this check per second in one agent. By default no limit.'),
  source_address: textSchema.optional().describe('The source address of probes. By default the system chooses.'),
  degraded_when: z
    .strictObject({
      slower_than: durationBetween(1, 3_600_000)
        .optional()
        .describe('A successful probe that takes longer than this counts as degraded.'),
      status: statusesSchema.optional().describe('http, https: accepted statuses that count as degraded.'),
    })
    .optional()
    .describe('When a successful probe counts as degraded: the endpoint still serves, but needs attention.'),
})

export type CheckSettings = z.infer<typeof checkSchema>

export const checksSchema = z
  .record(nameSchema, checkSchema)
  .prefault({})
  .describe('The checks, by name. Services refer to them by these names.')

/** One of these texts. YAML reads 1.2 as a number: that is understood as well. */
function numeralSchema<const Words extends readonly string[]>(words: Words): z.ZodType<Words[number]> {
  return z
    .union([z.enum(words), ...words.map((word) => z.literal(Number(word)))], {
      error: `expected ${words.join(' or ')}`,
    })
    .transform((value) => words.find((word) => Number(word) === Number(value)) ?? words[0]!) as z.ZodType<Words[number]>
}
