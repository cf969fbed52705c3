import * as z from 'zod'
import type { BodyOf, RouteTable } from '../../route.ts'
import { RolloutBody } from './rollouts.ts'

/** The response of `GET /api/v1/config` and `GET /api/v1/teams/{team}/files`. */
export type ConfigBody = BodyOf<typeof ConfigBody>
export const ConfigBody = () =>
  z.object({
    server: z.string().describe('the server that answers, as vantage/name'),
    head: z
      .string()
      .nullable()
      .describe('the "parent" for a rollout of changed files; null before the first one is done'),
    rollout: RolloutBody().nullable().describe('the head'),
    content: z.string().nullable().describe("the hash of the revision's files; null if they are the server's own"),
    files: z
      .record(z.string(), z.string())
      .describe(
        'the texts by relative path, without comments and machine settings; the main file is windrose.yaml, or team.yaml',
      ),
  })

/** Routes that read the configuration in force. */
export const CONFIG_ROUTES = {
  'GET /api/v1/config': {
    summary: 'Get the files of the fleet settings in force, and where they came from',
    role: 'administer',
    input: z.strictObject({
      rollout: z.string().max(64).optional().describe('the id of another rollout of the platform, such as a lost one'),
    }),
    output: ConfigBody,
    errors: [404, 409, 422, 503],
    quota: 'uploads',
  },
  'POST /api/v1/config/compare': {
    summary: "Find the machine settings of a file that differ from the server's own",
    role: 'administer',
    input: z.strictObject({
      machineSettings: z
        .record(z.string().max(64), z.string().max(64))
        .describe('the hash of each machine setting by its key, as "windrose apply" makes it'),
    }),
    output: () =>
      z.object({
        differing: z.array(z.string()).describe('keys, such as notify or server.query_log'),
        file: z.string().describe("the absolute path of the server's local configuration"),
        stateDir: z.string(),
      }),
  },
} as const satisfies RouteTable
