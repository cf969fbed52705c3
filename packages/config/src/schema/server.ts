import * as z from 'zod'
import { durationBetween } from './duration.ts'
import { dnsServerSchema, integerBetween, pathSchema, prefixSchema, socketSchema, switchSchema } from './name.ts'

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
      .describe(
        'How many threads answer queries over UDP. Default: the number of CPU cores minus one, but at least 1.',
      ),
    xdp: z
      .array(interfaceSchema)
      .max(16)
      .prefault([])
      .describe(
        'The network interfaces on which queries over UDP are answered through AF_XDP. These queries bypass the firewall. See docs/how-to/xdp.md.',
      ),
    tcp: z
      .strictObject({
        max_connections: integerBetween(1, 1_000_000)
          .prefault(1000)
          .describe('How many TCP connections may be open at the same time.'),
        idle_timeout: durationBetween(100, 3_600_000)
          .prefault('10s')
          .describe('How long a connection may stay open without a query.'),
      })
      .prefault({})
      .describe('Limits for queries over TCP.'),
    proxy_protocol: z
      .strictObject({
        listen: z
          .array(socketSchema)
          .min(1)
          .max(16)
          .describe(
            'More addresses for UDP and TCP, on which every query needs the header. The addresses of the top-level `listen` take no header.',
          ),
        from: z
          .array(prefixSchema)
          .min(1)
          .max(1000)
          .describe(
            'The addresses of the proxies. Queries of other senders are dropped on these listeners. A proxy can claim any client address, so use loopback or a network that others cannot send from.',
          ),
      })
      .optional()
      .describe(
        'Listeners for a proxy such as dnsdist, which names its client in a header of the PROXY protocol, version 2. See docs/configuration.md#proxy-protocol. Default: none.',
      ),
    stop_delay: durationBetween(0, 3_600_000)
      .prefault('0s')
      .describe(
        'How long the server still answers queries after SIGTERM, while `/readyz` returns 503. This gives a load balancer or container platform time to stop sending queries.',
      ),
    edns_payload: integerBetween(512, 4096)
      .prefault(1232)
      .describe(
        'The largest UDP response in bytes, even if the client accepts more. The default avoids fragmentation.',
      ),
    chaos: z
      .strictObject({
        version: characterStringSchema
          .optional()
          .describe(
            'The answer to queries for `version.bind` and `version.server`, in printable ASCII. Default: none, so these queries are refused.',
          ),
        id: characterStringSchema
          .optional()
          .describe(
            'The answer to queries for `id.server` and `hostname.bind`, in printable ASCII. Default: none, so these queries are refused.',
          ),
      })
      .prefault({})
      .describe('How the server identifies itself to TXT queries of the class CH.'),
    nsid: nsidSchema
      .optional()
      .describe('The name of this server in NSID options (RFC 5001), for clients that ask for it. Default: none.'),
    rate_limit: z
      .strictObject({
        mode: z
          .enum(['on', 'report', 'off'])
          .prefault('on')
          .describe(
            '`report` limits nothing, but counts the queries that `on` would have limited. `off` turns the limit off.',
          ),
        octets: integerBetween(1000, 100_000_000)
          .prefault(1_000_000)
          .describe('How many bytes per second one address may receive beyond what it sends.'),
        exempt: z.array(prefixSchema).prefault([]).describe('Clients that are never limited.'),
      })
      .prefault({})
      .describe(
        'Limits amplification over UDP. A client above the limit gets truncated responses, and asks again over TCP. See docs/configuration.md#rate-limit.',
      ),
    cookie_secrets: z
      .array(pathSchema)
      .max(2)
      .prefault([])
      .describe(
        'Files with the secrets for DNS cookies, of 32 hexadecimal digits each. The first secret makes new cookies, and both verify them. Only servers that share an address need the same secrets. Default: a new secret at each start.',
      ),
    query_log: z
      .strictObject({
        file: pathSchema.describe('The file to write. It has JSON lines, which `windrose replay` reads.'),
        one_in: integerBetween(1, 1_000_000).prefault(100).describe('Logs one query out of this many.'),
      })
      .optional()
      .describe('Logs a sample of the queries and their answers. See docs/configuration.md#query-log. Default: none.'),
    ecs: z
      .union([switchSchema, z.array(prefixSchema).min(1)], {
        error:
          'expected on, off, or the resolvers whose client subnets count\nfor example [192.0.2.0/24, "2001:db8::/32"]',
      })
      .prefault(true)
      .describe(
        'Whether the server uses the client subnets that resolvers send (RFC 7871). With a list such as `[192.0.2.0/24]`, it uses only the subnets that these resolvers send.',
      ),
    resolvers: z
      .array(dnsServerSchema)
      .prefault([])
      .describe(
        'The resolvers that look up aliases, the host names that checks probe, and the parents of zones. Default: the resolvers of the machine.',
      ),
    check_delegation: durationBetween(300_000, 604_800_000)
      .optional()
      .describe(
        'How often the server repeats `windrose check --live` for all zones, without comparing steered answers. `windrose status` shows what is wrong. A server that cannot reach its own public address reports itself as unreachable. Default: never.',
      ),
    check_ds: durationBetween(60_000, 604_800_000)
      .optional()
      .describe(
        'How often the server compares the DS records of each parent with the keys of the zone. A broken chain of trust is an error in `windrose status`. `windrose init` writes `5m`. If you set `check_delegation`, that includes the comparison and replaces this key. Default: never.',
      ),
  })
  .prefault({})
  .describe('How queries are received and answered.')

export type ServerSettings = z.infer<typeof serverSchema>
