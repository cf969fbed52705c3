import { readDuration } from '@windrose/config'
import * as z from 'zod'
import { textFor } from './request-fields.ts'

const texts = z.record(z.string(), z.string())
const moment = z.string().transform(Date.parse).pipe(z.number()).default(0)

/** The webhook of Alertmanager, version 4. It has more fields, and sends `target` and `for` only as part of its URL. */
export const AlertsRequest = z.object({
  target: z.string().optional().describe('the target of alerts without the label windrose_target, such as fra'),
  for: textFor(readDuration)
    .pipe(z.number().min(300_000).max(604_800_000))
    .prefault('12h')
    .describe('a duration from 5m to 7d, after which a drain ends unless its alert is repeated'),
  alerts: z
    .array(
      z.object({
        status: z.enum(['firing', 'resolved']),
        labels: texts,
        annotations: texts.nullish(),
        startsAt: moment,
        endsAt: moment,
      }),
    )
    .max(1000)
    .describe('at most 1000 alerts with status and labels, as Alertmanager sends them'),
})
