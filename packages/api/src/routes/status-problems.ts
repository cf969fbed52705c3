import * as z from 'zod'
import { type BodyOf, named } from '../route.ts'
import { count, share, time } from './fields.ts'

/** The services, team, sites, zones or machine that a problem is about. */
export type About = BodyOf<typeof About>
const About = named('About', () =>
  z
    .object({
      services: z.array(z.string()).optional(),
      team: z.string().optional(),
      site: z.string().optional(),
      zones: z.array(z.string()).optional(),
      machine: z.string().optional().describe('a server, agent or store; empty for this server'),
    })
    .describe(
      'What a problem or note is about. Its messages go to the owners of the services, else to the team, else to the platform.',
    ),
)

/** A problem as the status shows it. */
export const problem = () =>
  z
    .object({
      level: z.enum(['error', 'warn']).describe('error: users are affected or about to be; warn: needs attention soon'),
      kind: z.string().describe('as in the log and in the metric windrose_problems, such as service_unhealthy'),
      subject: z.string().describe('the service, store, server or agent; empty for this server'),
      service: z.string().optional().describe('the service, if the subject is one of its fenced areas'),
      team: z
        .string()
        .optional()
        .describe('the team, if the subject is one of its rollouts, receivers or sources, or if its probes are late'),
      about: About(),
      failedShare: share
        .optional()
        .describe('only for requests_failing: that of the worst clients, estimated for new connections from probes'),
      message: z.string(),
      since: time,
    })
    .describe('An ongoing problem.')

/** A note as the status shows it. */
export const note = () =>
  z.object({
    kind: z.string().describe('such as receivers_differ'),
    service: z.string().optional().describe('the service that it is about, if any'),
    team: z.string().optional().describe('the team that it is about, if any'),
    about: About(),
    message: z.string(),
  })

/** A site that is lost as a whole, with the problems that follow from that. */
export type CauseBody = BodyOf<typeof CauseBody>
export const CauseBody = named('CauseBody', () =>
  problem()
    .omit({ service: true, team: true, about: true, failedShare: true })
    .extend({
      kind: z.string().describe('site_lost: no endpoint of the site is up, and its servers and agents are unreachable'),
      subject: z.string().describe('the site'),
      problems: z.array(count).describe('its consequences, as indexes into "problems" of the status'),
      incident: z.string().nullable().describe('the id of its incident; null if the site cannot be checked'),
    })
    .describe('One cause of several problems.'),
)
