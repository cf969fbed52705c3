import { isUpWord, Word } from './target-state.ts'

/** The report of a witness with a vote: it has written something new within SILENCE_MS, and is not cut off. */
export interface Voice {
  readonly vantage: string
  /** By position of the target. */
  readonly words: Uint8Array
}

/** The counted votes for every target, by position. */
export interface Votes {
  readonly global: Uint8Array
  /** By vantage: the verdict of that vantage alone. */
  readonly vantages: ReadonlyMap<string, Uint8Array>
  /** The source of `global`: the `witnesses`, this server's `own` checks, or `nobody`. */
  readonly basis: 'witnesses' | 'own' | 'nobody'
}

/**
 * Each vantage has one vote, however many witnesses it has: first the witnesses of each vantage are counted, then the vantages.
 * If no witness knows the state of any target, this server's own checks decide, unless they see nothing up.
 */
export function countVotes(voices: readonly Voice[], eyes: Uint8Array): Votes {
  const places = new Map<string, Uint8Array[]>()
  for (const { vantage, words } of voices) {
    const together = places.get(vantage)
    if (together === undefined) places.set(vantage, [words])
    else together.push(words)
  }
  const vantages = new Map([...places].map(([vantage, words]) => [vantage, judgeAll(words, eyes.length)]))
  const global = judgeAll([...vantages.values()], eyes.length)
  if (global.some((word) => word !== Word.none)) return { global, vantages, basis: 'witnesses' }
  const seesAnything = eyes.some(isUpWord)
  return { global: seesAnything ? eyes : global, vantages, basis: seesAnything ? 'own' : 'nobody' }
}

/** The results of one vantage. Targets on which it has none get the common result. */
export function vantageView({ vantages }: Votes, vantage: string, global: Uint8Array): Uint8Array {
  const own = vantages.get(vantage)
  return own === undefined ? global : global.map((word, i) => own[i] || word)
}

/** For each target, whether any of the rows sees it up: "up" or "none". */
export function seenUpAnywhere(rows: readonly Uint8Array[], targets: number): Uint8Array {
  const [first = NO_WORDS] = rows
  const known = joined.get(first)
  if (known?.up.length === targets && isSameRows(known.rows, rows)) return known.up
  const up = new Uint8Array(targets)
  for (const row of rows) for (let i = 0; i < targets; i++) up[i]! |= row[i]! & Word.up
  joined.set(first, { rows, up })
  return up
}

const NO_WORDS = new Uint8Array()
const joined = new WeakMap<Uint8Array, { readonly rows: readonly Uint8Array[]; readonly up: Uint8Array }>()

function isSameRows(a: readonly Uint8Array[], b: readonly Uint8Array[]): boolean {
  return a.length === b.length && a.every((row, i) => row === b[i])
}

/** The last count by its first row. Most witnesses say the same for hours, and their words are then the same array. */
const counted = new WeakMap<Uint8Array, { readonly words: readonly Uint8Array[]; readonly judged: Uint8Array }>()

function judgeAll(words: readonly Uint8Array[], targets: number): Uint8Array {
  const [first] = words
  if (first === undefined) return new Uint8Array(targets)
  if (words.length === 1) return first
  const known = counted.get(first)
  if (known?.judged.length === targets && isSameRows(known.words, words)) return known.judged
  const judged = countAll(words, targets)
  counted.set(first, { words, judged })
  return judged
}

function countAll(words: readonly Uint8Array[], targets: number): Uint8Array {
  const judged = new Uint8Array(targets)
  for (let i = 0; i < targets; i++) {
    let ups = 0
    let downs = 0
    let failing = 0
    for (const row of words) {
      const word = row[i]!
      if (word === Word.down) downs++
      else if (word !== Word.none) ups++
      if (word === Word.failing) failing++
    }
    judged[i] = judge(ups, downs, failing)
  }
  return judged
}

/**
 * Up needs more than half of the votes. A tie is down, because a wrong "down" only sends users further away, while a wrong "up"
 * sends them to a dead endpoint. The state is "failing" if it would be down once all witnesses with a recent failure voted down.
 */
function judge(ups: number, downs: number, failing: number): Word {
  if (ups + downs === 0) return Word.none
  if (ups <= downs) return Word.down
  return ups - failing > downs + failing ? Word.up : Word.failing
}
