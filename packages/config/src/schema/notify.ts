import * as z from 'zod'
import { textSchema } from './name.ts'

export const notifySchema = z
  .array(
    z.strictObject({
      url: textSchema
        .optional()
        .describe('Where messages are posted to, such as http://alertmanager.example.com:9093.'),
      url_file: textSchema.optional().describe('A file with the URL, if it is a secret. It is read for each message.'),
      command: textSchema.optional().describe('A program that is run for each message, which it reads as JSON.'),
      format: z
        .enum(['json', 'slack', 'alertmanager'])
        .optional()
        .describe('What the URL takes: `json` (default), `slack` (also Mattermost) or `alertmanager`.'),
      labels: z
        .record(z.string(), textSchema)
        .optional()
        .describe('Labels for every alert to Alertmanager, at most 32. They may replace `severity` and `namespace`.'),
    }),
  )
  .prefault([])
  .describe('Where a message is sent when a site goes down or cannot be checked, and when that is over.')
