import { isUpState, TargetState } from './target-state.ts'

/** The report of a reporter with a vote: it has written something new within SILENCE_MS, and is not cut off. */
export interface Vote {
  readonly vantage: string
  /** Its state of each target, by position. */
  readonly states: Uint8Array
}

/** The counted votes for every target, by position. */
export interface VoteTally {
  readonly global: Uint8Array
  /** By vantage: the verdict of that vantage alone. */
  readonly vantages: ReadonlyMap<string, Uint8Array>
  /** The source of `global`: the `witnesses`, this server's `own` checks, or `nobody`. */
  readonly basis: 'witnesses' | 'own' | 'nobody'
}

/**
 * Counts the votes for every target. Each vantage has one vote, however many reporters it has: first the reporters of each vantage are
 * counted, then the vantages. If no reporter knows the state of any target, this server's own checks decide, unless they see nothing up.
 */
export function countVotes(votes: readonly Vote[], own: Uint8Array): VoteTally {
  const places = new Map<string, Uint8Array[]>()
  for (const { vantage, states } of votes) {
    const together = places.get(vantage)
    if (together === undefined) places.set(vantage, [states])
    else together.push(states)
  }
  const vantages = new Map(places.entries().map(([vantage, rows]) => [vantage, countOnce(rows, own.length)]))
  const global = countOnce([...vantages.values()], own.length)
  if (global.some((state) => state !== TargetState.none)) return { global, vantages, basis: 'witnesses' }
  const seesAnything = own.some(isUpState)
  return { global: seesAnything ? own : global, vantages, basis: seesAnything ? 'own' : 'nobody' }
}

/** The results of one vantage. Targets on which it has none get the common result. */
export function vantageView({ vantages }: VoteTally, vantage: string, global: Uint8Array): Uint8Array {
  const own = vantages.get(vantage)
  return own === undefined ? global : global.map((state, i) => own[i] || state)
}

/** For each target, whether any of the rows sees it up: "up" or "none". */
export function seenUpAnywhere(rows: readonly Uint8Array[], targets: number): Uint8Array {
  const [first = NO_STATES] = rows
  const known = joined.get(first)
  if (known?.up.length === targets && isSameRows(known.rows, rows)) return known.up
  const up = new Uint8Array(targets)
  for (const row of rows) for (let i = 0; i < targets; i++) up[i]! |= row[i]! & TargetState.up
  joined.set(first, { rows, up })
  return up
}

const NO_STATES = new Uint8Array()
const joined = new WeakMap<Uint8Array, { readonly rows: readonly Uint8Array[]; readonly up: Uint8Array }>()

function isSameRows(a: readonly Uint8Array[], b: readonly Uint8Array[]): boolean {
  return a.length === b.length && a.every((row, i) => row === b[i])
}

/** The last count by its first row. Most reporters send the same states for hours, which are then the same array. */
const lastCounts = new WeakMap<Uint8Array, { readonly rows: readonly Uint8Array[]; readonly counted: Uint8Array }>()

function countOnce(rows: readonly Uint8Array[], targets: number): Uint8Array {
  const [first] = rows
  if (first === undefined) return new Uint8Array(targets)
  if (rows.length === 1) return first
  const known = lastCounts.get(first)
  if (known?.counted.length === targets && isSameRows(known.rows, rows)) return known.counted
  const counted = countAll(rows, targets)
  lastCounts.set(first, { rows, counted })
  return counted
}

function countAll(rows: readonly Uint8Array[], targets: number): Uint8Array {
  const counted = new Uint8Array(targets)
  for (let i = 0; i < targets; i++) {
    let ups = 0
    let downs = 0
    let failing = 0
    for (const row of rows) {
      const state = row[i]!
      if (state === TargetState.down) downs++
      else if (state !== TargetState.none) ups++
      if (state === TargetState.failing) failing++
    }
    counted[i] = majorityOf(ups, downs, failing)
  }
  return counted
}

/**
 * The state that a number of votes give. Up needs more than half of the votes. A tie is down, because a wrong "down" only sends users
 * further away, while a wrong "up" sends them to a dead endpoint. The state is "failing" if it would be down once all reporters with a
 * recent failure voted down.
 */
function majorityOf(ups: number, downs: number, failing: number): TargetState {
  if (ups + downs === 0) return TargetState.none
  if (ups <= downs) return TargetState.down
  return ups - failing > downs + failing ? TargetState.up : TargetState.failing
}
