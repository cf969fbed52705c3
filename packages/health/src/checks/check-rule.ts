import { TargetState } from '../target-state.ts'

/** Which checks must be up for an endpoint to be up. */
export type CheckRule = CheckLeaf | CheckGroup

/** One check in a rule, with the target that it probes. */
export interface CheckLeaf {
  readonly kind: 'check'
  /** The check's name. */
  readonly check: string
  /** Id of the probe target. */
  readonly target: string
  /** Whether the endpoint is up only if this check is up, whatever the other checks report. */
  readonly critical: boolean
  /** Whether the check is run and shown, but does not count. */
  readonly observe: boolean
}

/** Checks or groups of which some number must be up. */
export interface CheckGroup {
  readonly kind: 'group'
  /** The keyword, as written in the configuration. */
  readonly word: 'all' | 'any' | 'at_least'
  /** How many of the counted checks must be up: all for `all`, one for `any`. */
  readonly least: number
  readonly of: readonly CheckRule[]
  /** Why the group is down whatever its checks report, such as for an alias that has no address. */
  readonly failure?: string
}

/** The rule for a plain list of checks: all must be up. */
export function allChecksRule(checks: readonly { readonly check: string; readonly target: string }[]): CheckRule {
  const of = checks.map((leaf): CheckLeaf => ({ kind: 'check', ...leaf, critical: false, observe: false }))
  return { kind: 'group', word: 'all', least: of.length, of }
}

/** The rule of an endpoint that its source reports as not ready. The checks still run, so their results are there when it is. */
export function markUnready(rule: CheckRule, failure: string): CheckRule {
  return { kind: 'group', word: 'all', least: 1, of: [rule], failure }
}

/** The rule that was given to `markUnready`, or else the rule itself. */
export function unmarked(rule: CheckRule): CheckRule {
  return (rule.kind === 'group' && rule.failure !== undefined && rule.of[0]) || rule
}

/** Whether `markUnready` has made this rule. */
export function isUnready(rule: CheckRule | undefined): boolean {
  return rule !== undefined && unmarked(rule) !== rule
}

/** All checks of a rule in the order of the file, including those that do not count. */
export function leavesOf(rule: CheckRule): readonly CheckLeaf[] {
  if (rule.kind === 'check') return [rule]
  // Most rules are plain lists, and a status reads that of every endpoint.
  return rule.of.every((member) => member.kind === 'check') ? rule.of : rule.of.flatMap(leavesOf)
}

/** Returns a rule of the same shape, with each leaf mapped. */
export function mapLeaves(rule: CheckRule, map: (leaf: CheckLeaf) => CheckLeaf): CheckRule {
  return rule.kind === 'check' ? map(rule) : { ...rule, of: rule.of.map((member) => mapLeaves(member, map)) }
}

/** The state of an endpoint, from the states of its checks. Up if no check counts. */
export function evaluateRule(rule: CheckRule, stateOf: (leaf: CheckLeaf) => TargetState): TargetState {
  // Most endpoints have one check, and a step may look at ten thousand.
  const only =
    rule.kind === 'group' && rule.of.length === 1 && rule.least === 1 && rule.failure === undefined ? rule.of[0]! : rule
  if (only.kind === 'check') return only.observe ? TargetState.up : stateOf(only)
  const whole = evaluate(rule, stateOf) ?? TargetState.up
  const criticals = leavesOf(rule).filter(({ critical, observe }) => critical && !observe)
  return worst([whole, ...criticals.map(stateOf)])
}

/** The best state that the required number of checks have reached. Undefined if no check counts. */
function evaluate(rule: CheckRule, stateOf: (leaf: CheckLeaf) => TargetState): TargetState | undefined {
  if (rule.kind === 'check') return rule.observe ? undefined : stateOf(rule)
  if (rule.failure !== undefined) return TargetState.down
  const states = rule.of.flatMap((each) => evaluate(each, stateOf) ?? [])
  const least = rule.word === 'all' ? states.length : Math.min(rule.least, states.length)
  return states.sort((a, b) => RANK[b] - RANK[a])[least - 1]
}

function worst(states: readonly TargetState[]): TargetState {
  return states.reduce((a, b) => (RANK[a] <= RANK[b] ? a : b))
}

/** The order of states, from worst to best. */
const RANK: Readonly<Record<TargetState, number>> = {
  [TargetState.down]: 0,
  [TargetState.none]: 1,
  [TargetState.failing]: 2,
  [TargetState.up]: 3,
}
