import type { Guarantee } from '@windrose/config'
import { type Coordinates, greatCircleKm } from '@windrose/geo'
import type { GroupMember, GuaranteeGroup } from './clients.ts'
import { type Breach, type Evaluate, searchLosses, shrinkBreach } from './search.ts'
import { type Fullness, type ServiceTrial, TooLarge, type TrialAnswer } from './trial.ts'

type Claim = Exclude<Guarantee['claim'], { kind: 'survives' }>

/**
 * Proves `served_by` or `within` for one service. `always` means that it holds whatever fails, even if less was asked.
 *
 * Whether a client can ever get a pool depends on fences alone: health, load and round trips only choose among the pools that the
 * policy leaves. And an address that is up beats all that are down, in nested services and before `on_all_down` too. So if any
 * state sends a client to a forbidden site, the state in which all allowed sites are down does.
 */
export function proveSites(
  trial: ServiceTrial,
  groups: readonly GuaranteeGroup[],
  claim: Claim,
  lost: number | undefined,
): Breach | 'always' | 'holds' {
  const forbidden = new Map(groups.map((group) => [group, forbiddenFor(trial, group, claim)]))
  const breachIn = (group: GuaranteeGroup, answers: readonly TrialAnswer[], state: Pick<Breach, 'down' | 'full'>) => {
    for (const { family, sites } of answers) {
      const site = sites.find((candidate) => forbidden.get(group)!.has(candidate))
      if (site !== undefined) return { ...state, family, site, member: forbidden.get(group)!.get(site)! }
    }
    return undefined
  }
  const breachAt = (group: GuaranteeGroup, down: readonly number[], full?: Fullness): Breach | undefined =>
    breachIn(group, trial.ask(group.client, down, full), { down, full: full?.sites ?? [] })
  const allowed = (group: GuaranteeGroup, sites: readonly number[]) =>
    sites.filter((site) => !forbidden.get(group)!.has(site))
  const worst = (group: GuaranteeGroup): Breach | undefined => breachAt(group, allowed(group, trial.sites))
  const exposed = groups.filter((group) => forbidden.get(group)!.size > 0 && worst(group) !== undefined)
  const [first] = exposed
  if (first === undefined) return 'always'

  const evaluate: Evaluate = (group, down) => {
    const calm = trial.ask(group.client, down)
    const breach = breachIn(group, calm, { down, full: [] })
    if (breach !== undefined) return breach
    const consulted = calm.flatMap((answer) => answer.consulted)
    const sites = allowed(group, trial.limited)
    // Sites that keep nothing send clients farthest. Sites that keep half give the most kinds of answers for `min_answers` to fill.
    for (const part of sites.length === 0 ? [] : [0, 0.5]) {
      const answers = trial.ask(group.client, down, { sites, part })
      const spilt = breachIn(group, answers, { down, full: sites })
      if (spilt !== undefined)
        return shrinkBreach(spilt, 'full', (fewer) => breachAt(group, down, { sites: fewer, part }))
      consulted.push(...answers.flatMap((answer) => answer.consulted))
    }
    return { consulted }
  }
  if (lost !== undefined) return searchLosses<GuaranteeGroup, Breach>(exposed, lost, evaluate) ?? 'holds'

  // It is broken. What remains is to find a small counterexample, which is not worth many steps.
  const known = shrinkBreach(worst(first)!, 'down', (down) => breachAt(first, down))
  let tries = exposed.length * TRIES_PER_GROUP + TRIES_MIN
  try {
    const bounded: Evaluate = (group, down) => {
      if (tries-- === 0) throw new TooLarge()
      return evaluate(group, down)
    }
    return searchLosses<GuaranteeGroup, Breach>(exposed, known.down.length - 1, bounded) ?? known
  } catch (error) {
    if (error instanceof TooLarge) return known
    throw error
  }
}

const TRIES_PER_GROUP = 8
const TRIES_MIN = 5000

/** The sites that some members of a group must not get, each with the largest such member. */
function forbiddenFor(
  trial: ServiceTrial,
  { members }: GuaranteeGroup,
  claim: Claim,
): ReadonlyMap<number, GroupMember> {
  const found = new Map<number, GroupMember>()
  for (const site of trial.sites) {
    const isBarred = ({ at }: GroupMember): boolean =>
      claim.kind === 'served_by'
        ? !claim.sites.includes(site)
        : at !== undefined && greatCircleKm(at, trial.ground.sites[site] as Coordinates) > claim.km
    const member = members.find(isBarred)
    if (member !== undefined) found.set(site, member)
  }
  return found
}
