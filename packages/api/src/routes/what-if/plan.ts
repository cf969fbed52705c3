import * as z from 'zod'
import type { BodyOf, RequestOf, RouteTable } from '../../route.ts'
import { configuration, files, NO_CONFIGURATION, namesConfiguration, UPLOAD_KIB } from '../candidate-fields.ts'
import { PlannedChainBody } from '../changes/chain-fields.ts'
import { overrule, RolloutBody, rollbackTarget, since } from '../changes/rollouts.ts'
import { ProblemBody } from '../errors.ts'
import { count, share, Weight } from '../fields.ts'
import { compared, PopulationBody } from './simulation.ts'

/** How a change affects one steered name. */
export type PlannedNameBody = BodyOf<typeof PlannedNameBody>
export const PlannedNameBody = () =>
  z.object({
    name: z.string(),
    change: z
      .enum(['unserved', 'removed', 'resteered', 'added'])
      .describe('unserved: no healthy endpoint is left; removed: no longer steered; resteered: by another service'),
    service: z.string().nullable().describe('the service before the change'),
    serviceAfter: z.string().nullable(),
    clients: z.array(z.string()).describe('if only some clients are unserved: which, such as "web over IPv6"'),
  })

/** How a new or changed check has fared in a plan. */
export type PlannedCheckBody = BodyOf<typeof PlannedCheckBody>
export const PlannedCheckBody = () =>
  z
    .object({
      check: z.string(),
      passed: count,
      failed: count,
      notRun: count,
      whyNotRun: z.array(z.string()),
      failures: z.array(
        z.object({
          endpoint: z.string(),
          reason: z.string(),
          isDownNow: z.boolean().describe('the endpoint is down before the change too'),
        }),
      ),
    })
    .describe('A check with new or changed targets, and the result of one probe of each.')

/** What a new or changed source has listed in a plan. */
export type PlannedSourceBody = BodyOf<typeof PlannedSourceBody>
export const PlannedSourceBody = () =>
  z
    .object({
      source: z.string().describe('SERVICE/SITE/SOURCE'),
      outcome: z.enum(['failed', 'not read', 'read']).describe('unless it was read, it keeps its endpoints'),
      reason: z.string().nullable().describe('why it failed or was not read'),
      endpoints: count.describe('after the change'),
      added: count,
      removed: count,
    })
    .describe('A new or changed file or SRV name, and the result of one reading.')

/** Clients that a change moves from one site to another. */
export type PlannedMoveBody = BodyOf<typeof PlannedMoveBody>
export const PlannedMoveBody = () =>
  PopulationBody()
    .omit({ units: true })
    .extend({
      service: z.string(),
      serviceAfter: z.string(),
      types: z.array(z.enum(['A', 'AAAA'])),
      by: Weight,
      moved: share.describe('0 if only clients without weight move, such as private networks'),
      countries: z
        .array(z.object({ country: z.string(), share }))
        .describe('where most of the moved clients are: always an estimate by population'),
    })

/** How a change shifts the clients of a service among its sites. */
export type PlannedShiftBody = BodyOf<typeof PlannedShiftBody>
export const PlannedShiftBody = () =>
  z
    .object({
      service: z.string(),
      serviceAfter: z.string(),
      site: z.string(),
      type: z.enum(['A', 'AAAA']),
      moved: share.describe("of the site's clients"),
      isForAll: z.boolean().describe('false if areas or views differ: then this is the largest shift of any'),
      endpoints: z
        .array(z.object({ address: z.string(), before: share, after: share }))
        .describe("the shares of the site's clients that change, largest change first"),
      endpointsLeftOut: count,
    })
    .describe('Clients that move between the endpoints of one site, behind resolvers that shuffle answers.')

/** The load of a site before and after a change. */
export type PlannedLoadBody = BodyOf<typeof PlannedLoadBody>
export const PlannedLoadBody = () =>
  z.object({
    site: z.string(),
    unit: z.string().describe('the unit of its capacity; "share" for its share of all answers, 0 to 1'),
    before: z.number().nullable().describe('measured now; null when unknown'),
    after: z.number().nullable().describe('null if it cannot be predicted'),
    limit: z.number().nullable().describe('after the change, the load above which clients spill over'),
  })

/** What the loss of a site would cost before and after a change. */
export type PlannedLossBody = BodyOf<typeof PlannedLossBody>
export const PlannedLossBody = () =>
  z.object({
    of: z.string().describe('a site or a risk group'),
    unserved: z.array(z.string()).describe('services, or parts of their clients, that would have no healthy endpoint'),
    isOverCapacity: z.boolean().describe('the other sites together would have too little capacity'),
  })

