import { ROOT, readName, rtypeOf } from '@windrose/dns'
import { readAreaKey } from '@windrose/geo'
import { readAddress, readClientCode } from '@windrose/ip'
import * as z from 'zod'
import { type BodyOf, named, type RequestOf, type RouteTable } from '../route.ts'
import { type InvalidText, moment, share, textFor, time, wholeNumber } from './fields.ts'

/** A number of networks for each address family. */
export type UnitsBody = BodyOf<typeof UnitsBody>
export const UnitsBody = named('UnitsBody', () => z.object({ ipv4: z.number(), ipv6: z.number() }))

const question = () =>
  z.object({
    name: z.string(),
    type: z.string(),
    client: z.string().exactOptional(),
    resolver: z.string(),
  })

/** Where a geo database places an address. */
export type PlaceBody = BodyOf<typeof PlaceBody>
export const PlaceBody = named('PlaceBody', () =>
  z.object({
    address: z.string(),
    prefix: z.string().describe('the database network that contains the address'),
    database: z.string(),
    from: z
      .enum(['record', 'country'])
      .exactOptional()
      .describe('whether the coordinates come from the database record or from the centre of the country'),
    country: z.string().exactOptional(),
    continent: z.string().exactOptional(),
    subdivision: z.string().exactOptional(),
    city: z.string().exactOptional(),
    asn: z.number().exactOptional(),
    organisation: z.string().exactOptional(),
    latitude: z.number().exactOptional(),
    longitude: z.number().exactOptional(),
  }),
)

/** One part of an explained area, with the answer that its clients get. */
export type ExplainedAreaBody = BodyOf<typeof ExplainedAreaBody>
export const ExplainedAreaBody = named('ExplainedAreaBody', () =>
  z.object({
    service: z.string().describe('the service with the geo step'),
    area: z.string().describe('as the configuration writes it, such as country:DE'),
    by: z.string().nullable().describe('the database that matched; null for a prefix and for "default"'),
  }),
)

/** How the addresses of an answer are picked from a pool. */
export type PickBody = BodyOf<typeof PickBody>
export const PickBody = named('PickBody', () =>
  z.object({
    client: z.string().describe('the network that identifies the client'),
    bucket: z.number(),
    buckets: z.number(),
    variant: z.number(),
    endpoints: z.array(z.string()),
  }),
)

/** The result of steering for one class of clients. */
export type DecisionBody = BodyOf<typeof DecisionBody>
export const DecisionBody = named('DecisionBody', () =>
  z.object({
    variants: z.array(
      z.object({
        share,
        endpoints: z.array(z.string()),
        more: z
          .number()
          .exactOptional()
          .describe('addresses of the answer that are not listed, because it has all of a large pool'),
      }),
    ),
    pick: z.string().describe('how a variant is chosen: random or client'),
    ground: z.string(),
    ttl: z.number(),
    dependsOnClient: z.boolean(),
    validUntil: time.nullable().describe('when the decision changes on its own; null if never'),
    trace: z.array(z.object({ stage: z.string(), text: z.string() })),
    leftOut: z
      .array(
        z.object({
          endpoint: z.string(),
          stage: z.string(),
          reason: z.string(),
          state: z
            .enum(['down', 'forced-down', 'drained'])
            .exactOptional()
            .describe('present if the reason is one of these states'),
        }),
      )
      .describe('endpoints of this address family that are not in any answer'),
  }),
)

/** A decision, with the steps that led to it. */
export type ExplainedDecisionBody = BodyOf<typeof ExplainedDecisionBody>
export const ExplainedDecisionBody = named('ExplainedDecisionBody', () =>
  z.object({
    service: z.string(),
    clientClass: z
      .object({
        number: z.number(),
        rule: z
          .object({ prefix: z.string(), comment: z.string(), until: time.exactOptional() })
          .nullable()
          .describe('the entry of geo.networks that placed the client'),
        areas: z.array(ExplainedAreaBody()).describe('one for each geo step of the service and its nested services'),
        sites: z.array(z.string()),
        routes: z
          .array(
            z.object({
              site: z.string(),
              km: z.number(),
              via: z.array(z.string()).describe('network hubs on the route'),
            }),
          )
          .exactOptional()
          .describe('the route to each site, if the sites are ordered by distance'),
        learnt: z
          .object({ group: z.string(), site: z.string(), nearest: z.string(), fasterMs: z.number(), votes: z.number() })
          .exactOptional()
          .describe('present if latency measured by real users ranks this site ahead of the nearest one'),
      })
      .exactOptional(),
    scope: z.number().exactOptional().describe('length of the prefix for which the decision is valid'),
    decision: DecisionBody(),
    cohort: z
      .object({ first: z.number(), share })
      .exactOptional()
      .describe('under a partial drain: the first bucket and the share of the clients that get this decision'),
    usualSites: z
      .array(z.string())
      .exactOptional()
      .describe('the sites of its class while all is up and nothing is drained'),
    down: z
      .array(z.string())
      .exactOptional()
      .describe('the endpoints of the decision that fail their checks, also if they are answered'),
    variant: z.number().exactOptional().describe('the variant in this response; a random one may differ next time'),
    picked: PickBody().exactOptional().describe('how the variant was chosen, if it depends on the client'),
  }),
)

