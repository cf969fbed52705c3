import { FEW } from '../decision.ts'
import { type SampledSet, sampleSets } from './sample-sets.ts'

/**
 * Sets of `size` positions with the share of each, turned so that a position is first with probability weight / sum. The other
 * members follow in circular order.
 *
 * If that makes only a few answers, every set is listed in every turn. Otherwise the members take turns: see `takeTurns`.
 */
export function turnSets(weights: readonly number[], size: number): readonly SampledSet[] {
  const { sets, inclusion } = sampleSets(weights, size)
  const sum = weights.reduce((total, weight) => total + weight, 0)
  // How probable it is that a member of the set drawn is its first. Over the members of any set these sum to 1: a set holds all
  // certain positions, and as many of the others as fit, which all have the same quotient.
  const chances = weights.map((weight, position) => weight / sum / inclusion[position]!)
  if (sets.length * size > FEW && sets.length > 1 && size > 1) return takeTurns(sets, chances)
  return sets.flatMap(({ members, share }) =>
    members.map((member, first) => turn(members, first, share * chances[member]!)),
  )
}

/** A position's stay under one tooth of the comb, over neighbouring sets. */
interface Stay {
  /** The last of these sets. */
  readonly last: number
  /** The share of all answers in which it still has to be first. */
  due: number
}

/**
 * Gives the first place to the member that leaves the set soonest, until it has had its share. This is scheduling by earliest
 * deadline, which meets all deadlines if any schedule does (Dertouzos 1974), and listing every turn is such a schedule. Each
 * answer ends a set or a stay, so there are at most three for each position, however large the sets are.
 */
function takeTurns(sets: readonly SampledSet[], chances: readonly number[]): readonly SampledSet[] {
  const stays: Stay[][] = sets.map(() => [])
  for (let at = sets.length - 1; at >= 0; at--) {
    const { members, share } = sets[at]!
    for (const [tooth, member] of members.entries()) {
      const stay = sets[at + 1]?.members[tooth] === member ? stays[at + 1]![tooth]! : { last: at, due: 0 }
      stay.due += share * chances[member]!
      stays[at]!.push(stay)
    }
  }
  const turned: SampledSet[] = []
  for (const [at, { members, share }] of sets.entries()) {
    const here = stays[at]!
    let left = share
    for (let first = mostUrgent(here); first >= 0 && left > ROUNDING; first = mostUrgent(here)) {
      const taken = Math.min(left, here[first]!.due)
      here[first]!.due -= taken
      left -= taken
      turned.push(turn(members, first, taken))
    }
  }
  return turned
}

/** The stay with the earliest deadline; -1 if no stay has anything due. */
function mostUrgent(stays: readonly Stay[]): number {
  let found = -1
  for (let tooth = 0; tooth < stays.length; tooth++) {
    const { last, due } = stays[tooth]!
    if (due > ROUNDING && (found < 0 || last < stays[found]!.last)) found = tooth
  }
  return found
}

function turn(members: readonly number[], first: number, share: number): SampledSet {
  return { members: members.slice(first).concat(members.slice(0, first)), share }
}

/** What rounding leaves of a share. The lightest of 20,000 endpoints has 100,000 times as much. */
const ROUNDING = 1e-14
