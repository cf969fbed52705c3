import * as z from 'zod'
import { headerNameSchema } from './check-expect.ts'
import { durationBetween } from './duration.ts'
import { nameSchema, pathSchema, textSchema } from './name.ts'

/** The defaults of a receiver. They are applied when it is compiled, because they depend on its other keys. */
export const NOTIFY_DEFAULTS: { readonly format: 'json'; readonly pagerDutyUrl: string; readonly pageAfterMs: number } =
  {
    format: 'json',
    pagerDutyUrl: 'https://events.pagerduty.com/v2/enqueue',
    pageAfterMs: 15_000,
  }

const ONE_MAILBOX =
  'expected one address in ASCII, such as oncall@example.com\nfor several recipients, add a receiver for each'
/** RFC 5321 4.5.3.1.3 has the limit. */
const mailboxSchema = z
  .string({ error: ONE_MAILBOX })
  .max(254, { error: 'an address has at most 254 characters', abort: true })
  .regex(z.regexes.html5Email, { error: ONE_MAILBOX })

/** The section `notify`. */
export const notifySchema = z
  .array(
    z.strictObject({
      url: textSchema
        .optional()
        .describe(
          `The URL that notifications are posted to. With \`format: email\`, it is the mail server: \`smtp://HOST\` for STARTTLS on port 587, or \`smtps://HOST\` for TLS on port 465. In each receiver, set one of the keys \`url\`, \`url_file\` and \`command\`. Default: \`${NOTIFY_DEFAULTS.pagerDutyUrl}\` with \`format: pagerduty\`; otherwise none.`,
        ),
      url_file: pathSchema
        .optional()
        .describe(
          'A file that holds the URL. Use this key in place of `url` if the URL is a secret. The server reads the file again for each notification. Default: none.',
        ),
      command: textSchema
        .optional()
        .describe(
          'A program that the server runs for each notification, without arguments. The program gets the notification as JSON on standard input. Default: none.',
        ),
      format: z
        .enum(['json', 'slack', 'alertmanager', 'pagerduty', 'teams', 'email', 'heartbeat'])
        .optional()
        .describe(
          `The format of the notifications that are posted to the URL. \`slack\` also suits Mattermost, and \`teams\` is Microsoft Teams. \`email\` needs \`from\` and \`to\`. \`heartbeat\` is for a dead man's switch: its URL gets no notifications, but a GET request every minute while the server works. Default: \`${NOTIFY_DEFAULTS.format}\`.`,
        ),
      from: mailboxSchema
        .optional()
        .describe('The sender of the emails. `format: email` needs this key. Default: none.'),
      to: mailboxSchema
        .optional()
        .describe(
          'The recipient of the emails. `format: email` needs this key. Add a receiver for each recipient. Default: none.',
        ),
      routing_key_file: pathSchema
        .optional()
        .describe(
          'A file with your PagerDuty integration key. `format: pagerduty` needs this file. The server reads the file again for each notification. Default: none.',
        ),
      ca_file: pathSchema
        .optional()
        .describe(
          "A PEM file with CA certificates. For this receiver, the server trusts only these certificate authorities. Default: the authorities that Node.js trusts, plus those in the machine's CA bundle. As in OpenSSL, the variables `SSL_CERT_FILE` and `SSL_CERT_DIR` can name another bundle and another folder. After a change of the bundle, restart the server.",
        ),
      auth: z
        .strictObject({
          user: textSchema
            .regex(/^[^:\p{Cc}]{1,255}$/u, { error: 'expected up to 255 characters on one line, without ":"' })
            .optional()
            .describe(
              'The user for basic authentication, or for the login to a mail server. You must also set `password_file`. Default: none.',
            ),
          password_file: pathSchema.optional().describe('The file that holds the password of `user`. Default: none.'),
          token_file: pathSchema.optional().describe('The file that holds a bearer token. Default: none.'),
        })
        .optional()
        .describe(
          'The credentials of each request: either `user` and `password_file`, or `token_file`. They replace a login in the URL. Default: none.',
        ),
      headers: z
        .record(
          headerNameSchema.max(128, { error: 'a header name has at most 128 characters' }),
          z.union(
            [z.string(), z.strictObject({ file: pathSchema.describe('The file that holds the value of the header.') })],
            { error: 'expected the text of the header in quotes, or { file: PATH }' },
          ),
        )
        .optional()
        .describe(
          'Extra headers of each request, such as `{ X-Scope-OrgID: dns }`. For a secret, write `{ file: PATH }` in place of the text. Default: none.',
        ),
      services: z
        .array(textSchema.max(255, { error: 'a pattern has at most 255 characters' }))
        .min(1, { error: 'expected at least one service\nleave "services" out to get all notifications' })
        .max(100, { error: 'expected at most 100 services\nuse patterns such as "shop-*"' })
        .optional()
        .describe(
          'Limits the receiver to some services, such as `[web, "shop-*"]`. The receiver gets notifications of outages only for these services. `*` matches any characters. Default: all services.',
        ),
      team: nameSchema
        .optional()
        .describe(
          "Limits the receiver to one team. The receiver gets notifications of outages only for the team's services, including the services that are made from the team's templates. If you also set `services`, the receiver is notified only of services that match both keys. Default: all services.",
        ),
      problems: z
        .enum(['off', 'ticket'])
        .optional()
        .describe(
          'With `ticket`, the receiver also gets each problem of `windrose status` that is not paged, such as a lost store, once it has lasted for a minute. Default: `ticket`; for PagerDuty and commands, `off` if another receiver gets their tickets.',
        ),
      failovers: z
        .enum(['page', 'ticket'])
        .optional()
        .describe(
          'The severity of a `site_down` notification if the clients still have a healthy address. A client without one is always a page. Default: `page`.',
        ),
      page_after: durationBetween(0, 300_000)
        .optional()
        .describe(
          `The time for which a failure must have lasted before the receiver is paged for \`site_down\` or \`pool_unreliable\`. Clients still move at once. Failures that begin within this time share a page, and the failure of a pool without clients is a ticket. With \`0s\`, each site gets a page of its own, at once. Default: \`${NOTIFY_DEFAULTS.pageAfterMs / 1000}s\` for email, Slack, Teams and PagerDuty; \`0s\` for commands, JSON and Alertmanager.`,
        ),
      labels: z
        .record(z.string(), textSchema)
        .optional()
        .describe(
          'Extra labels that the server adds to every alert for Alertmanager. You can also use this key to replace the values of the labels `severity` and `namespace`. Default: none.',
        ),
    }),
  )
  .prefault([])
  .describe(
    'The receivers of notifications. The servers notify them when a site goes down, cannot be checked, or recovers. See docs/how-to/get-notified.md.',
  )
