import { guardOf, TIME } from '@windrose/fleet'
import * as z from 'zod'

/** One attempt to give a revision to all servers. Only the fields of `RolloutFacts` ever change. */
export interface Rollout extends RolloutFacts {
  readonly id: string
  /** The rollout that was in force when this one began. */
  readonly parent: string | null
  /** The rollouts that had been done when it began, on any branch. A stored rollout may have no record of them. */
  readonly knew?: readonly string[] | undefined
  /** Up to this generation the ledger had dropped its rollouts, so `knew` cannot name them. */
  readonly forgot?: number | undefined
  /** One more than that of any rollout that it knew. */
  readonly generation: number
  readonly kind: 'apply' | 'rollback'
  /** The hash of the revision; null for each server's own files. */
  readonly content: string | null
  /** The team whose files it changes; left out for the platform's. */
  readonly team?: string | undefined
  /** The hash of its owner's files alone, in a fleet with teams. */
  readonly ownContent?: string | undefined
  /** Only with teams: its owner's rollout that was in force when it began. */
  readonly previous?: string | null | undefined
  /** Only with teams: the last rollout of each other owner that its revision contains. The platform's key is empty. */
  readonly heads?: Readonly<Record<string, string>> | undefined
  /** Without a content: servers read their own files again, instead of serving them as they last did. */
  readonly rereads?: boolean | undefined
  /** Whether its author accepts that clients lose their last healthy address. */
  readonly allowUnserved?: boolean | undefined
  readonly author: string
  readonly reason: string
  readonly plan: string
  /** The file that was applied, as `HOST:PATH`. */
  readonly origin?: string | undefined
  /** The server that took the request, as `vantage/name`. */
  readonly first: string
  /** Epoch milliseconds. */
  readonly at: number
}

/** What has happened to a rollout. Facts are added and never taken back, so servers can merge them in any order. */
interface RolloutFacts {
  /** The servers that serve it, and whose trial has found no fault. When the first server is among them, the rest follow. */
  readonly agreed: readonly string[]
  /** When a server saw that all living servers agree. */
  readonly doneAt?: number | undefined
  /** A server has found a fault in the revision, or somebody has rolled it back (`isAsked`). This beats `doneAt`. */
  readonly aborted?: (RolloutEnding & { readonly isAsked?: boolean | undefined }) | undefined
  /** Who has accepted that it is not in force. */
  readonly dismissedBy?: string | undefined
  /** A server has stopped waiting. `doneAt` beats this: a server that is cut off must not undo what the others have finished. */
  readonly dropped?: (RolloutEnding & { readonly lostTo?: string | undefined }) | undefined
}

interface RolloutEnding {
  readonly by: string
  readonly why: string
  /** Epoch milliseconds. */
  readonly at: number
}

/** The rollouts that a server knows, newest first. */
export type RolloutLedger = readonly Rollout[]

/** Where a rollout stands: at the `first` server, at the `rest`, or at one of three ends. */
export type RolloutPhase = 'first' | 'rest' | 'done' | 'aborted' | 'lost'

/** How many rollouts a ledger keeps: the newest of any phase, and the newest that are done. With teams it also has `keptForOwners`. */
export const LEDGER_LIMITS = { newest: 40, done: 10, all: 400 } as const

/** Merges two ledgers; their order does not matter. Returns `own` itself if `other` adds nothing. */
export function mergeLedgers(own: RolloutLedger, other: RolloutLedger): RolloutLedger {
  const byId = new Map(own.map((rollout) => [rollout.id, rollout]))
  for (const rollout of other) byId.set(rollout.id, mergeFacts(byId.get(rollout.id) ?? rollout, rollout))
  const all = [...byId.values()].sort((a, b) => b.generation - a.generation || b.at - a.at || compare(b.id, a.id))
  const heads = new Set(Object.values(headRollout(all)?.heads ?? {}))
  const kept = new Set([...recentRollouts(all), ...keptForOwners(all)])
  const merged = all.filter((rollout) => kept.has(rollout) || heads.has(rollout.id))
  return JSON.stringify(merged) === JSON.stringify(own) ? own : merged
}

/** The part of a ledger that has no gaps. */
export function recentRollouts(ledger: RolloutLedger): readonly Rollout[] {
  const done = new Set(doneRollouts(ledger).slice(0, LEDGER_LIMITS.done))
  return ledger.filter((rollout, i) => i < LEDGER_LIMITS.newest || done.has(rollout))
}

