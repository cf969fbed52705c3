import { readDuration } from '@windrose/text'
import * as z from 'zod'
import { textFor } from './request-fields.ts'

const texts = z.record(z.string(), z.string())
const moment = z
  .string()
  .transform(Date.parse)
  .pipe(z.number())
  .default(0)
  .describe('a time such as 2026-03-01T12:00:00Z')

/** The webhook of Alertmanager, version 4. It has more fields, and sends `target` and `for` only as part of its URL. */
export const AlertsRequest = z.object({
  target: z.string().optional().describe('the target of alerts without the label windrose_target, such as fra'),
  for: textFor(readDuration)
    .pipe(z.number().min(300_000).max(604_800_000))
    .prefault('12h')
    .describe('a duration from 5m to 7d, after which a drain ends unless its alert is repeated'),
  groupKey: z.unknown().optional().describe('any text; with it, the notification must have all alerts of its group'),
  alerts: z
    .array(
      z.object({
        status: z.enum(['firing', 'resolved']).describe('firing or resolved'),
        labels: texts.describe('texts by name'),
        annotations: texts.nullish().describe('texts by name'),
        startsAt: moment,
        endsAt: moment,
      }),
    )
    .describe('a list of alerts with status and labels, as Alertmanager sends them'),
})
