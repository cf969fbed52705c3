import * as z from 'zod'
import { textSchema } from './name.ts'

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
        .enum(['json', 'slack', 'alertmanager'])
        .optional()
        .describe('The payload format: `json` (default), `slack` (also Mattermost) or `alertmanager`.'),
      labels: z
        .record(z.string(), textSchema)
        .optional()
        .describe('Labels for every alert to Alertmanager, at most 32. They may replace `severity` and `namespace`.'),
    }),
  )
  .prefault([])
  .describe('Where to send notifications when a site goes down or cannot be checked, and when it recovers.')
