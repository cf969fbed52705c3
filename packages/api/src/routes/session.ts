import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'

/** The response of `GET /api/v1/session` and `POST /api/v1/session`. */
export type SessionBody = BodyOf<typeof SessionBody>
export const SessionBody = named('SessionBody', () =>
  z.object({
    user: z.string().nullable().describe('the signed-in user; null if not signed in'),
    role: z
      .enum(['read', 'push', 'acme', 'register', 'alert', 'operate', 'administer'])
      .nullable()
      .describe('the role of the caller; null if the caller must sign in first'),
    teams: z
      .array(z.string())
      .optional()
      .describe('the teams in which the caller has a role; absent if there are none'),
    operates: z
      .array(z.string())
      .optional()
      .describe('the teams whose services the caller may drain; absent if it may drain those of all owners, or none'),
    sites: z
      .array(z.string())
      .optional()
      .describe('the patterns of the sites that the token is limited to; absent if it is not'),
    services: z.array(z.string()).optional().describe('the same for services'),
    by: z.enum(['token', 'session', 'proxy']).nullable().describe('how the caller was authenticated'),
  }),
)

/** Routes to sign in to the dashboard, and out. */
export const SESSION_ROUTES = {
  'GET /api/v1/session': {
    summary: 'Get the current user and role',
    role: undefined,
    output: SessionBody,
  },
  'POST /api/v1/session': {
    summary: 'Sign in and get a session cookie, valid for 12 hours',
    role: 'read',
    touches: 'nothing',
    output: SessionBody,
  },
  'DELETE /api/v1/session': {
    summary: 'Sign out',
    role: undefined,
    touches: 'nothing',
    output: () => z.void(),
    statuses: [204],
  },
} as const satisfies RouteTable
