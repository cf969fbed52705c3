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
      'A file with the TSIG key (RFC 8945) that signs the transfer. To create the file, save the output of `windrose keys tsig NAME`. Default: none.',
    ),
})

const secondariesSchema = z.strictObject({
  tsig: pathSchema
    .optional()
    .describe(
      'A file with a TSIG key (RFC 8945), as printed by `windrose keys tsig NAME`. Secondaries must sign their transfer requests with this key. The server also signs its NOTIFY messages with this key. Default: none.',
    ),
  allow: z
    .array(prefixSchema)
    .prefault([])
    .describe(
      'The networks that may transfer the zone. If you also set `tsig`, a secondary must be in one of these networks and have the TSIG key. Default: every client that has the TSIG key.',
    ),
  notify: z
    .array(dnsServerSchema)
    .prefault([])
    .describe('The name servers that get a NOTIFY when the zone has changed.'),
})

const updateSchema = z.strictObject({
  tsig: pathSchema.describe(
    'A file with a TSIG key (RFC 8945), as printed by `windrose keys tsig NAME`. Updates must be signed with this key. HMAC-MD5 is not accepted.',
  ),
  site: nameSchema
    .optional()
    .describe(
      'Lets this TSIG key set the A and AAAA records of steered names. Each address becomes an endpoint at this site. For example, with `site: fra`, an address for `www` goes into the `fra` pool of the service that answers for `www`. The source of these endpoints is called `update:NAME`, where NAME is the name of the TSIG key. In each entry of `updates`, set either `site` or `acme`. Default: none.',
    ),
  acme: switchSchema
    .optional()
    .describe(
      'Lets this TSIG key set `_acme-challenge` TXT records. The key may set them only for the names in `zones.*.acme`. These records expire after an hour. Default: `off`.',
    ),
  names: z
    .array(textSchema)
    .min(1)
    .optional()
    .describe(
      'The names that this TSIG key may change, such as `[www]`. In an entry with `site`, list steered names of the zone. In an entry with `acme`, list names from `zones.*.acme`. If two names are steered to the same service, an update of one name changes the answers of both. Default: if this entry sets `templates`, only the hosts that match those templates. Otherwise all names.',
    ),
  templates: z
    .array(textSchema)
    .min(1)
    .optional()
    .describe(
      'Patterns from the zone\'s `templates`, such as `["*.apps"]`. This TSIG key may create, change and remove the hosts that match these patterns. Each host belongs to the longest template that matches it. For example, suppose that the zone has the templates `*.apps` and `*.eu.apps`. To change `shop.eu.apps`, the key needs `*.eu.apps` in this list. You must also set `site`. Default: none.',
    ),
  networks: z
    .array(prefixSchema)
    .min(1)
    .optional()
    .describe(
      'This TSIG key may add only addresses in these networks. Default: any address, but none in a service whose check may send a secret.',
    ),
})

/** One entry of the section `zones`. */
export const zoneSchema = z.strictObject({
  records: z
    .union([pathSchema, primariesSchema], { error: 'expected a master file, or { primaries: [ADDRESS] }' })
    .describe(
      'The zone file (RFC 1035) with the SOA, the NS and all static records. To transfer these records from a primary name server instead, write `{ primaries: [ADDRESS] }`. See docs/zones.md#zones-of-a-primary.',
    ),
  steer: z
    .record(textSchema, serviceReferenceSchema)
    .prefault({})
    .describe(
      'The steered names of the zone. For example, with `{ www: web }`, the service `web` answers for the name `www`. `"@"` is the apex of the zone. Names such as `www` and `"*.app"` are relative to the apex, and a name with a final dot is absolute.',
    ),
  steer_file: pathSchema
    .optional()
    .describe(
      'A file with more steered names. Each line has a name and its service, such as `www web`. See docs/zones.md#long-lists-of-names. Default: none.',
    ),
  templates: z
    .record(textSchema, nameSchema)
    .optional()
    .describe(
      'Lets sources create host names. Each entry maps a pattern to a service, as in `{ "*.apps": app }`. When a source lists endpoints for a name such as `shop.apps`, windrose steers that name with a copy of the service `app`. See docs/sources.md#templates. Default: none.',
    ),
  acme: z
    .array(textSchema)
    .prefault([])
    .describe(
      'The names for which you want to get certificates with ACME. For example, `["@", www]` means the apex of the zone and the name `www` in the zone. A name with a final dot is absolute. The names need not be steered. `"**"` means every name that has records or is steered, but not the hosts of templates. `windrose acme present` can set the `_acme-challenge` records of these names. See docs/how-to/get-certificates.md.',
    ),
  updates: z
    .array(updateSchema)
    .optional()
    .describe(
      'The TSIG keys that may change endpoints or ACME challenges with DNS UPDATE (RFC 2136). See docs/how-to/dns-update.md. Default: none.',
    ),
  dnssec: z
    .strictObject({
      keys: pathSchema.describe(
        'The folder with the DNSSEC keys of the zone. `windrose keys dnssec generate` creates these keys.',
      ),
    })
    .optional()
    .describe('Signs the zone with DNSSEC. See docs/how-to/sign-a-zone.md. Default: none, so the zone is not signed.'),
  secondaries: secondariesSchema
    .optional()
    .describe(
      'Lets other name servers transfer the zone. A secondary cannot steer. For a steered name, it answers with all addresses of the service. See docs/zones.md#secondaries. Default: none.',
    ),
})

/** One entry of the section `zones`, as parsed. */
export type ZoneSettings = z.infer<typeof zoneSchema>

/** The section `zones`. */
export const zonesSchema = z
  .record(textSchema, zoneSchema)
  .prefault({})
  .describe('The zones that the server answers for. Each key is the name of a zone, such as `gslb.example.com`.')
