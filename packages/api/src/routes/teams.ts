import * as z from 'zod'
import type { BodyOf, RouteTable } from '../route.ts'
import { ConfigBody } from './changes/config.ts'
import { APPLY_FIELDS, BegunBody, ROLLBACK_FIELDS, since, teamName } from './changes/rollouts.ts'
import { PlanBody } from './what-if/plan.ts'

/** A team, with its grant and its services. */
export type TeamBody = BodyOf<typeof TeamBody>
export const TeamBody = () =>
  z.object({
    name: z.string(),
    names: z.array(z.string()).describe('the names that it is granted'),
    networks: z.array(z.string()),
    services: z.array(z.string()).describe('the services of its files, without the hosts of its templates'),
    overruled: z.boolean().describe('an administrator has overruled it since it last applied'),
    leftOut: z.array(z.object({ entry: z.string(), why: z.string() })).describe('what is not served for that reason'),
  })

const team = teamName.describe('the name of a team')
const files = z
  .record(z.string(), z.string())
  .describe('the texts of all files of the team, by relative path; the main file is team.yaml')
const to = z
  .string()
  .max(64)
  .optional()
  .describe("the id of a rollout of the team (default: the team's previous files)")
/** JSON may write a character of the texts as six. */
const FILES_KIB = 4096

/** Routes for the files of one team. A token of another team cannot use them. */
export const TEAM_ROUTES = {
  'GET /api/v1/teams': {
    summary: 'List the teams, with their grants and services',
    role: 'read',
    input: z.strictObject({}),
    output: () => z.object({ teams: z.array(TeamBody()) }),
  },
  'GET /api/v1/teams/{team}/files': {
    summary: "Get a team's files in force, and where they came from",
    role: 'administer',
    input: z.strictObject({
      team,
      rollout: z.string().max(64).optional().describe('the id of another rollout of the team, such as a lost one'),
    }),
    output: ConfigBody,
    errors: [404, 409, 503],
  },
  'PUT /api/v1/teams/{team}/files': {
    summary: "Replace a team's files on all servers. The response comes when the rollout has ended",
    role: 'administer',
    touches: 'team',
    input: z.strictObject({
      team,
      files,
      ...APPLY_FIELDS,
      parent: APPLY_FIELDS.parent.optional().describe('the "head" that was read with the files; by default any'),
      failIfAborted: z.boolean().default(true).describe('an aborted rollout is status 422; with false it is 200'),
    }),
    output: BegunBody,
    errors: [404, 409, 422, 503],
    maxBodyKib: FILES_KIB,
  },
  'POST /api/v1/teams/{team}/plan': {
    summary: 'Show what other files of a team change; with the role administer, run their new checks once',
    role: 'read',
    touches: 'team',
    input: z.strictObject({ team, files, since }),
    output: PlanBody,
    errors: [404, 409, 422, 503],
    maxBodyKib: FILES_KIB,
  },
  'POST /api/v1/teams/{team}/rollbacks/plan': {
    summary: "Show what a team's rollback changes",
    role: 'administer',
    touches: 'team',
    input: z.strictObject({ team, to }),
    output: PlanBody,
    errors: [404, 409, 422, 503],
  },
  'POST /api/v1/teams/{team}/rollbacks': {
    summary: "End the team's running rollout (200), or roll its earlier files out again (201)",
    role: 'administer',
    touches: 'team',
    input: z.strictObject({ team, to, ...ROLLBACK_FIELDS }),
    output: BegunBody,
    statuses: [201, 200],
    errors: [404, 409, 422, 503],
  },
} as const satisfies RouteTable
