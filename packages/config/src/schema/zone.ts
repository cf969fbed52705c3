import * as z from 'zod'
import {
  dnsServerSchema,
  nameSchema,
  pathSchema,
  prefixSchema,
  serviceReferenceSchema,
  switchSchema,
  textSchema,
} from './name.ts'

const primariesSchema = z.strictObject({
  primaries: z
    .array(dnsServerSchema)
    .min(1)
    .describe('The name servers to transfer the zone from. The first one that answers is used.'),
  tsig: pathSchema
    .optional()
    .describe(
      'A file with the TSIG key (RFC 8945) that signs the transfer, as `tsig-keygen NAME` prints it. Default: none.',
    ),
})

const secondariesSchema = z.strictObject({
  tsig: pathSchema
    .optional()
    .describe(
      'A file with the TSIG key (RFC 8945) that transfers must be signed with, as `tsig-keygen NAME` prints it. NOTIFY is signed with it too. Default: none.',
    ),
  allow: z
    .array(prefixSchema)
    .prefault([])
    .describe(
      'The networks that may transfer the zone. With `tsig`, a transfer needs both the address and the key. Default: every client that has the key.',
    ),
  notify: z
    .array(dnsServerSchema)
    .prefault([])
    .describe('The name servers that get a NOTIFY when the zone has changed.'),
})

const updateSchema = z.strictObject({
  tsig: pathSchema.describe(
    'A file with the TSIG key (RFC 8945) that updates must be signed with, as `tsig-keygen NAME` prints it. HMAC-MD5 is not accepted.',
  ),
  site: nameSchema
    .optional()
    .describe(
      "Lets the key set A and AAAA records of steered names. The addresses join this site's pool in the service of the name, as the source `update:NAME`. An entry has either `site` or `acme`. Default: none.",
    ),
  acme: switchSchema
    .optional()
    .describe(
      "Lets the key set the `_acme-challenge` TXT records of the names in the zone's `acme`. These records expire after an hour. Default: `off`.",
    ),
  names: z
    .array(textSchema)
    .min(1)
    .optional()
    .describe(
      'The names that the key may change, written as in `steer` or `acme`. Names that are steered to the same service share their endpoints. Default: all names; none if the entry has `templates`.',
    ),
  templates: z
    .array(textSchema)
    .min(1)
    .optional()
    .describe(
      'With `site`: patterns from the zone\'s `templates`, such as `["*.apps"]`. The key may create, change and remove their hosts, but not the hosts of a longer pattern. Default: none.',
    ),
  networks: z
    .array(prefixSchema)
    .min(1)
    .optional()
    .describe(
      'The networks that the addresses of the key must be in. Set it if a check has a secret, because every address that the key adds receives that secret. Default: any address.',
    ),
})

export const zoneSchema = z.strictObject({
  records: z
    .union([pathSchema, primariesSchema], { error: 'expected a master file, or { primaries: [ADDRESS] }' })
    .describe(
      'The zone file (RFC 1035) with the SOA, the NS and all static records. A mapping names the primaries to transfer these records from. See docs/configuration.md#zones-of-a-primary.',
    ),
  steer: z
    .record(textSchema, serviceReferenceSchema)
    .prefault({})
    .describe(
      'The service of each steered name. `"@"` is the apex, `www` and `"*.app"` are relative to it, and a name with a final dot is absolute.',
    ),
  steer_file: pathSchema
    .optional()
    .describe(
      'A file with more steered names, with `NAME SERVICE` on each line. See docs/configuration.md#long-lists-of-names. Default: none.',
    ),
  templates: z
    .record(textSchema, nameSchema)
    .optional()
    .describe(
      'A service for each pattern of host names, such as `"*.apps"`. When a source lists endpoints for a matching name, that name gets a copy of the service. See docs/configuration.md#templates. Default: none.',
    ),
  acme: z
    .array(textSchema)
    .prefault([])
    .describe(
      'The names that get certificates, written as in `steer`. `windrose acme present` can set their `_acme-challenge` records. See docs/how-to/get-certificates.md.',
    ),
  updates: z
    .array(updateSchema)
    .optional()
    .describe(
      'The keys that may change endpoints or challenges with DNS UPDATE (RFC 2136). See docs/configuration.md#dns-update. Default: none.',
    ),
  dnssec: z
    .strictObject({
      keys: pathSchema.describe('The folder with the keys of the zone, which `windrose keys dnssec generate` writes.'),
    })
    .optional()
    .describe('Signs the zone with DNSSEC. See docs/how-to/sign-a-zone.md. Default: none, so the zone is not signed.'),
  secondaries: secondariesSchema
    .optional()
    .describe(
      'Lets other name servers transfer the zone. They answer steered names with all addresses of the service. See docs/configuration.md#secondaries. Default: none.',
    ),
})

export type ZoneSettings = z.infer<typeof zoneSchema>

export const zonesSchema = z
  .record(textSchema, zoneSchema)
  .prefault({})
  .describe('The zones that the server answers for, by the name of their apex.')
