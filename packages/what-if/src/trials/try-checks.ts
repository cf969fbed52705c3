import type { PlannedCheckBody } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import {
  evaluateRule,
  findFront,
  findPredecessors,
  isUpState,
  leavesOf,
  mayVote,
  type ProbeResult,
  type ProbeTarget,
  TargetState,
} from '@windrose/health'
import { healthOf, isUnreachedEndpoint, Verdict } from '@windrose/steering'
import { printableText } from '@windrose/text'
import type { Clock } from '../clock.ts'
import { type CheckedEndpoints, withVerdicts } from '../verdict-tables.ts'

/** What a plan knows about checks, and whether it may run them. */
export interface CheckTrial {
  /** The states of the present targets, by id. Absent without a running server. */
  readonly states?: ReadonlyMap<string, number>
  /** The vantage of the server that probes. Absent without a running server. */
  readonly vantage?: string
  /** Why no check is run and no source is read; absent: they are. */
  readonly whyNotRun?: string
  /** The ids of the targets to try; absent: all that are new. */
  readonly only?: ReadonlySet<string>
}

/** Probes each target once. Targets without a result ran out of time. */
export type ProbeTargets = (targets: readonly ProbeTarget[]) => Promise<ReadonlyMap<string, ProbeResult>>

/** The most targets that one plan probes, and the time for all of them. It reads as many sources, in as much time. */
export const TRIAL_LIMITS = { targets: 200, ofFront: 4, seconds: 15 } as const

/** The results of the new targets, and the verdicts that follow from them. */
export interface TriedChecks {
  readonly checks: readonly PlannedCheckBody[]
  readonly checked: CheckedEndpoints
}

/**
 * Probes the targets that only the candidate has, and gives each endpoint whose checks change the verdict that it would get.
 * `carried` has the present verdicts, which stay where the results do not decide.
 */
export async function tryChecks(
  before: Configuration,
  after: Configuration,
  carried: CheckedEndpoints,
  { states, vantage, whyNotRun, only }: CheckTrial,
  probeTargets: ProbeTargets,
): Promise<TriedChecks> {
  // A running server keeps the results of a check that only becomes more patient, so one more probe would predict nothing.
  const earlier = findPredecessors(states === undefined ? [] : targetsOf(before), targetsOf(after))
  const groups = newTargets(before, after)
    .map((targets) => targets.filter(({ id }) => !earlier.has(id) && only?.has(id) !== false))
    .filter(({ length }) => length > 0)
  const countsHere = ({ check }: ProbeTarget): boolean => vantage === undefined || mayVote(vantage, check)
  const chosen =
    whyNotRun === undefined ? takeInTurns(groups.filter(([first]) => countsHere(first!))) : new Set<ProbeTarget>()
  const results = chosen.size === 0 ? new Map<string, ProbeResult>() : await probeTargets([...chosen])
  const aliveStateOf = ({ target }: { readonly target: string }): TargetState =>
    STATES[results.get(target)?.outcome ?? 'inconclusive'] ??
    ((states?.get(earlier.get(target) ?? target) ?? TargetState.none) as TargetState)
  const stateOf = (leaf: { readonly target: string }): TargetState =>
    results.get(leaf.target)?.isPassive ? TargetState.down : aliveStateOf(leaf)

  const passive = new Set<string>()
  const rules = new Map(before.endpoints.map(({ endpoint, rule }) => [endpoint.id, rule]))
  const verdicts = new Map<string, Verdict>()
  const users = new Map<string, { readonly endpoint: string; readonly isDownNow: boolean }>()
  for (const { endpoint, rule, targets } of states === undefined && chosen.size === 0 ? [] : after.endpoints) {
    const isTried = targets.some((id) => results.has(id))
    if (!isTried && JSON.stringify(rules.get(endpoint.id)) === JSON.stringify(rule)) continue
    const state = evaluateRule(rule, stateOf)
    if (state !== TargetState.none) verdicts.set(endpoint.id, state === TargetState.down ? Verdict.down : Verdict.up)
    const cell = healthOf(carried.health, endpoint.index)
    // The present states have a passive target as down, so only a new failure shows that a passive endpoint is dead.
    const staysPassive = cell.state === 'passive' && !targets.some((id) => results.get(id)?.outcome === 'failure')
    if (state === TargetState.down && (staysPassive || isUpState(evaluateRule(rule, aliveStateOf))))
      passive.add(endpoint.id)
    const isDownNow = cell.state === 'down'
    for (const id of targets)
      if (users.get(id)?.isDownNow !== false) users.set(id, { endpoint: endpoint.id, isDownNow })
  }

  // A probe from here cannot show that the other vantages reach an address, so only `vantages: reached` gives it its rank back.
  const lenient = new Set(after.checks.flatMap(({ name, isAnyVantageEnough }) => (isAnyVantageEnough ? name : [])))
  for (const { endpoint, rule } of after.endpoints) {
    if (!isUnreachedEndpoint(healthOf(carried.health, endpoint.index)) || verdicts.get(endpoint.id) === Verdict.down)
      continue
    if (leavesOf(rule).every(({ check }) => lenient.has(check))) verdicts.set(endpoint.id, Verdict.up)
    else verdicts.delete(endpoint.id)
  }

  const whyNot = (target: ProbeTarget): string => {
    if (target.check.type === 'push') return 'a push check is not probed'
    if (!countsHere(target)) return `${vantage} is not among the vantages of the check`
    if (!chosen.has(target))
      return (
        whyNotRun ??
        `a plan probes at most ${TRIAL_LIMITS.targets} targets${findFront(target) ? `, and ${TRIAL_LIMITS.ofFront} services at one address` : ''}`
      )
    return formatReason(results.get(target.id)?.reason ?? `a plan probes for at most ${TRIAL_LIMITS.seconds} s`)
  }
  const checks = groups.map((targets): PlannedCheckBody => {
    const having = (outcome: ProbeResult['outcome']): ProbeTarget[] =>
      targets.filter(({ id }) => (results.get(id)?.outcome ?? 'inconclusive') === outcome)
    const failures = having('failure').map(({ id, address }) => ({
      ...(users.get(id) ?? { endpoint: address, isDownNow: false }),
      reason: formatReason(results.get(id)!.reason),
    }))
    const notRun = having('inconclusive')
    return {
      check: targets[0]!.check.name,
      passed: having('success').length,
      failed: failures.length,
      notRun: notRun.length,
      whyNotRun: [...new Set(notRun.map(whyNot))],
      failures: failures.sort((a, b) => Number(a.isDownNow) - Number(b.isDownNow)),
    }
  })
  return { checks: checks.sort((a, b) => b.failed - a.failed), checked: withVerdicts(carried, verdicts, passive) }
}