/** The rollouts whose revisions must outlast those of teams: the platform's ways back, and what a split has lost. */
export function keptForOwners(ledger: RolloutLedger): readonly Rollout[] {
  if (ledger.every(({ heads }) => heads === undefined)) return []
  const ofPlatform = doneRollouts(ledger).filter(({ team }) => team === undefined)
  return [...ofPlatform.slice(0, LEDGER_LIMITS.done), ...lostRollouts(ledger).slice(0, LEDGER_LIMITS.newest)]
}

/** The id of an owner's last rollout that this one contains. `team` is undefined for the platform. */
export function headIdOf(rollout: Rollout | undefined, team: string | undefined): string | undefined {
  if (rollout === undefined || rollout.team === team) return rollout?.id
  const { heads = {} } = rollout
  return Object.hasOwn(heads, team ?? '') ? heads[team ?? ''] : undefined
}

function mergeFacts(a: Rollout, b: Rollout): Rollout {
  const earlier = <T extends RolloutEnding>(x: T | undefined, y: T | undefined): T | undefined =>
    x && y && (x.at - y.at || compare(x.by, y.by) || compare(x.why, y.why)) > 0 ? y : (x ?? y)
  return {
    ...a,
    agreed: [...new Set([...a.agreed, ...b.agreed])].sort(),
    doneAt: a.doneAt === undefined ? b.doneAt : Math.min(a.doneAt, b.doneAt ?? a.doneAt),
    aborted: earlier(a.aborted, b.aborted),
    dropped: earlier(a.dropped, b.dropped),
    dismissedBy: [a.dismissedBy, b.dismissedBy].sort()[0],
  }
}

/** Sorts by the highest generation, and within it by the earliest start. */
function byRank(a: Rollout, b: Rollout): number {
  return b.generation - a.generation || a.at - b.at || compare(a.id, b.id)
}

function compare(a: string, b: string): number {
  return a < b ? -1 : Number(a > b)
}

/** Sorts branches by the number of servers that have agreed, then the later one first. */
function bySupport(a: Rollout, b: Rollout): number {
  return b.agreed.length - a.agreed.length || b.at - a.at || compare(a.id, b.id)
}

/** Whether the author of one rollout could see the other. Without `knew`, only the generations can tell. */
function supersedes(later: Rollout, { id, generation, aborted }: Rollout): boolean {
  if (later.knew === undefined) return later.generation + Number(aborted !== undefined) > generation
  return later.knew.includes(id) || generation <= (later.forgot ?? 0)
}

interface Branches {
  /** The one in force first. */
  readonly done: readonly Rollout[]
  readonly lost: readonly Rollout[]
}

const BRANCHES = new WeakMap<RolloutLedger, Branches>()

function branchesOf(ledger: RolloutLedger): Branches {
  const known = BRANCHES.get(ledger)
  if (known !== undefined) return known
  const finished = ledger.filter(({ doneAt }) => doneAt !== undefined).sort(byRank)
  const done = finished.filter(({ aborted }) => aborted === undefined)
  const last = finished.filter(
    (candidate) => !candidate.aborted?.isAsked && !done.some((other) => supersedes(other, candidate)),
  )
  const tips = last.filter(({ aborted }) => aborted === undefined)
  // Branches without `knew` were decided by rank, and the one that has won stays in force.
  const head = (tips.every(({ knew }) => knew !== undefined) ? tips.sort(bySupport) : tips)[0] ?? done[0]
  const isInForce = ({ id, team, ownContent }: Rollout): boolean => {
    const own = headIdOf(head, team)
    return (
      id === own ||
      (ownContent !== undefined && ownContent === ledger.find((candidate) => candidate.id === own)?.ownContent)
    )
  }
  const branches = {
    done: head === undefined ? [] : [head, ...done.filter((candidate) => candidate !== head)],
    lost: finished.filter(
      (candidate) =>
        !candidate.aborted?.isAsked &&
        candidate.dismissedBy === undefined &&
        !isInForce(candidate) &&
        !done.some((other) => other.team === candidate.team && supersedes(other, candidate)),
    ),
  }
  BRANCHES.set(ledger, branches)
  return branches
}

