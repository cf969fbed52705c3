import { DNS_CHECK_RCODES, DNS_DEFAULTS, HTTP_DEFAULTS } from '@windrose/health'
import * as z from 'zod'
import { integerBetween, switchSchema, textSchema } from './name.ts'

const statusSchema = z
  .string()
  .regex(/^[1-5]\d\d(-[1-5]\d\d)?$/, { error: 'expected a status or a range\nfor example "204" or "200-299"' })

/** The HTTP statuses that a check expects: one, or a list. */
export const statusesSchema = z
  .union([statusSchema, z.array(z.union([integerBetween(100, 599), statusSchema])).min(1)], {
    error:
      'expected a list of statuses, or one status or range in quotes\nfor example "200-299" or [200, 204, "300-399"]',
  })
  .meta({ title: 'statuses' })

/** The expected statuses, as parsed. */
export type StatusSettings = z.infer<typeof statusesSchema>

/** The name of an HTTP header. */
export const headerNameSchema = z.string().regex(/^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/, { error: 'not a header name' })

/** The key `expect` of a check. */
export const expectSchema = z
  .strictObject({
    status: statusesSchema
      .optional()
      .describe(
        `The HTTP statuses that count as a success. Default: \`${HTTP_DEFAULTS.expectStatus.map((range) => range.join('-')).join(', ')}\`.`,
      ),
    body: textSchema.optional().describe('Text that the body of the response must contain. Default: none.'),
    body_matches: textSchema
      .optional()
      .describe(
        'A regular expression that the body must match. If matching takes over 100 ms, the probe counts as neither a success nor a failure. Default: none.',
      ),
    body_limit: integerBetween(1, 1_048_576)
      .optional()
      .describe(
        `How many bytes the probe reads from the start of the body. \`body\` and \`body_matches\` search only those bytes. Default: \`${HTTP_DEFAULTS.bodyLimit}\`.`,
      ),
    headers: z
      .record(
        headerNameSchema,
        z.union(
          [
            z.string(),
            z.strictObject({
              matches: textSchema
                .optional()
                .describe(
                  'A regular expression that the header must match. Write either this key or `present`. Default: none.',
                ),
              present: switchSchema
                .optional()
                .describe(
                  'Whether the header must be present (`on`) or absent (`off`). Write either this key or `matches`. Default: none.',
                ),
            }),
          ],
          { error: 'expected the text of the header, { matches: PATTERN } or { present: on }' },
        ),
      )
      .optional()
      .describe(
        'Conditions on the headers of the response. For example, `{ X-State: ready }` requires the header `X-State` with exactly the text `ready`. In place of the text, you can write `{ matches: PATTERN }` or `{ present: on }`. Default: none.',
      ),
    rcodes: z
      .array(z.enum(DNS_CHECK_RCODES))
      .min(1)
      .optional()
      .describe(
        `The DNS response codes that count as a success. Default: \`[${DNS_DEFAULTS.expectRcodes.join(', ')}]\`.`,
      ),
    answers: z
      .array(textSchema)
      .min(1)
      .optional()
      .describe(
        'Record data that the answer must contain, written as in a zone file, such as `[192.0.2.1]`. Default: none.',
      ),
  })
  .describe('The conditions that a response must meet for the probe to succeed. Default: the defaults of its keys.')
