import * as z from 'zod'
import { type BodyOf, count, time } from './fields.ts'

const server = z.string().describe('as vantage/name')
const content = z.string().nullable().describe("the hash of a revision's files; null for each server's own files")

export type RolloutBody = BodyOf<typeof RolloutBody>
export const RolloutBody = z
  .object({
    id: z.string(),
    parent: z.string().nullable().describe('the rollout that was in force when this one began'),
    generation: count.describe("one more than its parent's"),
    kind: z.enum(['apply', 'rollback']),
    content,
    author: z.string(),
    reason: z.string(),
    plan: z.string().describe('the summary of the plan, as its author sent it'),
    first: server.describe('the server that took the request, and serves the revision first'),
    startedAt: time,
    endedAt: time.exactOptional(),
    phase: z
      .enum(['first', 'rest', 'done', 'aborted', 'lost'])
      .describe('first: only the first server serves it; rest: all do, and check it; lost: another rollout has won'),
    aborted: z.object({ by: server, why: z.string() }).exactOptional().describe('in the phases aborted and lost'),
    servers: z
      .array(
        z.object({
          server,
          state: z.enum(['waiting', 'checking', 'agrees', 'refused', 'lost', 'not_taking_part']),
        }),
      )
      .describe('all servers while it runs or is in force; later those that have agreed or refused'),
  })
  .describe('One attempt to give a revision to all servers.')

export type RolloutsBody = BodyOf<typeof RolloutsBody>
export const RolloutsBody = z.object({
  now: time,
  unavailable: z.string().exactOptional().describe('why this server takes no revisions'),
  head: z.string().nullable().describe('the rollout that is in force; null before the first one is done'),
  settled: z.boolean().describe('no rollout runs, and every living server that takes part serves the head'),
  servers: z.array(
    z.object({
      server,
      state: z.enum(['current', 'behind', 'lost', 'not_taking_part']).describe('current: it serves what it should'),
      problem: z.string().exactOptional().describe('why it is behind'),
    }),
  ),
  rollouts: z.array(RolloutBody).describe('newest first'),
})
