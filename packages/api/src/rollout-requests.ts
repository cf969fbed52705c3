import * as z from 'zod'
import { line } from './request-fields.ts'

const parent = z.string().max(64).nullable()
const PARENT = 'the "head" of GET /api/v1/rollouts that the plan was made against: an id, or null'
const author = line.default('').describe('a name of at most 500 characters; used only with the token of state_dir')
const reason = line.default('').describe('a text of at most 500 characters')

/** The requests that change the configuration of all servers. */
export const ROLLOUT_REQUESTS = {
  'GET /api/v1/rollouts': z.strictObject({}),
  'POST /api/v1/rollouts': z.strictObject({
    files: z.record(z.string(), z.string()).describe('the texts of the files of a revision, by relative path'),
    parent: parent.describe(PARENT),
    plan: z.string().max(4000).default('').describe('a summary of the plan, of at most 4000 characters'),
    reason,
    author,
  }),
  'POST /api/v1/rollbacks': z.strictObject({
    to: z
      .string()
      .max(64)
      .optional()
      .describe('the id of a rollout that was done, or "files" for the own files (default: what was before the head)'),
    parent: parent.optional().describe(PARENT),
    reason,
    author,
  }),
} as const
