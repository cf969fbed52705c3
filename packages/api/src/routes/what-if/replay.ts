import * as z from 'zod'
import { type BodyOf, named, type RequestOf, type RouteTable } from '../../route.ts'
import {
  configuration,
  files,
  NO_CONFIGURATION,
  namesConfiguration,
  RECORDED,
  UPLOAD_KIB,
} from '../candidate-fields.ts'
import { share } from '../fields.ts'
import { badLines, compared } from './simulation.ts'

/** The part of an answer that differs in a replay. */
export type ChangedAspect = BodyOf<typeof ChangedAspect>
export const ChangedAspect = named('ChangedAspect', () => z.enum(['records', 'ttl', 'scope', 'rcode']))

/** One answer in a replay. */
export type ReplayedAnswerBody = BodyOf<typeof ReplayedAnswerBody>
export const ReplayedAnswerBody = named('ReplayedAnswerBody', () =>
  z
    .object({
      rcode: z.string(),
      records: z.array(z.object({ share, set: z.array(z.string()) })),
      ttl: z.number().nullable().describe('seconds; null without records'),
      scope: z.number().nullable().describe('null for a query without client subnet'),
    })
    .exactPartial()
    .describe('The part of an answer that changes.'),
)

/** A recorded query whose answer changes. */
export type ReplayedChangeBody = BodyOf<typeof ReplayedChangeBody>
export const ReplayedChangeBody = named('ReplayedChangeBody', () =>
  z.object({
    aspects: z.array(ChangedAspect()),
    queries: z.number(),
    from: ReplayedAnswerBody(),
    to: ReplayedAnswerBody(),
    examples: z.array(z.object({ line: z.number(), client: z.string().nullable(), resolver: z.string() })),
  }),
)

/** How many recorded queries for one name get another answer. */
export type ReplayedNameBody = BodyOf<typeof ReplayedNameBody>
export const ReplayedNameBody = named('ReplayedNameBody', () =>
  z.object({
    name: z.string(),
    type: z.string(),
    queries: z.number(),
    changed: z.number(),
    changes: z.array(ReplayedChangeBody()).describe('most queries first'),
    changesLeftOut: z.number(),
  }),
)

/** The response of `POST /api/v1/replay`. */
export type ReplayBody = BodyOf<typeof ReplayBody>
export const ReplayBody = named('ReplayBody', () =>
  z.object({
    ...compared(),
    ...badLines(),
    lines: z.number(),
    queries: z.number().describe('number of queries; one line may count as several'),
    changed: z.number().describe('queries that get a different answer'),
    outside: z.number().describe('queries for names outside the zones of both configurations'),
    aspects: z
      .record(ChangedAspect(), z.number())
      .describe('queries by what changes; an answer may change in several ways'),
    names: z.array(ReplayedNameBody()).describe('most changed first'),
  }),
)

/** The request for a replay. */
export type ReplayRequest = RequestOf<typeof ReplayRequest>
const ReplayRequest = z
  .strictObject({ config: configuration, files, queries: z.string().describe(RECORDED) })
  .refine(namesConfiguration, NO_CONFIGURATION)

/** The route that replays recorded queries. */
export const REPLAY_ROUTES = {
  'POST /api/v1/replay': {
    summary: 'Replay recorded queries against a candidate configuration',
    role: 'read',
    touches: 'nothing',
    input: ReplayRequest,
    output: ReplayBody,
    errors: [422, 503],
    maxBodyKib: UPLOAD_KIB,
    quota: 'uploads',
  },
} as const satisfies RouteTable
