import * as z from 'zod'
import { nameSchema, textSchema } from './name.ts'

export const notifySchema = z
  .array(
    z.strictObject({
      url: textSchema
        .optional()
        .describe('The URL that notifications are posted to, such as http://alertmanager.example.com:9093.'),
      url_file: textSchema
        .optional()
        .describe('A file with the URL, if it is a secret. It is read for each notification.'),
      command: textSchema
        .optional()
        .describe('A program that is run for each notification, and gets it as JSON on standard input.'),
      format: z
        .enum(['json', 'slack', 'alertmanager', 'pagerduty', 'teams'])
        .optional()
        .describe(
          'The payload format: `json` (default), `slack` (also Mattermost), `alertmanager`, `pagerduty` or `teams`.',
        ),
      routing_key_file: textSchema
        .optional()
        .describe('A file with the integration key of PagerDuty. It is read for each notification.'),
      ca_file: textSchema
        .optional()
        .describe(
          'A PEM file with the authorities to trust for this receiver. Default: the public ones, and those of the machine.',
        ),
      services: z
        .array(textSchema.max(255, { error: 'a pattern has at most 255 characters' }))
        .min(1, { error: 'expected at least one service\nleave "services" out to get all notifications' })
        .max(100, { error: 'expected at most 100 services\nuse patterns such as "shop-*"' })
        .optional()
        .describe('Limits the receiver to outages of these services. `*` stands for any characters.'),
      team: nameSchema
        .optional()
        .describe("Limits the receiver to outages of this team's services. With `services`, a service must fit both."),
      labels: z
        .record(z.string(), textSchema)
        .optional()
        .describe('Labels for every alert to Alertmanager, at most 32. They may replace `severity` and `namespace`.'),
    }),
  )
  .prefault([])
  .describe('Where to send notifications when a site goes down or cannot be checked, and when it recovers.')
