import { readDuration } from '@windrose/text'
import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { textFor } from './fields.ts'
import { OverrideBody } from './overrides.ts'

/** The response of `POST /api/v1/alerts`. */
export type AlertsBody = BodyOf<typeof AlertsBody>
export const AlertsBody = named('AlertsBody', () =>
  z
    .object({
      made: z.array(OverrideBody()).describe('new drains, and new versions of drains whose alerts have changed'),
      cleared: z
        .array(OverrideBody())
        .describe('drains whose last alert is resolved, and those that new versions replace'),
      refused: z.array(z.object({ alert: z.string(), problem: z.string() })).describe('the first 1000 refused alerts'),
    })
    .describe('What a notification of Alertmanager has changed.'),
)

const texts = z.record(z.string(), z.string())
const alertTime = z
  .string()
  .transform(Date.parse)
  .pipe(z.number())
  .default(0)
  .describe('a time such as 2026-03-01T12:00:00Z')

/** The webhook of Alertmanager, version 4. It has more fields, and sends `target` and `for` only as part of its URL. */
const AlertsRequest = z.object({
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
        startsAt: alertTime,
        endsAt: alertTime,
      }),
    )
    .describe('a list of alerts with status and labels, as Alertmanager sends them'),
})

/** The webhook for Alertmanager. */
export const ALERT_ROUTES = {
  'POST /api/v1/alerts': {
    summary: 'Drain the targets of firing alerts, as a webhook of Alertmanager',
    role: 'alert',
    touches: 'services',
    input: AlertsRequest,
    output: AlertsBody,
    errors: [429, 503],
    // The body of a webhook is not the operator's to choose.
    inQuery: ['target', 'for'],
  },
} as const satisfies RouteTable
