import {
  doneRollouts,
  headIdOf,
  headRollout,
  lostRollouts,
  type Rollout,
  type RolloutLedger,
  runningRollout,
} from './ledger.ts'

/** A team, or undefined for the platform. */
export type RolloutOwner = string | undefined

/** A ledger as one owner sees it. Without teams, that is all of it. */
export interface OwnRollouts {
  /** Its last rollout that the revision in force contains. */
  readonly head: Rollout | undefined
  readonly running: Rollout | undefined
  readonly done: readonly Rollout[]
  readonly lost: readonly Rollout[]
  readonly all: RolloutLedger
}

/** The rollouts of one owner. */
export function ownRollouts(ledger: RolloutLedger, owner: RolloutOwner): OwnRollouts {
  const isOwn = ({ team }: Rollout): boolean => team === owner
  const id = headIdOf(headRollout(ledger), owner)
  const running = runningRollout(ledger)
  return {
    head: ledger.find((rollout) => rollout.id === id),
    running: running !== undefined && isOwn(running) ? running : undefined,
    done: doneRollouts(ledger).filter(isOwn),
    lost: lostRollouts(ledger).filter(isOwn),
    all: ledger.filter(isOwn),
  }
}

/** The hash of its owner's files; null for each server's own files. */
export function ownContentOf(rollout: Rollout | undefined): string | null {
  return rollout?.ownContent ?? rollout?.content ?? null
}

/** Returns the id of the rollout that was in force for the same owner when this one began. */
export function previousOf({ previous, parent }: Rollout): string | null {
  return previous === undefined ? parent : previous
}

/** Returns the last rollout of each team that a head contains. */
export function teamHeadsOf(head: Rollout | undefined): Readonly<Record<string, string>> {
  const others = Object.entries(head?.heads ?? {}).filter(([owner]) => owner !== '')
  return Object.fromEntries(head?.team === undefined ? others : [...others, [head.team, head.id]])
}

/** What a new rollout records of all owners, if `teams` have files in its revision. Nothing in a fleet that has no teams. */
export function ownerFacts(
  ledger: RolloutLedger,
  owner: RolloutOwner,
  teams: readonly string[],
): Pick<Rollout, 'team' | 'previous' | 'heads'> {
  const head = headRollout(ledger)
  if (teams.length === 0 && Object.keys(teamHeadsOf(head)).length === 0) return {}
  const others = [undefined, ...teams].flatMap((other) => {
    const id = other === owner ? undefined : headIdOf(head, other)
    return id === undefined ? [] : [[other ?? '', id]]
  })
  return {
    ...(owner !== undefined && { team: owner }),
    previous: headIdOf(head, owner) ?? null,
    heads: Object.fromEntries(others),
  }
}
