import * as z from 'zod'
import type { BodyOf, RouteTable } from '../../route.ts'
import { UPLOAD_KIB } from '../candidate-fields.ts'
import { ProblemBody } from '../errors.ts'
import { allowSlips, author, count, line, time } from '../fields.ts'
import { note } from '../status-problems.ts'
import { allowBrokenChain, PlannedChainBody } from './chain-fields.ts'

const server = () => z.string().describe('as vantage/name')
const ORIGIN = 'the file that was applied, as HOST:PATH'
const content = () =>
  z.string().nullable().describe("the hash of a revision's files; null for each server's local configuration")

/** One rollout, with its phase and its servers. */
export type RolloutBody = BodyOf<typeof RolloutBody>
/** The response of `POST /api/v1/rollouts/{id}/dismissal`. */
export const RolloutBody = () =>
  z
    .object({
      id: z.string(),
      parent: z.string().nullable().describe('the rollout that was in force when this one began'),
      generation: count.describe('one more than that of any rollout that was done before'),
      kind: z.enum(['apply', 'rollback']),
      content: content(),
      team: z.string().exactOptional().describe("the team whose files it changes; left out for the platform's"),
      ownContent: z.string().exactOptional().describe("with teams: the hash of its owner's files alone"),
      previous: z
        .string()
        .nullable()
        .exactOptional()
        .describe("with teams: its owner's rollout that was in force when it began"),
      dismissedBy: z.string().exactOptional().describe('who has accepted that it is lost'),
      author: z.string(),
      reason: z.string(),
      plan: z.string().describe('the summary of the plan, as its author sent it'),
      origin: z.string().exactOptional().describe(ORIGIN),
      first: server().describe('the server that took the request, and serves the revision first'),
      startedAt: time,
      endedAt: time.exactOptional(),
      phase: z
        .enum(['first', 'rest', 'done', 'aborted', 'lost'])
        .describe('first: only the first server serves it; rest: all do, and check it; lost: another rollout has won'),
      aborted: z.object({ by: server(), why: z.string() }).exactOptional().describe('in the phases aborted and lost'),
      unreached: z
        .array(z.string())
        .optional()
        .describe('in the list of rollouts: its new endpoints that some of the named vantages reach now, but not most'),
      servers: z
        .array(
          z.object({
            server: server(),
            state: z.enum(['waiting', 'checking', 'agrees', 'refused', 'lost', 'not_taking_part']),
          }),
        )
        .describe('all servers while it runs or is in force; later those that have agreed or refused'),
    })
    .describe('One attempt to give a revision to all servers.')

/** The response of `GET /api/v1/rollouts`. */
export type RolloutsBody = BodyOf<typeof RolloutsBody>
export const RolloutsBody = () =>
  z.object({
    now: time,
    unavailable: z.string().exactOptional().describe('why this server takes no revisions'),
    head: z.string().nullable().describe('the rollout that is in force; null before the first one is done'),
    heads: z
      .object({ platform: z.string().nullable(), teams: z.record(z.string(), z.string()) })
      .exactOptional()
      .describe('once a team has applied: the last rollout of each owner that the head contains'),
    lost: z
      .array(z.string())
      .describe(
        'rollouts that were applied and have lost after a split, until their owner applies again or they are dismissed',
      ),
    notes: z.array(note()).describe('on addresses in the answers that most outside vantages have never reached'),
    awaitsVantages: z.boolean().describe('more notes may come: some vantages have not reported a first probe'),
    settled: z.boolean().describe('no rollout runs, and every living server that takes part serves the head'),
    servers: z.array(
      z.object({
        server: server(),
        state: z.enum(['current', 'behind', 'lost', 'not_taking_part']).describe('current: it serves what it should'),
        problem: z.string().exactOptional().describe('why it is behind'),
      }),
    ),
    rollouts: z.array(RolloutBody()).describe('newest first'),
  })