/** The rollouts that are done and not aborted, the one in force first. */
export function doneRollouts(ledger: RolloutLedger): readonly Rollout[] {
  return branchesOf(ledger).done
}

/** The rollouts that were done, whose files are not in force, and that their owner has not seen before an apply or a rollback: what a split has cost. */
export function lostRollouts(ledger: RolloutLedger): readonly Rollout[] {
  return branchesOf(ledger).lost
}

/** Whether the head builds on a rollout that is done. Before the oldest parent that the ledger has, all count. */
function leadsToHead(ledger: RolloutLedger, rollout: Rollout): boolean {
  let step = headRollout(ledger)!
  while (step.generation > rollout.generation && step.parent !== null) {
    const { parent: id, generation } = step
    const parent = ledger.find((candidate) => candidate.id === id && candidate.generation < generation)
    if (parent === undefined) return true
    step = parent
  }
  return step === rollout
}

/** The rollout that is in force: the last good one. */
export function headRollout(ledger: RolloutLedger): Rollout | undefined {
  return doneRollouts(ledger)[0]
}

/** The rollouts that nobody has ended, the winner first. */
export function openRollouts(ledger: RolloutLedger): readonly Rollout[] {
  return ledger.filter(({ doneAt, aborted, dropped }) => (doneAt ?? aborted ?? dropped) === undefined).sort(byRank)
}

/** The rollout that is on its way, if there is one. */
export function runningRollout(ledger: RolloutLedger): Rollout | undefined {
  const head = headRollout(ledger)
  return openRollouts(ledger).find((rollout) => head === undefined || supersedes(rollout, head))
}

/** The rollout whose revision a server should serve; undefined for its own files. */
export function wantedBy(ledger: RolloutLedger, server: string): Rollout | undefined {
  const running = runningRollout(ledger)
  const isDue = running !== undefined && (running.first === server || running.agreed.includes(running.first))
  return isDue ? running : headRollout(ledger)
}

/** Where a rollout of this ledger stands. */
export function rolloutPhase(ledger: RolloutLedger, rollout: Rollout): RolloutPhase {
  const { aborted, doneAt, dropped, agreed, first } = rollout
  if (aborted !== undefined) return 'aborted'
  if (doneAt !== undefined)
    return leadsToHead(ledger, rollout) && !lostRollouts(ledger).includes(rollout) ? 'done' : 'lost'
  if (dropped !== undefined) return dropped.lostTo === undefined ? 'aborted' : 'lost'
  if (rollout !== runningRollout(ledger)) return 'lost'
  return agreed.includes(first) ? 'rest' : 'first'
}

const NAME = z.string().max(512)
const TEXT = z.string().max(4000)
const ENDING = z.object({ by: NAME, why: TEXT, at: TIME, lostTo: NAME.optional(), isAsked: z.boolean().optional() })

const isRollout = guardOf<Rollout>(
  z.object({
    id: z.string().regex(/^[\w-]{1,64}$/),
    parent: NAME.nullable(),
    knew: z
      .array(NAME)
      .max(2 * LEDGER_LIMITS.newest)
      .optional(),
    forgot: z.int().min(0).optional(),
    team: NAME.optional(),
    ownContent: NAME.optional(),
    previous: NAME.nullable().optional(),
    heads: z.record(NAME, NAME).optional(),
    dismissedBy: TEXT.optional(),
    rereads: z.boolean().optional(),
    allowUnserved: z.boolean().optional(),
    generation: z.int().min(1),
    kind: z.enum(['apply', 'rollback']),
    // It becomes the name of a file.
    content: z
      .string()
      .regex(/^[0-9a-f]{64}$/)
      .nullable(),
    author: TEXT,
    reason: TEXT,
    plan: TEXT,
    origin: TEXT.optional(),
    first: NAME,
    at: TIME,
    agreed: z.array(NAME).max(2000),
    doneAt: TIME.optional(),
    aborted: ENDING.optional(),
    dropped: ENDING.optional(),
  }),
)

/** Reads a ledger of another process or from the disk, and drops what is malformed. */
export function readLedger(value: unknown): RolloutLedger {
  if (!Array.isArray(value)) return []
  return mergeLedgers([], value.slice(0, LEDGER_LIMITS.all).filter(isRollout))
}
