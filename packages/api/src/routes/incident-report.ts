import * as z from 'zod'
import { type BodyOf, named } from '../route.ts'
import { count, share, time, Weight } from './fields.ts'

/** The sites that the clients of a failed site have got, with their shares. */
export const moved = () =>
  z.array(z.object({ to: z.string().nullable().describe('null for clients that get no address'), share }))

/** The same shares as `moved`, weighted by use. */
export const weighted = () =>
  z.object({
    by: Weight,
    units: z.number().describe('queries, people or networks of the service; 0 if the record does not say'),
    moved: moved(),
  })

/** Where the clients of a failed pool went in one period. */
export type DestinationsBody = BodyOf<typeof DestinationsBody>
export const DestinationsBody = named('DestinationsBody', () =>
  weighted()
    .extend({
      from: time,
      to: time.nullable().describe('null while it lasts'),
      moved: z.array(
        moved().element.extend({
          isDown: z.literal(true).exactOptional().describe('present if that site was down too'),
        }),
      ),
    })
    .describe('Where the clients of a failed site made new connections in one period, an estimate.'),
)

/** Why an incident has ended for a service that nobody has seen recover. */
export const endedAs = () => z.enum(['removed', 'emptied', 'forced'])

/** A time that is known within bounds. */
export type BoundsBody = BodyOf<typeof BoundsBody>
export const BoundsBody = named('BoundsBody', () =>
  z
    .object({ earliest: time.nullable(), latest: time.nullable() })
    .describe('A time that is known within bounds. A bound is null if no server was watching.'),
)

const period = () =>
  z.object({
    began: BoundsBody().describe('from when it was last seen up, to the first failed probe'),
    ended: BoundsBody().nullable().describe('from the last failed probe, to the verdict "up"; null while it lasts'),
  })

/** Since when clients get a pool although it is down. */
export const keptAt = () =>
  time.exactOptional().describe('present if the site is, or was at last, in some answers although down: since when')

const outage = () =>
  period().extend({
    isPartial: z.boolean().describe('true if the pool always had endpoints up, but too few'),
    left: BoundsBody()
      .nullable()
      .describe(
        'when the first and the last server took the site out of the answers, for all clients that had a better one; null if none had, or if all got the site back',
      ),
    keptAt: keptAt(),
    gaps: z
      .array(z.object({ from: time, to: time }))
      .exactOptional()
      .describe('times in which no cache had the site, before it returned to the answers although down'),
    cachesExpireAt: time
      .nullable()
      .describe('the last of those times plus the longest TTL of the answers; null if no client had the site'),
  })

const service = () =>
  z.object({
    service: z.string(),
    reason: z.string(),
    outages: z
      .array(outage())
      .describe('the failures of its pool, oldest first; empty if the records do not list them'),
    unserved: z
      .array(
        period().extend({
          clients: z.string().describe('such as "web", or "web over IPv6 in country:DE"'),
          cachesExpireAt: time
            .exactOptional()
            .describe('present if another site recovered first: when the last answer with this one expires'),
        }),
      )
      .describe('the times in which some clients had no healthy address at any site, oldest first'),
    periodsLeftOut: count.describe('short outages and times without an address that are not listed'),
    destinations: z
      .array(DestinationsBody())
      .exactOptional()
      .describe('oldest first; of more than 20 periods the longest; empty if the records do not list them'),
    moved: weighted().nullable().describe('the move in the longest period; null if not computed'),
    answers: count
      .nullable()
      .describe('about how many answers named the failed site, from the servers with a record; null if none counted'),
    lostSeconds: z
      .number()
      .nullable()
      .exactOptional()
      .describe('the failed share times its duration, an estimate from probes; null if this server has no data for it'),
    lastResortSeconds: z
      .number()
      .nullable()
      .exactOptional()
      .describe('the share that the service of on_all_down served, times its duration; null like lostSeconds'),
    endedAs: endedAs().exactOptional(),
  })

/** The response of `GET /api/v1/incidents/{id}`. */
export type IncidentReportBody = BodyOf<typeof IncidentReportBody>
export const IncidentReportBody = named('IncidentReportBody', () =>
  z
    .object({
      id: z.string(),
      site: z.string(),
      title: z.string().describe('the title of the site'),
      reason: z.string(),
      downAt: time.describe('when the first server saw a pool fail'),
      upAt: time.nullable().describe('null while it lasts, or if no server saw the end'),
      now: time,
      estimatedBy: z.string().exactOptional().describe('the server that has estimated `lostSeconds`, as vantage/name'),
      services: z.array(service()).describe('the worst first'),
      servers: z.array(
        z.object({
          server: z.string(),
          record: z
            .enum(['whole', 'partial', 'none'])
            .describe('how much of the incident it has recorded; its answers and pages are missing for the rest'),
        }),
      ),
      actions: z
        .array(z.object({ at: time, by: z.string().describe('empty if nobody acted'), text: z.string() }))
        .describe('overrides, configurations and lists from ten minutes before the incident to its end, oldest first'),
      pages: z
        .array(
          z.object({
            at: time,
            server: z.string(),
            receiver: z.string(),
            status: z.enum(['down', 'up']),
            text: z.string(),
            error: z.string().nullable().describe('null if the receiver accepted the message'),
          }),
        )
        .describe('oldest first; of several failed attempts in a row only the first'),
      notes: z.array(z.string()).describe('sentences on what the report lacks, besides the servers without a record'),
    })
    .describe('What an incident did to each service, from the records of all servers.'),
)