const parent = z.string().max(64).nullable()
const PARENT = 'the "head" of GET /api/v1/rollouts that the plan was made against: an id, or null'
const reason = line.default('').describe('a text of at most 500 characters')

const plan = z.string().max(4000).default('').describe('a summary of the plan, of at most 4000 characters')

/** The field that names the revision to which a rollback returns. */
export const rollbackTarget = z
  .string()
  .max(64)
  .optional()
  .describe(
    'the id of a rollout that was done, or "files" for the local configuration, which is read again if a revision is in force (default: what was before the running rollout, or else before the head)',
  )

/** The field that names the rollout with which files are compared. */
export const since = z
  .string()
  .max(64)
  .optional()
  .describe(
    'the id of a rollout of the same owner: "undoes" covers it and all later changes (default: the latest one); after:ID leaves "undoes" out while ID is the latest one, which saves a compilation',
  )

/** The field that names a team. */
export const teamName = z.string().regex(/^[A-Za-z0-9][\w.-]{0,62}$/)
/** The field that lists the teams that a change of the platform may overrule. */
export const overrule = z
  .array(teamName)
  .max(200)
  .optional()
  .describe('names of teams whose files may stop fitting: what does not fit is left out')

/** What the requests of the platform and of a team have in common. */
export const APPLY_FIELDS = {
  parent: parent.describe(PARENT),
  plan,
  origin: line.optional().describe(ORIGIN),
  allowUnserved: z.boolean().optional().describe('do not abort if clients lose their last healthy address'),
  allowSlips,
  keepNames: z
    .boolean()
    .optional()
    .describe('true or false, in the body; true refuses a change that removes a steered name, with status 422'),
  reason,
  author,
}

/** What the requests for a rollback of the platform and of a team have in common. */
export const ROLLBACK_FIELDS = {
  parent: parent.optional().describe(PARENT),
  running: parent
    .optional()
    .describe(
      'the running rollout that the caller has seen, or null: no other apply is ended, and if it has ended by itself, the head stays',
    ),
  plan,
  reason,
  author,
}

/** The response of `POST /api/v1/rollouts`, and of similar routes. */
export const BegunBody = () =>
  RolloutBody().extend({
    warnings: z.array(ProblemBody()).optional().describe('such as of a possible secret'),
    chains: z.array(PlannedChainBody()).optional(),
  })

/** Routes that change the configuration of all servers. */
export const ROLLOUT_ROUTES = {
  'GET /api/v1/rollouts': {
    summary: 'List the rollouts of revisions, and the state of each server',
    role: 'read',
    input: z.strictObject({}),
    output: RolloutsBody,
  },
  'POST /api/v1/rollouts': {
    summary: 'Start to roll a revision out to all servers',
    role: 'administer',
    input: z.strictObject({
      files: z.record(z.string(), z.string()).describe('the texts of the files of a revision, by relative path'),
      ...APPLY_FIELDS,
      allowBrokenChain,
      overrule,
    }),
    output: BegunBody,
    statuses: [201],
    errors: [409, 422, 503],
    maxBodyKib: UPLOAD_KIB,
  },
  'POST /api/v1/rollbacks': {
    summary: 'End the running rollout (200), or start to roll an earlier revision out again (201)',
    role: 'administer',
    input: z.strictObject({
      to: rollbackTarget,
      ...ROLLBACK_FIELDS,
      allowBrokenChain,
      overrule,
    }),
    output: BegunBody,
    statuses: [201, 200],
    errors: [404, 409, 422, 503],
  },
  'POST /api/v1/rollouts/{id}/dismissal': {
    summary: 'Give up a rollout that was lost in a network partition, which clears revision_lost',
    role: 'administer',
    input: z.strictObject({ id: z.string().max(64).describe('the id of a lost rollout'), author }),
    output: RolloutBody,
    errors: [404, 409, 503],
  },
} as const satisfies RouteTable
