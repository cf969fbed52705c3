import * as z from 'zod'
import type { BodyOf } from './fields.ts'
import { OverrideBody } from './overrides.ts'

export type AlertsBody = BodyOf<typeof AlertsBody>
export const AlertsBody = z
  .object({
    made: z.array(OverrideBody).describe('new drains, and new versions of drains whose alerts have changed'),
    cleared: z.array(OverrideBody).describe('drains whose last alert is resolved, and those that new versions replace'),
    refused: z.array(z.object({ alert: z.string(), problem: z.string() })).describe('the first 1000 refused alerts'),
  })
  .describe('What a notification of Alertmanager has changed.')