const STATES = { success: TargetState.up, failure: TargetState.down, inconclusive: undefined } as const

function formatReason(reason: string): string {
  return printableText(reason, 400)
}

/**
 * The targets that only `after` has, in one list for each check. A changed check has new targets: their ids cover its settings. They do
 * not cover the names that it asks for, so a target that loses one of these counts as new too.
 */
export function newTargets(before: Configuration, after: Configuration): readonly (readonly ProbeTarget[])[] {
  const known = new Map(targetsOf(before).map((target) => [target.id, target]))
  const groups = new Map<string, ProbeTarget[]>()
  for (const target of targetsOf(after)) {
    const earlier = known.get(target.id)
    if (earlier !== undefined && !losesName(earlier, target)) continue
    known.set(target.id, target)
    const group = groups.getOrInsert(target.check.name, [])
    group.push(target)
  }
  return [...groups.values()]
}

/** Whether a check no longer asks for one of its names. A target without any name left does not count: no client is steered to it. */
function losesName({ check: before }: ProbeTarget, { check: after }: ProbeTarget): boolean {
  if (!('impliedHosts' in before && 'impliedHosts' in after)) return false
  return before.impliedHosts?.some((host) => !after.impliedHosts?.includes(host)) === true
}

function targetsOf({ probeTargets, endpoints }: Configuration): readonly ProbeTarget[] {
  return [...probeTargets, ...endpoints.flatMap(({ probes = [] }) => probes)]
}

/** Takes from each check in turn, so that one with thousands of targets does not hide a typo in another. */
function takeInTurns(groups: readonly (readonly ProbeTarget[])[]): ReadonlySet<ProbeTarget> {
  const { targets: max } = TRIAL_LIMITS
  const ranked = groups
    .filter(([first]) => first!.check.type !== 'push')
    .flatMap((targets) =>
      spareFronts(targets)
        .slice(0, max)
        .map((target, rank) => ({ target, rank })),
    )
    .sort((a, b) => a.rank - b.rank)
  return new Set(ranked.slice(0, max).map(({ target }) => target))
}

/** Leaves out all but a few applications of each proxy. All at once would trip its rate limit. */
function spareFronts(targets: readonly ProbeTarget[]): readonly ProbeTarget[] {
  const fronts = Map.groupBy(targets, (target) => (findFront(target) ?? target).id)
  return [...fronts.values()].flatMap((applications) => applications.slice(0, TRIAL_LIMITS.ofFront))
}

/**
 * Makes the real probes of a trial. The folder of secrets and the resolvers are those of the running server, whatever the candidate
 * says.
 */
export function proberOf({ health: { localDir }, server: { resolvers } }: Configuration, { now }: Clock): ProbeTargets {
  return async (targets) => {
    const { probeOnce } = await import('@windrose/agent')
    return probeOnce(targets, { localDir, resolvers, now }, AbortSignal.timeout(TRIAL_LIMITS.seconds * 1000))
  }
}
