import { PUSH_STATUSES } from '@windrose/health'
import * as z from 'zod'
import type { RouteTable } from '../route.ts'
import { line } from './fields.ts'

/** The route with which endpoints report their own health. */
export const PUSH_ROUTES = {
  'PUT /api/v1/push/{check}/{endpoint}': {
    summary: 'Report the health of an endpoint to a push check',
    role: 'push',
    touches: 'services',
    input: z.strictObject({
      check: z.string().describe('the name of a push check'),
      endpoint: z.string().describe('the address or name of an endpoint, as configured'),
      status: z.enum(PUSH_STATUSES).describe(`${PUSH_STATUSES.join(', ')}; with a warning it stays up, but degraded`),
      reason: line.default('').describe('a text of at most 500 characters'),
    }),
    output: () => z.void(),
    statuses: [204],
    errors: [404],
  },
} as const satisfies RouteTable
