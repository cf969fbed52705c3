import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { teamName } from './changes/rollouts.ts'
import { count, moment, share, textFor, time, wholeNumber } from './fields.ts'

const figures = () =>
  z.object({
    availability: share.nullable().describe('1 - lostSeconds / measuredSeconds; null if no time was measured'),
    measuredSeconds: z.number().describe('the time with probe results, without announced outages and the last resort'),
    lostSeconds: z.number().describe('the failed share times its duration: 25 % for 60 s is 15'),
  })

/** The availability of a service in some time, with the seconds behind it. */
export type AvailabilityFiguresBody = BodyOf<typeof AvailabilityFiguresBody>
export const AvailabilityFiguresBody = named('AvailabilityFiguresBody', () =>
  figures()
    .extend({
      lastResortSeconds: z.number().describe('the share that the service of on_all_down served, times its duration'),
      announcedSeconds: z.number().describe('the time in which an override announced an outage'),
      announcedLostSeconds: z.number().describe('the time lost in announced outages; not part of lostSeconds'),
      noDataSeconds: z.number().describe('the time that is not measured, announced or on the last resort'),
    })
    .describe('What new connections to a service got in some time: an estimate from probes.'),
)

const origin = () => ({
  basis: z
    .literal('probes')
    .describe('all figures are estimates for new connections from probes, not counts of real requests'),
  estimatedBy: z.string().describe('the server, as vantage/name; it fills its gaps with the estimates of the others'),
})

const range = () => ({
  from: time.describe('the start of the first day (UTC)'),
  to: time.describe('the end of the last day, or now'),
  notes: z.array(z.string()).describe('sentences on what is missing or may be wrong'),
})

const loss = () =>
  z.object({
    from: time,
    to: time,
    lostSeconds: z.number(),
    site: z.string().nullable().describe('where the requests failed; null for answers without an address'),
    incident: z.string().nullable().describe('the id of the incident; null if the site had none'),
  })

/** The response of `GET /api/v1/availability`. */
export type AvailabilityBody = BodyOf<typeof AvailabilityBody>
export const AvailabilityBody = named('AvailabilityBody', () =>
  z.object({
    ...origin(),
    ...range(),
    services: z
      .array(
        z.object({
          service: z.string(),
          isRemoved: z.literal(true).exactOptional().describe('present if the service no longer exists'),
          ...AvailabilityFiguresBody().shape,
          sites: z
            .array(z.object({ site: z.string(), ...figures().shape }))
            .describe('what new connections would have got from all addresses of each site, without steering'),
          costliest: z.array(loss()).describe('the incidents and other periods that lost most time, at most 5'),
        }),
      )
      .describe('the lowest availability first; services without data last'),
    servicesLeftOut: count,
  }),
)

/** The response of `GET /api/v1/availability/days`. */
export type AvailabilityDaysBody = BodyOf<typeof AvailabilityDaysBody>
export const AvailabilityDaysBody = named('AvailabilityDaysBody', () =>
  z.object({
    ...origin(),
    ...range(),
    services: z
      .array(
        z.object({
          service: z.string(),
          ...AvailabilityFiguresBody().shape,
          days: z.array(AvailabilityFiguresBody()).describe('the last 30 days (UTC) and today, oldest first'),
        }),
      )
      .describe('in the order of the request, without unknown services and those of other teams'),
  }),
)

/** The response of `GET /api/v1/availability/minutes`. */
export type AvailabilityMinutesBody = BodyOf<typeof AvailabilityMinutesBody>
export const AvailabilityMinutesBody = named('AvailabilityMinutesBody', () =>
  z.object({
    ...origin(),
    service: z.string(),
    from: time.describe('start of the first step'),
    stepSeconds: z.number(),
    failedShares: z
      .array(share.nullable())
      .describe('60 minutes up to the present one, with announced outages; null without data, or before a restart'),
  }),
)

const team = teamName.optional().describe('the name of a team: only its services, for the time in which it had them')

function readNames(text: string): readonly string[] | undefined {
  const names = [...new Set(text.split(','))]
  return names.length > 100 || names.includes('') ? undefined : names
}

/** The routes for the history of the failed share. */
export const AVAILABILITY_ROUTES = {
  'GET /api/v1/availability': {
    summary: 'Estimate the availability of each service, by default for the last 30 days',
    role: 'read',
    input: z.strictObject({
      from: moment,
      to: moment,
      service: z.string().max(255).optional().describe('the name of a service; * stands for any characters'),
      team,
      limit: wholeNumber(1, 5000).default(5000).describe('a number from 1 to 5000'),
    }),
    output: AvailabilityBody,
    errors: [404],
    quota: 'listings',
  },
  'GET /api/v1/availability/days': {
    summary: 'Estimate the availability of some services on each of the last 30 days',
    role: 'read',
    input: z.strictObject({
      services: textFor(readNames).describe('the names of 1 to 100 services, with commas between them'),
      team,
    }),
    output: AvailabilityDaysBody,
    errors: [404],
  },
  'GET /api/v1/availability/minutes': {
    summary: 'Estimate the error rate of a service in each minute of the last hour',
    role: 'read',
    input: z.strictObject({ service: z.string().max(255).describe('the name of a service') }),
    output: AvailabilityMinutesBody,
    errors: [404],
  },
} as const satisfies RouteTable
