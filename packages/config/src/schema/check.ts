import { basename } from 'node:path'
import {
  CHECK_DEFAULTS,
  type Check,
  DEFAULT_DATABASE_USER,
  DEFAULT_PORTS,
  DNS_CHECK_QTYPES,
  DNS_DEFAULTS,
  defaultTimeoutMs,
  EXPIRY_CONCERN_DAYS,
  HTTP_DEFAULTS,
} from '@windrose/health'
import { formatDuration } from '@windrose/text'
import * as z from 'zod'
import { expectSchema, headerNameSchema, statusesSchema } from './check-expect.ts'
import { durationBetween } from './duration.ts'
import { addressSchema, integerBetween, localFileSchema, nameSchema, switchSchema, textSchema } from './name.ts'

/** The types of check, in the order of docs/checks.md. */
export const CHECK_TYPES = [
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

/** The default of `keep_connection`. */
export const KEEP_CONNECTION_MS = 600_000

const PORTS: string = Object.entries(DEFAULT_PORTS)
  .map(([type, port]) => `\`${port}\` for \`${type}\``)
  .join(', ')

const headersSchema = z.record(
  headerNameSchema,
  z.string().regex(/^[\t\x20-\x7e]*$/, { error: 'a header is printable ASCII' }),
)

const qnameSchema = z
  .string()
  .regex(/^(?=.{1,254}$)(\.|([!-\-/-[\]-~]{1,63}\.)*[!-\-/-[\]-~]{1,63}\.?)$/, {
    error: 'not a domain name\nlabels of up to 63 printable ASCII characters, without escapes',
  })
  .meta({ title: 'domain name' })

const tlsSchema = z
  .union(
    [
      switchSchema,
      z.strictObject({
        verify: switchSchema
          .optional()
          .describe(
            'Whether the probe verifies the certificate of the endpoint, including the host name in the certificate. Default: `on`.',
          ),
        server_name: textSchema
          .optional()
          .describe(
            'The host name that the probe sends in the TLS handshake (SNI). The certificate of the endpoint must be valid for this name. Default: the value of `host`; without `host`, the address or name of the endpoint.',
          ),
        ca: localFileSchema
          .optional()
          .describe(
            'A PEM file with root, intermediate or endpoint certificates. The check trusts only the certificates in this file. Default: the root authorities of Node.js and of the machine.',
          ),
        cert: localFileSchema
          .optional()
          .describe(
            'A PEM file with the client certificate and its intermediates. You must also set `key`. Default: none.',
          ),
        key: localFileSchema.optional().describe('A PEM file with the private key of `cert`. Default: none.'),
        min_version: numeralSchema(['1.2', '1.3'])
          .optional()
          .describe('The lowest version of TLS that the probe accepts. Default: `1.2`.'),
        max_version: numeralSchema(['1.2', '1.3'])
          .optional()
          .describe('The highest version of TLS that the probe offers. Default: `1.3`.'),
        min_days_left: integerBetween(0, 3650)
          .optional()
          .describe(
            `windrose warns if a certificate in the endpoint's chain expires in fewer than this many days. The endpoint is then marked as degraded, but stays up, and its service has the problem \`certificate_expires\`. 0 turns the warning off. Default: \`0\` with \`verify: off\`. Otherwise ${EXPIRY_CONCERN_DAYS} days or a sixth of the certificate's lifetime, whichever is shorter.`,
          ),
      }),
    ],
    { error: 'expected on, off, or a mapping of its options' },
  )
  .describe(
    'Whether the probe uses TLS. To turn TLS on with options, write a mapping such as `{ ca: internal-ca.pem }`. Checks of the types `https` and `tls` always use TLS. See docs/checks.md#tls. Default: `on` for `https` and `tls`; `off` for the other types.',
  )

/** Octets as pairs of hexadecimal digits, blanks between them allowed; its value is the digits alone, in lower case. */
export const hexSchema: z.ZodType<string> = z
  .string()
  .regex(/^\s*([0-9A-Fa-f]{2}\s*)+$/, {
    error: 'expected bytes as pairs of hexadecimal digits\nfor example "0d0a" or "0d 0a"',
  })
  .transform((text) => text.replace(/\s+/g, '').toLowerCase())

/** What is probed and how; durations in milliseconds. Which keys go with which type is checked later. */
const checkSchema = z.strictObject({
  type: z.enum(CHECK_TYPES).describe('The type of the check. The page docs/checks.md has an example of each type.'),
  port: integerBetween(1, 65_535)
    .optional()
    .describe(
      `The port that the probe connects to. A \`command\` check passes the port to its program, in the variable \`WINDROSE_PORT\`. Default: ${PORTS}; \`${DNS_DEFAULTS.tlsPort}\` for \`dns\` with TLS; none for \`command\`.`,
    ),
  version: numeralSchema(['1.1', '2']).optional().describe('The version of HTTP. Default: `1.1`.'),
  path: z
    .string()
    .regex(/^\/[\x21-\x7e]*$/, { error: 'a path starts with "/" and holds no spaces' })
    .optional()
    .describe(
      `The path of the request, including any query string. The path starts with \`/\`. Default: \`${HTTP_DEFAULTS.path}\`.`,
    ),
  host: textSchema
    .optional()
    .describe(
      'The host name that the probe sends in the Host header and in the TLS handshake. The probe still connects to the address of the endpoint. Default: the address or name of the endpoint. On ports 80 and 443, and with `https`, the steered names come first. See docs/checks.md#without-host.',
    ),
  method: z
    .string()
    .regex(/^(?!CONNECT$)[A-Z][A-Z-]*$/, {
      error: 'not a method\nin capitals, such as GET or POST; CONNECT is not sent',
    })
    .optional()
    .describe(`The method of the request, in capitals. CONNECT is not allowed. Default: \`${HTTP_DEFAULTS.method}\`.`),
  headers: headersSchema
    .optional()
    .describe(
      'Extra headers of the request, such as `{ Accept: text/plain }`. A `grpc` check sends them as the metadata of the call. Default: none.',
    ),
  body: textSchema.optional().describe('The body of the request. Default: none.'),
  auth: z
    .strictObject({
      user: textSchema
        .optional()
        .describe('The user for basic authentication. You must also set `password`. Default: none.'),
      password: localFileSchema.optional().describe('The file that holds the password of `user`. Default: none.'),
      token: localFileSchema.optional().describe('The file that holds a bearer token. Default: none.'),
    })
    .optional()
    .describe('The credentials of the request: either `user` and `password`, or `token`. Default: none.'),
  redirects: z
    .union([integerBetween(0, 10), switchSchema], { error: 'expected on, off or a number of redirects\n0 to 10' })
    .optional()
    .describe(
      'With `on`, the probe follows up to 10 redirects within the site, also to `https`, and a redirect to another host passes. With a number, it follows that many, to any host name, but only if the scheme and the port stay the same. All requests go to the address of the endpoint. See docs/checks.md#redirects. Default: `off`.',
    ),
  expect: expectSchema.optional(),
  tls: tlsSchema.optional(),
  send: textSchema.optional().describe('Text that the probe sends after it has connected. Default: none.'),
  send_hex: hexSchema
    .optional()
    .describe('Bytes to send in place of `send`, as hexadecimal digits such as `"0d 0a"`. Default: none.'),
  expect_text: textSchema
    .optional()
    .describe(
      'Text that the endpoint must send. Write at most one of `expect_text`, `expect_hex` and `expect_matches`. If you write none of these three keys, the probe succeeds as soon as it has connected. Default: none.',
    ),
  expect_hex: hexSchema
    .optional()
    .describe('Bytes that the endpoint must send, as hexadecimal digits such as `"ff"`. Default: none.'),
  expect_matches: textSchema
    .optional()
    .describe('A regular expression that the text from the endpoint must match. Default: none.'),
  proxy_protocol: z
    .enum(['v1', 'v2'])
    .optional()
    .describe(
      "Makes the probe begin each connection with a PROXY protocol header of this version. A `v1` header contains the source and destination addresses of the probe's connection. A `v2` header contains no addresses: it uses the protocol's LOCAL command, which is meant for health checks. The PROXY protocol needs TCP, so a `dns` check can use this key only with the transport `tcp`. Default: none.",
    ),
  transport: z.enum(['udp', 'tcp']).optional().describe('How the query is sent. Default: `udp`; `tcp` with TLS.'),
  qname: qnameSchema.optional().describe('The name to query.'),
  qtype: z
    .enum(DNS_CHECK_QTYPES)
    .optional()
    .describe(`The type of record to query. Default: \`${DNS_DEFAULTS.qtype}\`.`),
  recursion_desired: switchSchema
    .optional()
    .describe(
      'Whether the query asks for recursion (the RD flag). Set this key to `on` to check a resolver. Default: `off`.',
    ),
  service: textSchema
    .optional()
    .describe(
      'The name of the gRPC service that the probe asks about. Default: none, so the probe asks about the whole gRPC server.',
    ),
  user: textSchema
    .optional()
    .describe(
      `The user name that the probe sends to the database. If you set \`user\` in a \`redis\` check, you must also set \`password\`. Default: \`${DEFAULT_DATABASE_USER}\` for \`postgres\` and \`mysql\`; none for \`redis\`.`,
    ),
  password: localFileSchema.optional().describe('The file that holds the password. Default: none.'),
  must_not_exist: textSchema
    .optional()
    .describe('A Redis key that marks maintenance. Probes fail while this key exists in Redis. Default: none.'),
  database: textSchema
    .optional()
    .describe('The name of the database that the probe asks to connect to. Default: the value of `user`.'),
  command: z
    .tuple(
      [z.preprocess((value) => (typeof value === 'string' ? basename(value) : value), localFileSchema)],
      textSchema,
    )
    .optional()
    .describe(
      'A program in `health.local_dir` and its arguments, such as `[check_x, -w, "5"]`. The program runs without a shell. See docs/checks.md#command.',
    ),
  env: z
    .array(z.string().regex(/^[A-Za-z_][A-Za-z0-9_]*$/, { error: 'not the name of an environment variable' }))
    .optional()
    .describe(
      'The names of environment variables, such as `[HOME]`. The program inherits these variables from the server or agent that runs it. Default: none.',
    ),
  ttl: durationBetween(1_000, 7 * 86_400_000)
    .optional()
    .describe(
      'With a `push` check, the endpoint reports its own state to a server. `ttl` says how long each report stays valid. If no new report arrives in this time, the endpoint goes down.',
    ),
  interval: durationBetween(100, 86_400_000)
    .optional()
    .describe(
      `The time from the start of one probe to the start of the next. Default: \`${formatDuration(CHECK_DEFAULTS.intervalMs)}\`, or twice \`timeout\` or \`fast_interval\` if that is longer.`,
    ),
  timeout: durationBetween(10, 3_600_000)
    .optional()
    .describe(
      `How long a whole probe may take. The timeout must be shorter than \`interval\`. Default: half of \`interval\`, but at most \`${formatDuration(defaultTimeoutMs(Infinity))}\`.`,
    ),
  jitter: z
    .number()
    .min(0)
    .max(1)
    .optional()
    .describe(
      `Delays each probe by a random time. The value sets the longest delay, as a share of \`interval\`. For example, with \`0.1\` and an interval of 10 s, a probe starts up to 1 s late. Default: \`${CHECK_DEFAULTS.jitter}\`.`,
    ),
  rise: integerBetween(1, 100)
    .optional()
    .describe(
      `How many probes in a row must succeed to bring an endpoint up again. Default: \`${CHECK_DEFAULTS.rise}\`.`,
    ),
  fall: integerBetween(1, 100)
    .optional()
    .describe(
      `How many probes in a row must fail to take an endpoint down. If you set this key without \`down_after\`, only probes at the regular interval count. Default: \`${CHECK_DEFAULTS.fall}\`.`,
    ),
  down_after: durationOrOff(100, 3_600_000, '2s')
    .optional()
    .describe(
      'How long an endpoint must keep failing before it counts as down. In addition, `fall` probes in a row must have failed. windrose repeats a failed or slow probe at once, and so finds a dead site within seconds. With `off`, it does not. See docs/checks.md#down_after. Default: 40 % of `interval`; `off` with `fall` or `tolerant`.',
    ),
  keep_connection: durationOrOff(1000, 3_600_000, '10m')
    .optional()
    .describe(
      `How long probes may reuse one connection. Reuse saves TLS handshakes. The time must be longer than \`interval\`. You cannot combine this key with a number of \`redirects\`. With \`off\`, each probe opens a new connection. See docs/checks.md#keep_connection. Default: \`${formatDuration(KEEP_CONNECTION_MS)}\` where that is possible.`,
    ),
  tolerant: integerBetween(1, 100)
    .optional()
    .describe(
      'Raise this value to take down an endpoint that fails only some of its probes. windrose counts the failed probes, and the endpoint goes down when the count reaches `fall`. `tolerant` says how many probes in a row must succeed to reset the count to 0. For example, suppose that `fall` is 3, and that every other probe fails. With `tolerant: 1`, each success resets the count, so the endpoint stays up. With `tolerant: 10`, the failures add up, and the endpoint goes down. Only probes at the regular interval count, so a value above 1 cannot be used with `down_after`. Default: `1`.',
    ),
  vantages: z
    .union([z.enum(['all', 'reached']), z.array(nameSchema).min(1).max(100)], {
      error: 'expected "all", "reached" or a list of vantages\nfor example [fra, iad]',
    })
    .optional()
    .describe(
      'The vantages that vote on this check: `all`, or up to 100 names from `health.vantages`. They also vote against an address that they have never reached, so an address that only a minority reaches is down. With `reached`, each vantage votes only on the addresses that it has reached before, so one is enough. See docs/checks.md#vantages. Default: as `reached`, but an address that most outside vantages have never reached ranks below those that they reach.',
    ),
  when_unreliable: z
    .enum(['note', 'avoid'])
    .optional()
    .describe(
      'What happens when a pool stays up, but a steady share of its probes fails. With `note`, `windrose status` has a note. With `avoid`, somebody is paged, and the clients move to a pool whose probes pass. See docs/checks.md#when_unreliable. Default: `avoid`, but a service with manual failback keeps its clients.',
    ),
  quick_samples: switchSchema
    .optional()
    .describe(
      'Whether a failed probe starts extra probes at the `fast_interval`, so that clients leave an unreliable endpoint within seconds. See docs/checks.md#quick-samples. Default: `on`.',
    ),
  without_data: z
    .enum(['unknown', 'keep'])
    .optional()
    .describe(
      'What happens to a healthy endpoint when no server or agent can check it any more. With `unknown`, the servers prefer other endpoints that are known to be up. With `keep`, the servers still treat the endpoint as up. In both cases, `windrose status` reports that the endpoint is not being checked. Default: `unknown`.',
    ),
  initial_delay: durationBetween(0, 3_600_000)
    .optional()
    .describe('How long a server or agent waits before its first probe of an endpoint. Default: none.'),
  fast_interval: durationOrOff(100, 86_400_000, '1s')
    .optional()
    .describe(
      'The time between probes while an endpoint seems to be going down or coming back. This interval applies after a healthy endpoint has failed a probe. It also applies after an endpoint that is down has passed a probe. `fast_interval` must be shorter than `interval`. With `off`, the interval never changes. Default: a fifth of `interval`; `off` with `fall` or `tolerant`, unless there is a `down_after`.',
    ),
  max_concurrent: integerBetween(1, 100_000)
    .optional()
    .describe(
      'How many probes of this check each server or agent may run at the same time. Default: no limit for this check.',
    ),
  max_rate: z
    .number()
    .min(0.01)
    .max(100_000)
    .optional()
    .describe('How many probes of this check each server or agent may start in a second. Default: no limit.'),
  source_address: addressSchema
    .optional()
    .describe('The source address of the probes. Default: the operating system chooses.'),
  degraded_when: z
    .strictObject({
      slower_than: durationBetween(1, 3_600_000)
        .optional()
        .describe('A successful probe that takes longer than this marks the endpoint as degraded. Default: none.'),
      status: statusesSchema
        .optional()
        .describe('HTTP statuses that count as a success, but mark the endpoint as degraded. Default: none.'),
    })
    .optional()
    .describe(
      'The conditions under which a successful probe marks the endpoint as degraded. A degraded endpoint stays up, with a warning. Default: none.',
    ),
  passive_when: z
    .strictObject({
      status: statusesSchema.optional().describe('The HTTP statuses of a passive endpoint. Default: any status.'),
      body: textSchema
        .optional()
        .describe(
          'Text that the body of a passive endpoint contains. For `tcp`, the body is all that the endpoint has sent. Default: any body.',
        ),
      body_matches: textSchema
        .optional()
        .describe('A regular expression that the body of a passive endpoint matches. Default: any body.'),
    })
    .optional()
    .describe(
      'The response of an endpoint that is alive, but passive, such as a replica. It must meet all of these conditions, and `expect` does not apply to it. A passive endpoint is not in the answers while another is active, and raises no alert. Default: none.',
    ),
})

/** One entry of the section `checks`, as parsed. */
export type CheckSettings = z.infer<typeof checkSchema>

/** The section `checks`. */
export const checksSchema = z
  .record(nameSchema, checkSchema)
  .prefault({})
  .describe(
    'The checks, by name. Services refer to them by these names. `check_defaults` can replace the defaults below.',
  )

/** One of these texts. YAML reads 1.2 as a number: that is understood as well. */
function numeralSchema<const Words extends readonly string[]>(words: Words): z.ZodType<Words[number]> {
  return z
    .union([z.enum(words), ...words.map((word) => z.literal(Number(word)))], {
      error: `expected ${words.join(' or ')}`,
    })
    .transform((value) => words.find((word) => Number(word) === Number(value)) ?? words[0]!) as z.ZodType<Words[number]>
}

/** The value `off` becomes 0. With it, a check does without a key of `check_defaults`. */
function durationOrOff(minMs: number, maxMs: number, example: string): z.ZodType<number> {
  return z.union([durationBetween(minMs, maxMs), z.literal('off').transform(() => 0)], {
    error: `expected a duration or "off"\nfor example ${example}`,
  })
}