/** The records that a change adds to a zone, and removes from it. */
export type PlannedRecordsBody = BodyOf<typeof PlannedRecordsBody>
export const PlannedRecordsBody = () =>
  z.object({
    name: z.string(),
    type: z.string(),
    before: z.array(z.string()).describe('TTL and data of the records that go'),
    after: z.array(z.string()).describe('TTL and data of the records that come'),
    isRemoved: z.boolean().describe('no record of this type is left at the name'),
  })

/** An override, list or token that names something which the configuration lacks. */
export type OrphanBody = BodyOf<typeof OrphanBody>
export const OrphanBody = () =>
  z.object({
    kind: z.enum(['override', 'list', 'token']),
    name: z.string().describe('the id of the override, the pool of the lists, or the name of the token'),
    message: z.string(),
  })

/** The response of `POST /api/v1/teams/{team}/plan`, and of similar routes. */
export type PlanBody = BodyOf<typeof PlanBody>
export const PlanBody = () =>
  z.object({
    ...compared(),
    changed: z.boolean().describe('whether anything differs'),
    comparedAll: z.boolean().describe('false if something could not be compared; the notes say what'),
    failingChecks: count.describe('failed probes, without those of endpoints that are down already'),
    moved: share.describe("the largest share of one service's clients that moves; 1 if a name is removed or unserved"),
    names: z.array(PlannedNameBody()).describe('steered names, the most dangerous change first'),
    namesGone: z.array(z.string()).describe('names that lose all records and their service'),
    zonesGone: z.array(z.string()),
    chains: z.array(PlannedChainBody()),
    checks: z.array(PlannedCheckBody()).describe('most failures first'),
    sources: z.array(PlannedSourceBody()).describe('failed ones first'),
    moves: z.array(PlannedMoveBody()).describe('largest first'),
    shifts: z.array(PlannedShiftBody()).describe('largest first; they do not count for "moved"'),
    knowsMoves: z.boolean().describe('false if other clients may move too; the notes say why'),
    loads: z.array(PlannedLoadBody()).describe('sites whose load or limit changes; empty without a running server'),
    losses: z.array(PlannedLossBody()).describe('losses that are survived before the change, but not after it'),
    orphans: z
      .array(OrphanBody())
      .describe('what was set at run time and loses what it names; tokens need the role administer'),
    records: z.array(PlannedRecordsBody()).describe('static records, removed ones first'),
    settings: z.array(z.string()).describe('each setting that differs, by its path, and each changed file, in words'),
    undoes: z
      .object({
        rollout: RolloutBody().pick({
          id: true,
          kind: true,
          team: true,
          author: true,
          reason: true,
          origin: true,
          startedAt: true,
        }),
        changes: z.array(z.string()).describe('the first 1,000 differences that take it back, in words'),
        caller: z.string().optional().describe("the author that the caller's token stands for, if it has a name"),
      })
      .optional()
      .describe(
        'the owner\'s latest change, if the candidate takes back all or a part of it; with "since", the first of the changes that were compared',
      ),
    leftOut: z
      .object({
        names: count,
        namesGone: count,
        shifts: count,
        orphans: count,
        records: count,
        settings: count,
      })
      .describe('entries beyond the first 1,000'),
    warnings: z.array(ProblemBody()).describe('the warnings of the candidate'),
  })

/** The request for a plan. */
export type PlanRequest = RequestOf<typeof PlanRequest>
const PlanRequest = z
  .strictObject({
    config: configuration.optional().describe(configuration.description!),
    files,
    revision: z
      .strictObject({ files: z.record(z.string(), z.string()) })
      .optional()
      .describe('{ files: { PATH: TEXT } }: a revision, which is compiled with the machine settings of the server'),
    overrule,
    since,
  })
  .refine(
    ({ config, revision }) => (config === undefined) !== (revision === undefined),
    'send either "config" or "revision"',
  )
  .refine(namesConfiguration, NO_CONFIGURATION)

/** The routes that show what a candidate configuration or a rollback changes. */
export const PLAN_ROUTES = {
  'POST /api/v1/plan': {
    summary:
      'Show what a candidate configuration changes; with the role administer, run its new checks and read its new sources once',
    role: 'read',
    touches: 'nothing',
    input: PlanRequest,
    output: PlanBody,
    errors: [422, 503],
    maxBodyKib: UPLOAD_KIB,
    quota: 'uploads',
  },
  'POST /api/v1/rollbacks/plan': {
    summary: 'Show what a rollback changes',
    role: 'administer',
    input: z.strictObject({ to: rollbackTarget, overrule }),
    output: PlanBody,
    errors: [404, 409, 422, 503],
    quota: 'uploads',
  },
} as const satisfies RouteTable
