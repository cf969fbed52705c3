import * as z from 'zod'
import { durationBetween } from './duration.ts'
import { integerBetween, switchSchema, textSchema } from './name.ts'

/** A character-string of a TXT record (RFC 1035 3.3): at most 255 octets. */
const characterStringSchema = z
  .string()
  .min(1)
  .regex(/^[\x20-\x7e]*$/, { error: 'only printable ASCII' })
  .max(255)

export const nsidSchema = z.string().min(1).max(128)

/** What Linux allows, as far as it is printable ASCII. */
const interfaceSchema = z.string().regex(/^(?!\.\.?$)[!-.0-9;-~]{1,15}$/, {
  error: 'expected the name of a network interface, with up to 15 characters\nfor example eth0; "ip link" lists them',
})

export const serverSchema = z
  .strictObject({
    udp_threads: integerBetween(1, 256)
      .optional()
      .describe('Threads that answer UDP queries. By default the number of CPU cores minus one.'),
    xdp: z
      .array(interfaceSchema)
      .max(16)
      .prefault([])
      .describe(
        'Network interfaces on which queries over UDP are answered through AF_XDP, past the firewall. By default none.',
      ),
    tcp: z
      .strictObject({
        max_connections: integerBetween(1, 1_000_000).prefault(1000).describe('Maximum number of open connections.'),
        idle_timeout: durationBetween(100, 3_600_000)
          .prefault('10s')
          .describe('How long a connection may stay open without a query.'),
      })
      .prefault({})
      .describe('Queries over TCP.'),
    proxy_protocol: z
      .strictObject({
        listen: z
          .array(textSchema)
          .min(1)
          .max(16)
          .describe('More addresses for UDP and TCP, on which every query needs the header: ADDRESS:PORT.'),
        from: z
          .array(textSchema)
          .min(1)
          .max(1000)
          .describe('Addresses and prefixes of the proxies. Queries of other senders are dropped on these listeners.'),
      })
      .optional()
      .describe(
        'Listeners for a proxy such as dnsdist, which names its client in a header of the PROXY protocol, version 2. By default none.',
      ),
    stop_delay: durationBetween(0, 3_600_000)
      .prefault('0s')
      .describe('How long the server still answers queries after SIGTERM, while /readyz reports that it is stopping.'),
    edns_payload: integerBetween(512, 4096)
      .prefault(1232)
      .describe('Maximum size of a UDP response in bytes, even if the client accepts more. 1232 avoids fragmentation.'),
    chaos: z
      .strictObject({
        version: characterStringSchema.optional().describe('Answers version.bind and version.server.'),
        id: characterStringSchema.optional().describe('Answers id.server and hostname.bind.'),
      })
      .prefault({})
      .describe('Answers to CH TXT queries; names without a value here are refused.'),
    nsid: nsidSchema
      .optional()
      .describe('The name of this server in NSID options (RFC 5001), for clients that ask for it.'),
    rate_limit: z
      .strictObject({
        mode: z
          .enum(['on', 'report', 'off'])
          .prefault('on')
          .describe('`report` limits nothing, and counts the queries that `on` would have limited.'),
        octets: integerBetween(1000, 100_000_000)
          .prefault(1_000_000)
          .describe('How many bytes per second one address may receive beyond what it sends.'),
        exempt: z.array(textSchema).prefault([]).describe('Prefixes of clients without a limit.'),
      })
      .prefault({})
      .describe(
        'Limits amplification over UDP: a client above the limit gets truncated responses, and asks again over TCP.',
      ),
    cookie_secrets: z
      .array(textSchema)
      .max(2)
      .prefault([])
      .describe(
        'Files with the secrets for DNS cookies, 32 hexadecimal digits each; the first one is used for new cookies. Needed only if several servers share an address.',
      ),
    query_log: z
      .strictObject({
        file: textSchema.describe('The file, as JSON lines that `windrose replay` reads.'),
        one_in: integerBetween(1, 1_000_000).prefault(100).describe('Logs one query out of this many.'),
      })
      .optional()
      .describe('Logs a sample of the queries and their answers. By default none.'),
    ecs: z
      .union([switchSchema, z.array(textSchema).min(1)], {
        error:
          'expected on, off, or the resolvers whose client subnets count\nfor example [192.0.2.0/24, "2001:db8::/32"]',
      })
      .prefault(true)
      .describe(
        'Whether the client subnet that resolvers send (RFC 7871) is used: on, off, or by the addresses and prefixes of the resolvers that may send one.',
      ),
    resolvers: z
      .array(textSchema)
      .prefault([])
      .describe(
        "Resolvers for `alias` endpoints and for the host names that checks probe: ADDRESS or ADDRESS:PORT. By default the machine's own resolvers.",
      ),
    check_delegation: durationBetween(300_000, 604_800_000)
      .optional()
      .describe(
        'How often the server checks the delegation of its zones, at their parents and all their name servers. By default never.',
      ),
    check_ds: durationBetween(60_000, 604_800_000)
      .optional()
      .describe(
        'How often the server compares the DS records of the parents with its keys. `check_delegation` includes this. By default never.',
      ),
  })
  .prefault({})
  .describe('How queries are received and answered.')

export type ServerSettings = z.infer<typeof serverSchema>
