import * as z from 'zod'
import { integerBetween, nameSchema, switchSchema } from './name.ts'

/** What checks must report for an endpoint to be up, as written in the file: the name of one, or a mapping with one way. */
export type CheckRuleSettings = string | CheckRuleOptions

/** A rule of checks in its long form, as written in the file. */
export interface CheckRuleOptions {
  readonly check?: string | undefined
  readonly critical?: boolean | undefined
  readonly observe?: boolean | undefined
  readonly all?: readonly CheckRuleSettings[] | undefined
  readonly any?: readonly CheckRuleSettings[] | undefined
  readonly at_least?: number | undefined
  readonly of?: readonly CheckRuleSettings[] | undefined
}

const ruleSchema: z.ZodType<CheckRuleSettings> = z
  .lazy(() =>
    z.union([nameSchema, optionsSchema], {
      error:
        'expected a check or a combination\nCHECK (in quotes if it looks like a number), { check: CHECK, critical: true }, { all: [...] }, { any: [...] } or { at_least: 2, of: [...] }',
    }),
  )
  .meta({ id: 'check_rule' })

const listSchema = z.array(ruleSchema).min(1)

const optionsSchema: z.ZodType<CheckRuleOptions> = z
  .strictObject({
    check: nameSchema
      .optional()
      .describe(
        'The name of one check. In each rule, set exactly one of the keys `check`, `all`, `any` and `at_least`. Default: none.',
      ),
    critical: switchSchema
      .optional()
      .describe(
        'Marks one check as essential, as in `{ check: a, critical: on }`. With `on`, the endpoint is down while this check fails, even if the other checks pass. Default: `off`.',
      ),
    observe: switchSchema
      .optional()
      .describe(
        'Runs one check only for your information, as in `{ check: a, observe: on }`. With `on`, windrose shows a failure of this check, but the failure does not take the endpoint down. Default: `off`.',
      ),
    all: listSchema.optional().describe('The endpoint must pass all checks in this list. Default: none.'),
    any: listSchema.optional().describe('The endpoint must pass at least one check in this list. Default: none.'),
    at_least: integerBetween(1, 255)
      .optional()
      .describe('How many of the checks in `of` the endpoint must pass. Default: none.'),
    of: listSchema
      .optional()
      .describe('The checks that `at_least` counts. Always write `of` and `at_least` together. Default: none.'),
  })
  .refine((rule) => WAYS.filter((key) => rule[key] !== undefined).length === 1, {
    error: 'has exactly one of "check", "all", "any" and "at_least"',
  })
  .refine((rule) => (rule.at_least === undefined) === (rule.of === undefined), {
    error: '"at_least" and "of" must be used together\nfor example { at_least: 2, of: [a, b, c] }',
  })
  .refine((rule) => rule.check !== undefined || (rule.critical === undefined && rule.observe === undefined), {
    error: '"critical" and "observe" apply to a single check\nfor example { check: NAME, critical: true }',
  })
  .refine((rule) => !(rule.critical && rule.observe), {
    error: 'a check that never counts cannot be critical\nkeep "critical" or "observe"',
  })
  .meta({ id: 'check_combination', title: 'rule' })

const WAYS = ['check', 'all', 'any', 'at_least'] as const

/** A list, all of which must be up, or one combination. */
export const checkRulesSchema: z.ZodType<readonly CheckRuleSettings[]> = z
  .union([z.array(ruleSchema), optionsSchema], {
    error: 'expected checks\na list such as [CHECK], or { all: [...] }, { any: [...] }, { at_least: 2, of: [...] }',
  })
  .transform((rule) => ('length' in rule ? rule : [rule]))

/** The names of all checks in a rule. */
export function checkNamesIn(rule: CheckRuleSettings): readonly string[] {
  if (typeof rule === 'string') return [rule]
  if (rule.check !== undefined) return [rule.check]
  return (rule.all ?? rule.any ?? rule.of ?? []).flatMap(checkNamesIn)
}
