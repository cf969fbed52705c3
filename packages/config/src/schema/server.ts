import * as z from 'zod'
import { durationBetween, intervalOrOff } from './duration.ts'
import { dnsServerSchema, integerBetween, pathSchema, prefixSchema, socketSchema, switchSchema } from './name.ts'

/** A character-string of a TXT record (RFC 1035 3.3): at most 255 octets. */
const characterStringSchema = z
  .string()
  .min(1)
  .regex(/^[\x20-\x7e]*$/, { error: 'only printable ASCII' })
  .max(255)

/** The key `server.nsid` (RFC 5001). */
export const nsidSchema = z.string().min(1).max(128)

/** What Linux allows, as far as it is printable ASCII. */
const interfaceSchema = z.string().regex(/^(?!\.\.?$)[!-.0-9;-~]{1,15}$/, {
  error: 'expected the name of a network interface, with up to 15 characters\nfor example eth0; "ip link" lists them',
})

/** The section `server`. */
export const serverSchema = z
  .strictObject({
    udp_threads: integerBetween(1, 256)
      .optional()
      .describe(
        'How many threads answer queries over UDP. Default: the number of CPU cores minus one, but at least 1 and at most 4.',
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
            'Extra addresses on which the server receives queries from the proxy, over UDP and TCP. Every query to these addresses needs a PROXY protocol header. The addresses in the top-level `listen` still take ordinary queries, without that header.',
          ),
        from: z
          .array(prefixSchema)
          .min(1)
          .max(1000)
          .describe(
            'The addresses of the proxies. On the addresses in `proxy_protocol.listen`, the server drops queries from all other senders. The server believes any client address that a proxy reports. So list only loopback addresses, or a network that others cannot send from.',
          ),
      })
      .optional()
      .describe(
        'Lets the server run behind a proxy such as dnsdist. The proxy passes on the address of its client in a header of the PROXY protocol, version 2. See docs/server.md#proxy-protocol. Default: none.',
      ),
    stop_delay: durationBetween(0, 3_600_000)
      .prefault('0s')
      .describe(
        'How long the server still answers queries after SIGTERM. During this time, `/readyz` returns 503. The delay gives a load balancer or container platform time to stop sending queries.',
      ),
    edns_payload: integerBetween(512, 4096)
      .prefault(1232)
      .describe(
        'The maximum size of a UDP response, in bytes. The server keeps to this size even if the client accepts more. The default avoids fragmentation.',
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
      .describe(
        'The answers to queries that ask for the version or name of the server, such as `dig CH TXT version.bind`.',
      ),
    nsid: nsidSchema
      .optional()
      .describe(
        'The name that this server returns when a client asks for its NSID (RFC 5001), as `dig +nsid` does. Default: none.',
      ),
    rate_limit: z
      .strictObject({
        mode: z
          .enum(['on', 'report', 'off'])
          .prefault('on')
          .describe(
            'With `on`, the server enforces the rate limit. With `report`, it only counts the queries that are over the limit, and answers them normally. `off` turns the limit off.',
          ),
        octets: integerBetween(1000, 100_000_000)
          .prefault(1_000_000)
          .describe(
            'The limit for one client address, in bytes per second. Only the amplification counts: the size of each response minus the size of its query. With IPv6, a whole /64 counts as one address. Each /24 or /56 has ten times this limit.',
          ),
        exempt: z.array(prefixSchema).prefault([]).describe('Clients that are never limited.'),
      })
      .prefault({})
      .describe(
        'Keeps attackers from using the server for amplification attacks over UDP. A client above the limit gets truncated responses, and asks again over TCP. See docs/server.md#rate-limit.',
      ),
    cookie_secrets: z
      .array(pathSchema)
      .max(2)
      .prefault([])
      .describe(
        'One or two files, each with a secret for DNS cookies. A secret has 32 hexadecimal digits. The server makes new cookies with the first secret, and accepts cookies that were made with either secret. Servers need the same secrets only if they share an address, as with anycast. Default: a new secret at each start.',
      ),
    query_log: z
      .strictObject({
        file: pathSchema.describe(
          'The file of the query log. The server writes one JSON object on each line, and `windrose replay` can read the file.',
        ),
        one_in: integerBetween(1, 1_000_000)
          .prefault(100)
          .describe('How large the sample is. For example, with 100, the server logs one query in 100.'),
      })
      .optional()
      .describe('Logs a sample of the queries and their answers. See docs/server.md#query-log. Default: none.'),
    ecs: z
      .union([switchSchema, z.array(prefixSchema).min(1)], {
        error:
          'expected on, off, or the resolvers whose client subnets count\nfor example [192.0.2.0/24, "2001:db8::/32"]',
      })
      .prefault(true)
      .describe(
        'Whether the server uses the client subnets that resolvers send (RFC 7871). To accept client subnets only from some resolvers, list the networks of those resolvers, such as `[192.0.2.0/24]`.',
      ),
    resolvers: z
      .array(dnsServerSchema)
      .prefault([])
      .describe(
        'The resolvers that this server uses for its own lookups. The server uses them to resolve each `alias`, to resolve the host names of endpoints that it probes, and to find the parent zones of your zones. Default: the resolvers of the machine.',
      ),
    check_delegation: intervalOrOff(300_000, 604_800_000)
      .optional()
      .describe(
        'How often the server tests the delegation of each zone. The server runs the same test as `windrose check --live`, except that it does not compare the answers for steered names. `windrose status` shows any fault that the test finds. By default, the server reports only what has once worked. If you set an interval, it also reports a zone that was never delegated, and a name server that it has never reached, such as itself behind NAT. See docs/notifications.md#watch-the-delegation-and-the-name-servers. Default: `5m`; `off` if `check_ds` is set, or if the server listens only on loopback.',
      ),
    check_name_servers: switchSchema
      .optional()
      .describe(
        'Whether this server and all agents query the name servers in the NS records of each zone. `windrose status` warns of a name server that most vantages cannot reach. If that is true of all name servers of a zone, the receivers are paged. By default, a vantage votes on an address only once it has reached it. If you write `on`, it votes from the start. Default: `on`; `off` if the server listens only on loopback.',
      ),
    check_ds: intervalOrOff(60_000, 604_800_000)
      .optional()
      .describe(
        'How often the server compares the DNSSEC keys of each zone with the DS records in the parent zone. A broken chain of trust is an error and a page, and so is a delegation that existed and is gone. The test of the delegation includes this comparison, so set `check_ds` only to run the comparison alone. The server ignores it if `check_delegation` has an interval. Default: none.',
      ),
  })
  .prefault({})
  .describe('How queries are received and answered.')

/** The section `server`, as parsed. */
export type ServerSettings = z.infer<typeof serverSchema>