/** How one steered name is answered. */
export type ExplainedNameBody = BodyOf<typeof ExplainedNameBody>
export const ExplainedNameBody = named('ExplainedNameBody', () =>
  ExplainedDecisionBody()
    .exactPartial()
    .extend({
      owner: z.string(),
      kind: z.string().describe('steered, whoami, acme, rrset, cname, nodata, nxdomain, referral, dname or outside'),
      zone: z.string().exactOptional(),
      hints: z
        .array(ExplainedDecisionBody().extend({ target: z.string(), family: z.string().describe('ipv4 or ipv6') }))
        .exactOptional()
        .describe('decisions for the steered target names of HTTPS and SVCB records'),
    }),
)

/** Why one client gets its answer. */
export type ExplanationBody = BodyOf<typeof ExplanationBody>
export const ExplanationBody = named('ExplanationBody', () =>
  z.object({
    question: question(),
    place: PlaceBody().nullable().describe('the location of the client in the databases'),
    response: z.object({
      rcode: z.string(),
      flags: z.array(z.string()),
      answers: z.array(z.string()).describe('records as in a zone file'),
      authorities: z.array(z.string()),
      additionals: z.array(z.string()),
      scope: z.number().nullable().describe('ECS scope prefix length; null without a client subnet'),
    }),
    names: z.array(ExplainedNameBody()).describe('the CNAME chain in order'),
    past: z
      .object({
        at: time,
        notes: z.array(z.string()).describe('what has changed since then and could not be reconstructed'),
      })
      .exactOptional()
      .describe('present if the request was about an earlier time'),
  }),
)

/** Which answers the clients of an area get. */
export type AreaExplanationBody = BodyOf<typeof AreaExplanationBody>
export const AreaExplanationBody = named('AreaExplanationBody', () =>
  z.object({
    question: question(),
    units: UnitsBody().describe('size of the area: /24s of IPv4, /48s of IPv6'),
    classes: z
      .array(
        z.object({
          units: UnitsBody(),
          shares: UnitsBody().describe('share of the clients in the area, 0 to 1'),
          explanation: ExplanationBody().describe('the explanation for one network of the class'),
        }),
      )
      .describe('clients that get the same decisions, largest class first'),
    classesLeftOut: z.number(),
    parts: z
      .array(z.object({ share, sites: z.array(z.string()), example: z.string() }))
      .describe(
        'all classes by the sites that they get, largest first, as shares of /24s, or for AAAA of /48s; empty if the name is not steered',
      ),
  }),
)

function clientsOf(text: string) {
  const read = readAreaKey(text)
  const wrong: InvalidText | undefined =
    read.kind === 'wrong' ? { problem: `${read.message}; ${read.hint}` } : undefined
  return read.kind === 'clients' ? read.of : wrong
}

/** The request for an explanation. */
export type ExplainRequest = RequestOf<typeof ExplainRequest>
export const ExplainRequest = z
  .strictObject({
    name: textFor((text) => readName(text, ROOT))
      .optional()
      .describe('a domain name (default: one of the service with most endpoints)'),
    type: textFor((text) => rtypeOf(text.toUpperCase()))
      .prefault('A')
      .describe('a record type such as A or AAAA'),
    client: textFor(clientsOf)
      .optional()
      .describe('an address, a prefix, or an area such as country:DE, asn:64500 or city:DE/Berlin'),
    resolver: textFor(readAddress).prefault('127.0.0.1').describe('the address that the query comes from'),
    classes: wholeNumber(1, 1000)
      .optional()
      .describe('how many client classes of an area to explain, 1 to 1000 (default 10)'),
    at: moment,
    code: textFor(readClientCode)
      .optional()
      .describe('a code from the whoami record, which identifies the client and the time'),
  })
  .refine(
    ({ at, code, client }) => (at ?? code) === undefined || client === undefined || client.kind === 'prefix',
    'the past is explained for one client: send an address or a prefix',
  )
  .refine(
    ({ classes, client }) => classes === undefined || (client !== undefined && client.kind !== 'prefix'),
    'only areas have classes: send client=country:DE or the like',
  )

/** The route that explains an answer. */
export const EXPLANATION_ROUTES = {
  'GET /api/v1/explain': {
    summary: 'Explain the answer for a client or an area',
    role: 'read',
    input: ExplainRequest,
    output: () => z.union([ExplanationBody(), AreaExplanationBody()]),
    errors: [503],
  },
} as const satisfies RouteTable
