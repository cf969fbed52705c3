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
  prefix: z.string().describe('the network in the database that contains it'),
  database: z.string(),
  from: z
    .enum(['record', 'country'])
    .exactOptional()
    .describe('whether the coordinates are its own or those of its country'),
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
  by: z.string().nullable().describe('the database that says so; null for a prefix and for "default"'),
})

export type PickBody = BodyOf<typeof PickBody>
export const PickBody = z.object({
  client: z.string().describe('the network that stands for the client'),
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
  validUntil: time.nullable().describe('when it changes without any event; null if it does not'),
  trace: z.array(z.object({ stage: z.string(), text: z.string() })),
  leftOut: z
    .array(z.object({ endpoint: z.string(), stage: z.string(), reason: z.string() }))
    .describe('endpoints of the family that are in no variant'),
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
      areas: z.array(ExplainedAreaBody).describe('one for each geo step of the service and of those nested in it'),
      sites: z.array(z.string()),
      routes: z
        .array(z.object({ site: z.string(), km: z.number(), via: z.array(z.string()).describe('hubs on the way') }))
        .exactOptional()
        .describe('the way to each of these sites, if distance has ordered them'),
      learnt: z
        .object({ group: z.string(), site: z.string(), nearest: z.string(), fasterMs: z.number(), votes: z.number() })
        .exactOptional()
        .describe('round trips of real users have put this site before the nearest'),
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
    .describe('decisions for the steered names that HTTPS and SVCB records lead to'),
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
    scope: z.number().nullable().describe('of the client subnet (ECS); null without one'),
  }),
  names: z.array(ExplainedNameBody).describe('the CNAME chain in order'),
  past: z
    .object({ at: time, notes: z.array(z.string()).describe('what is not as it was then') })
    .exactOptional()
    .describe('there when the question was about an earlier time'),
})

export type AreaExplanationBody = BodyOf<typeof AreaExplanationBody>
export const AreaExplanationBody = z.object({
  question,
  units: UnitsBody.describe('size of the area: /24s of IPv4, /48s of IPv6'),
  classes: z
    .array(
      z.object({
        units: UnitsBody,
        shares: UnitsBody.describe('of the clients of the area, 0 to 1'),
        explanation: ExplanationBody.describe('for one network of the class'),
      }),
    )
    .describe('clients that get the same decisions, largest class first'),
  classesLeftOut: z.number(),
})
