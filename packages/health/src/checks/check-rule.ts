import { Word } from '../target-state.ts'

/** Which checks must be up for an endpoint to be up. */
export type CheckRule = CheckLeaf | CheckGroup

export interface CheckLeaf {
  readonly kind: 'check'
  /** The check's name. */
  readonly check: string
  /** Id of the probe target. */
  readonly target: string
  /** The endpoint is up only if this check is up, whatever the other checks say. */
  readonly critical: boolean
  /** The check is run and shown, but does not count. */
  readonly observe: boolean
}

export interface CheckGroup {
  readonly kind: 'group'
  /** As written in the configuration. */
  readonly word: 'all' | 'any' | 'at_least'
  /** How many of the counted checks must be up: all for `all`, one for `any`. */
  readonly least: number
  readonly of: readonly CheckRule[]
  /** Why the group is down without any check, such as for an alias that has no address. */
  readonly failure?: string
}

/** The rule for a plain list of checks: all must be up. */
export function allOf(checks: readonly { readonly check: string; readonly target: string }[]): CheckRule {
  const of = checks.map((leaf): CheckLeaf => ({ kind: 'check', ...leaf, critical: false, observe: false }))
  return { kind: 'group', word: 'all', least: of.length, of }
}

/** All checks of a rule in the order of the file, including those that do not count. */
export function leavesOf(rule: CheckRule): readonly CheckLeaf[] {
  return rule.kind === 'check' ? [rule] : rule.of.flatMap(leavesOf)
}

/** The state of an endpoint, from the states of its checks. Up if no check counts. */
export function judgeRule(rule: CheckRule, wordOf: (leaf: CheckLeaf) => Word): Word {
  const whole = judge(rule, wordOf) ?? Word.up
  const criticals = leavesOf(rule).filter(({ critical, observe }) => critical && !observe)
  return worst([whole, ...criticals.map(wordOf)])
}

/** The best state that the required number of checks have reached. Undefined if no check counts. */
function judge(rule: CheckRule, wordOf: (leaf: CheckLeaf) => Word): Word | undefined {
  if (rule.kind === 'check') return rule.observe ? undefined : wordOf(rule)
  if (rule.failure !== undefined) return Word.down
  const words = rule.of.flatMap((each) => judge(each, wordOf) ?? [])
  const least = rule.word === 'all' ? words.length : Math.min(rule.least, words.length)
  return words.sort((a, b) => RANK[b] - RANK[a])[least - 1]
}

function worst(words: readonly Word[]): Word {
  return words.reduce((a, b) => (RANK[a] <= RANK[b] ? a : b))
}

/** From worst to best. */
const RANK: Readonly<Record<Word, number>> = { [Word.down]: 0, [Word.none]: 1, [Word.failing]: 2, [Word.up]: 3 }
