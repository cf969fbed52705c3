import * as z from 'zod'
import type { Routes } from '../route.ts'
import { ReadyBody } from './status.ts'

/** Routes for supervisors, Prometheus and generators of clients. */
export const MONITORING_ROUTES = {
  'GET /livez': {
    summary: 'Liveness probe',
    role: undefined,
    output: () => z.object({ alive: z.literal(true) }),
    quota: 'none',
  },
  'GET /readyz': {
    summary: 'Readiness probe',
    role: undefined,
    output: ReadyBody,
    statuses: [200, 503],
    quota: 'none',
  },
  'GET /metrics': {
    summary: 'Get Prometheus metrics',
    role: 'read',
    input: z.strictObject({
      endpoints: z
        .enum(['on', 'off'])
        .default('on')
        .describe('on or off; off leaves out the series of single endpoints'),
    }),
    output: () => z.string(),
    type: 'text/plain',
  },
  'GET /api/v1/openapi.json': {
    summary: 'Get this OpenAPI document',
    role: 'read',
    output: () => z.record(z.string(), z.unknown()),
  },
} as const satisfies Routes
