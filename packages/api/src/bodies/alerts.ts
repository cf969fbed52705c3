import * as z from 'zod'
import type { BodyOf } from './fields.ts'
import { OverrideBody } from './overrides.ts'

export type AlertsBody = BodyOf<typeof AlertsBody>
export const AlertsBody = z
  .object({
    made: z.array(OverrideBody).describe('new and renewed drains'),
    cleared: z.array(OverrideBody).describe('drains of resolved alerts, and those that renewed ones replace'),
    refused: z.array(z.object({ alert: z.string(), problem: z.string() })),
  })
  .describe('What a notification of Alertmanager has changed.')
