import * as z from 'zod'
import { type BodyOf, share, time } from './fields.ts'

export type UnitsBody = BodyOf<typeof UnitsBody>
export const UnitsBody = z.object({ ipv4: z.number(), ipv6: z.number() })

const question = z.object({
  name: z.string(),
  type: z.string(),
  client: z.string().exactOptional(),
  resolver: z.string(),
})

export type PlaceBody = BodyOf<typeof PlaceBody>
export const PlaceBody = z.object({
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
})

export type ExplainedAreaBody = BodyOf<typeof ExplainedAreaBody>
export const ExplainedAreaBody = z.object({
  service: z.string().describe('the service with the geo step'),
  area: z.string().describe('as the configuration writes it, such as country:DE'),
  by: z.string().nullable().describe('the database that matched; null for a prefix and for "default"'),
})

export type PickBody = BodyOf<typeof PickBody>
export const PickBody = z.object({
  client: z.string().describe('the network that identifies the client'),
  bucket: z.number(),
  buckets: z.number(),
  variant: z.number(),
  endpoints: z.array(z.string()),
})

export type DecisionBody = BodyOf<typeof DecisionBody>
export const DecisionBody = z.object({
  variants: z.array(z.object({ share, endpoints: z.array(z.string()) })),
  pick: z.string().describe('how a variant is chosen: random or client'),
  ground: z.string(),
  ttl: z.number(),
  dependsOnClient: z.boolean(),
  validUntil: time.nullable().describe('when the decision changes on its own; null if never'),
  trace: z.array(z.object({ stage: z.string(), text: z.string() })),
  leftOut: z
    .array(z.object({ endpoint: z.string(), stage: z.string(), reason: z.string() }))
    .describe('endpoints of this address family that are not in any answer'),
})

export type ExplainedDecisionBody = BodyOf<typeof ExplainedDecisionBody>
export const ExplainedDecisionBody = z.object({
  service: z.string(),
  clientClass: z
    .object({
      number: z.number(),
      rule: z
        .object({ prefix: z.string(), comment: z.string(), until: time.exactOptional() })
        .nullable()
        .describe('the entry of geo.networks that placed the client'),
      areas: z.array(ExplainedAreaBody).describe('one for each geo step of the service and its nested services'),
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
  decision: DecisionBody,
  variant: z.number().exactOptional().describe('the variant in this response; a random one may differ next time'),
  picked: PickBody.exactOptional().describe('how the variant was chosen, if it depends on the client'),
})

export type ExplainedNameBody = BodyOf<typeof ExplainedNameBody>
export const ExplainedNameBody = ExplainedDecisionBody.exactPartial().extend({
  owner: z.string(),
  kind: z.string().describe('steered, whoami, acme, rrset, cname, nodata, nxdomain, referral, dname or outside'),
  zone: z.string().exactOptional(),
  hints: z
    .array(ExplainedDecisionBody.extend({ target: z.string(), family: z.string().describe('ipv4 or ipv6') }))
    .exactOptional()
    .describe('decisions for the steered target names of HTTPS and SVCB records'),
})

export type ExplanationBody = BodyOf<typeof ExplanationBody>
export const ExplanationBody = z.object({
  question,
  place: PlaceBody.nullable().describe('the location of the client in the databases'),
  response: z.object({
    rcode: z.string(),
    flags: z.array(z.string()),
    answers: z.array(z.string()).describe('records as in a zone file'),
    authorities: z.array(z.string()),
    additionals: z.array(z.string()),
    scope: z.number().nullable().describe('ECS scope prefix length; null without a client subnet'),
  }),
  names: z.array(ExplainedNameBody).describe('the CNAME chain in order'),
  past: z
    .object({
      at: time,
      notes: z.array(z.string()).describe('what has changed since then and could not be reconstructed'),
    })
    .exactOptional()
    .describe('present if the request was about an earlier time'),
})

export type AreaExplanationBody = BodyOf<typeof AreaExplanationBody>
export const AreaExplanationBody = z.object({
  question,
  units: UnitsBody.describe('size of the area: /24s of IPv4, /48s of IPv6'),
  classes: z
    .array(
      z.object({
        units: UnitsBody,
        shares: UnitsBody.describe('share of the clients in the area, 0 to 1'),
        explanation: ExplanationBody.describe('the explanation for one network of the class'),
      }),
    )
    .describe('clients that get the same decisions, largest class first'),
  classesLeftOut: z.number(),
})
