import { maxOf, minOf, SILENCE_MS } from '@windrose/system'
import { formatSpan } from '@windrose/text'
import {
  doneRollouts,
  headRollout,
  LEDGER_LIMITS,
  mergeLedgers,
  openRollouts,
  type Rollout,
  type RolloutLedger,
  recentRollouts,
  runningRollout,
} from './ledger.ts'

/** The result of a server's trial of a revision. */
export type RevisionFinding = 'pending' | 'agrees' | { readonly fault: string }

/** What one server knows, besides its ledger. */
export interface RolloutView {
  readonly self: string
  /** The living servers that take part, this one too. */
  readonly members: readonly string[]
  /** About the running rollout. */
  readonly finding: RevisionFinding
  /** For how long this process has known the running rollout. Deadlines compare no clocks of different machines. */
  readonly knownMs: number
  /** Epoch milliseconds. */
  readonly timeMs: number
}

/** The time within which a rollout ends. */
export const ROLLOUT_DEADLINE_MS = 300_000
/** The time within which a team's rollout ends. It is shorter, because all other owners wait for it. */
export const TEAM_DEADLINE_MS = 60_000

/** Adds the facts that follow from a server's view. Every server does the same, so none is needed to end a rollout. */
export function stepRollouts(ledger: RolloutLedger, view: RolloutView): RolloutLedger {
  const running = runningRollout(ledger)
  const changed = openRollouts(ledger).map((rollout) => {
    if (rollout === running) return advance(rollout, view)
    // Without this fact the loser would begin when the winner is aborted, after its author has seen that it lost.
    const winner = running ?? headRollout(ledger)!
    return {
      ...rollout,
      dropped: { by: view.self, why: formatLostRollout(winner), at: view.timeMs, lostTo: winner.id },
    }
  })
  return changed.length === 0 ? ledger : mergeLedgers(ledger, changed)
}

/** Why a rollout has lost. */
export function formatLostRollout(winner: Rollout): string {
  return `rollout ${winner.id} of ${winner.author} has won`
}

/** Aborts the running rollout at a fault, finishes it when all agree, and drops it when its first server or its time is gone. */
function advance(rollout: Rollout, { self, members, finding, knownMs, timeMs }: RolloutView): Rollout {
  const ending = (why: string) => ({ by: self, why, at: timeMs })
  if (typeof finding === 'object') return { ...rollout, aborted: ending(finding.fault) }
  const agreed = finding === 'agrees' ? [...rollout.agreed, self] : rollout.agreed
  const hasPassed = agreed.includes(rollout.first)
  const awaited = hasPassed ? members.filter((server) => !agreed.includes(server)) : [rollout.first]
  if (awaited.length === 0) return { ...rollout, agreed, doneAt: timeMs }
  if (!hasPassed && !members.includes(rollout.first) && knownMs >= SILENCE_MS) {
    return { ...rollout, dropped: ending(`the first server, ${rollout.first}, is lost`) }
  }
  const deadlineMs = rollout.team === undefined ? ROLLOUT_DEADLINE_MS : TEAM_DEADLINE_MS
  if (knownMs < deadlineMs) return { ...rollout, agreed }
  const why = `no result from ${awaited.slice(0, 5).join(', ')} within ${formatSpan(deadlineMs)}`
  return { ...rollout, dropped: ending(why) }
}

/** Makes the record of a rollout that follows the head of a ledger. `at` is the present time. */
export function nextRollout(
  ledger: RolloutLedger,
  asked: Omit<Rollout, 'parent' | 'knew' | 'forgot' | 'generation' | 'agreed'>,
): Rollout {
  const head = headRollout(ledger)
  const recent = new Set(recentRollouts(ledger))
  const generations = doneRollouts(ledger)
    .filter((rollout) => recent.has(rollout))
    .map((rollout) => rollout.generation)
  const generation = maxOf([0, ...generations]) + 1
  const forgot = minOf([generation, ...generations]) - 1
  const knew = ledger
    .flatMap((rollout) =>
      rollout.doneAt !== undefined && (recent.has(rollout) || rollout.generation > forgot) ? rollout.id : [],
    )
    .slice(0, 2 * LEDGER_LIMITS.newest)
  // A server with a slow clock must not make a record that counts as the oldest, and is the first to be forgotten.
  const at = ledger.reduce(
    (max, rollout) => (rollout.generation === generation ? Math.max(max, rollout.at + 1) : max),
    asked.at,
  )
  return { ...asked, parent: head?.id ?? null, knew, forgot, generation, at, agreed: [] }
}
