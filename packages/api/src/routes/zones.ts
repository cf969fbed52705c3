import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { count, time } from './fields.ts'

/** The response of `POST /api/v1/zones/{zone}/retransfer`. */
export const RetransferBody = () =>
  z.object({
    zone: z.string(),
    primary: z.string().describe('the address of the primary that sent the copy'),
    serial: z.number(),
  })

const primary = () =>
  z.object({
    address: z.string(),
    port: z.number(),
    error: z.string().nullable().describe('why the last refresh from it failed; null if it did not fail'),
  })

const key = () =>
  z.object({
    tag: z.number(),
    algorithm: z.string().describe('such as ECDSAP256SHA256'),
    role: z.enum(['KSK', 'ZSK', 'CSK']).describe('key-signing, zone-signing or combined key'),
    isSigning: z.boolean().describe('false if the key is only published, as during a rollover'),
    removedAt: time.nullable().describe('when a signing key leaves the zone; null if no date is set'),
  })

/** A zone, with its serial, transfers and DNSSEC keys. */
export type ZoneBody = BodyOf<typeof ZoneBody>
export const ZoneBody = named('ZoneBody', () =>
  z.object({
    zone: z.string().describe('the apex, with a final dot'),
    serial: z.number().nullable().describe('the SOA serial that this server answers; null if the zone is not served'),
    records: count,
    steered: count.describe('number of steered names'),
    primaries: z.array(primary()).describe('the servers that the zone is transferred from; empty for a zone file'),
    refreshedAt: time.nullable().describe('when a primary last confirmed the serial; null without a transferred copy'),
    secondaries: z
      .object({
        notify: z.array(z.object({ address: z.string(), port: z.number() })).describe('servers that get a NOTIFY'),
        needsTsig: z.boolean().describe('whether outgoing transfers require a TSIG key'),
      })
      .nullable()
      .describe('null if outgoing transfers are off'),
    keys: z.array(key()).describe('the published DNSSEC keys; empty for an unsigned zone'),
    problems: z.array(z.object({ level: z.enum(['error', 'warn']), message: z.string() })),
  }),
)

/** The response of `GET /api/v1/zones`. */
export type ZonesBody = BodyOf<typeof ZonesBody>
export const ZonesBody = named('ZonesBody', () =>
  z.object({
    zones: z.array(ZoneBody()).describe('at most 1000, zones with problems first'),
    zonesLeftOut: count,
  }),
)

/** Routes for zones and their transfers. */
export const ZONE_ROUTES = {
  'GET /api/v1/zones': {
    summary: 'List zones with their serials, transfers and DNSSEC keys',
    role: 'read',
    output: ZonesBody,
  },
  'POST /api/v1/zones/{zone}/retransfer': {
    summary: 'Force a transfer of a zone from its primaries',
    role: 'administer',
    input: z.strictObject({ zone: z.string().max(1000).describe('the apex of a zone') }),
    output: RetransferBody,
    errors: [404, 422, 503],
  },
} as const satisfies RouteTable
