import * as z from 'zod'
import { nameSchema, serviceReferenceSchema, switchSchema, textSchema } from './name.ts'

const primariesSchema = z.strictObject({
  primaries: z
    .array(textSchema)
    .min(1)
    .describe(
      'Name servers to transfer the zone from, as ADDRESS or ADDRESS:PORT. The first one that answers is used.',
    ),
  tsig: textSchema
    .optional()
    .describe('A file with the key that signs the transfer (RFC 8945), as "tsig-keygen" prints it.'),
})

const secondariesSchema = z.strictObject({
  tsig: textSchema
    .optional()
    .describe('A file with the key that transfers must be signed with (RFC 8945), as "tsig-keygen" prints it.'),
  allow: z
    .array(textSchema)
    .prefault([])
    .describe('Networks that may transfer the zone. By default every client that has the key.'),
  notify: z
    .array(textSchema)
    .prefault([])
    .describe('Name servers that get a NOTIFY when the zone has changed, as ADDRESS or ADDRESS:PORT.'),
})

const updateSchema = z.strictObject({
  tsig: textSchema.describe(
    'A file with the key that updates must be signed with (RFC 8945), as "tsig-keygen" prints it.',
  ),
  site: nameSchema
    .optional()
    .describe('The key may set A and AAAA records of steered names. They become endpoints at this site.'),
  acme: switchSchema.optional().describe('The key may set the _acme-challenge records of the names under "acme".'),
  names: z
    .array(textSchema)
    .min(1)
    .optional()
    .describe(
      'The names that the key may change, as in "steer" or "acme". By default all of them, or none if it has "templates".',
    ),
  templates: z
    .array(textSchema)
    .min(1)
    .optional()
    .describe('Patterns under "templates" of the zone. The key may create, change and remove their hosts.'),
  networks: z
    .array(textSchema)
    .min(1)
    .optional()
    .describe('Networks that the addresses of its endpoints must lie in. By default any address is accepted.'),
})

export const zoneSchema = z.strictObject({
  records: z
    .union([textSchema, primariesSchema], { error: 'expected a master file, or { primaries: [ADDRESS] }' })
    .describe(
      'The master file (RFC 1035) with the SOA, the NS and everything static, relative to this file; or the primaries that it is transferred from.',
    ),
  steer: z
    .record(textSchema, serviceReferenceSchema)
    .prefault({})
    .describe(
      'Which names are steered, by which service: "@" is the apex, "www" and "*.app" are relative to it, a name with a final dot is absolute. SERVICE/SITE is the pool of a service at one site.',
    ),
  steer_file: textSchema
    .optional()
    .describe('A file with more steered names, for long lists: NAME SERVICE on each line. Relative to this file.'),
  templates: z
    .record(textSchema, nameSchema)
    .optional()
    .describe(
      'Patterns of host names, such as "*.apps", each with a service. A host name that a source lists endpoints for gets a copy of that service.',
    ),
  acme: z
    .array(textSchema)
    .prefault([])
    .describe(
      'Names that get certificates: "windrose acme present" can set their _acme-challenge records. Relative to the zone, as in "steer".',
    ),
  updates: z
    .array(updateSchema)
    .optional()
    .describe('Keys that may change endpoints or challenges with DNS UPDATE (RFC 2136). By default there are none.'),
  dnssec: z
    .strictObject({
      keys: textSchema.describe(
        'The folder with the keys of the zone, from "windrose keys dnssec generate". Relative to this file.',
      ),
    })
    .optional()
    .describe('Signs the zone with DNSSEC. By default it is not signed.'),
  secondaries: secondariesSchema
    .optional()
    .describe(
      'Other name servers that may transfer the zone. There, steered names have all addresses of their service.',
    ),
})

export type ZoneSettings = z.infer<typeof zoneSchema>

export const zonesSchema = z
  .record(textSchema, zoneSchema)
  .prefault({})
  .describe('The zones that are served, by their apex.')
