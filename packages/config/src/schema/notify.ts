import * as z from 'zod'
import { nameSchema, pathSchema, textSchema } from './name.ts'

/** They are applied when a receiver is compiled, because they depend on its other keys. */
export const NOTIFY_DEFAULTS: { readonly format: 'json'; readonly pagerDutyUrl: string } = {
  format: 'json',
  pagerDutyUrl: 'https://events.pagerduty.com/v2/enqueue',
}

export const notifySchema = z
  .array(
    z.strictObject({
      url: textSchema
        .optional()
        .describe(
          `The URL that notifications are posted to. A receiver has one of \`url\`, \`url_file\` and \`command\`. Default: \`${NOTIFY_DEFAULTS.pagerDutyUrl}\` with \`format: pagerduty\`; otherwise none.`,
        ),
      url_file: pathSchema
        .optional()
        .describe(
          'A file with the URL, for a URL that is a secret. It is read again for each notification. Default: none.',
        ),
      command: textSchema
        .optional()
        .describe(
          'A program that is run for each notification, without arguments. It gets the notification as JSON on standard input. Default: none.',
        ),
      format: z
        .enum(['json', 'slack', 'alertmanager', 'pagerduty', 'teams'])
        .optional()
        .describe(
          `The format of what is posted to the URL. \`slack\` also suits Mattermost, and \`teams\` is Microsoft Teams. Default: \`${NOTIFY_DEFAULTS.format}\`.`,
        ),
      routing_key_file: pathSchema
        .optional()
        .describe(
          'A file with the integration key, which `format: pagerduty` needs. It is read again for each notification. Default: none.',
        ),
      ca_file: pathSchema
        .optional()
        .describe(
          'A PEM file with the only authorities to trust for this receiver. Default: the authorities of Node.js, and the bundle of the machine or `SSL_CERT_FILE`.',
        ),
      services: z
        .array(textSchema.max(255, { error: 'a pattern has at most 255 characters' }))
        .min(1, { error: 'expected at least one service\nleave "services" out to get all notifications' })
        .max(100, { error: 'expected at most 100 services\nuse patterns such as "shop-*"' })
        .optional()
        .describe(
          'The receiver gets `site_down` only for these services, such as `[web, "shop-*"]`. `*` matches any characters. Default: all services.',
        ),
      team: nameSchema
        .optional()
        .describe(
          'The receiver gets `site_down` only for the services of this team and the hosts of its templates. With `services`, a service must fit both keys. Default: all services.',
        ),
      labels: z
        .record(z.string(), textSchema)
        .optional()
        .describe(
          'More labels for every alert, with `format: alertmanager`. They may replace `severity` and `namespace`. Default: none.',
        ),
    }),
  )
  .prefault([])
  .describe(
    'The receivers that are notified when a site goes down or cannot be checked, and when it recovers. See docs/configuration.md#notify.',
  )
