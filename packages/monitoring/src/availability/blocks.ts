import { minOf } from '@windrose/system'
import { type AvailabilityTally, addTally, countedMsOf, createTally, DAY_MS, type ServiceDay } from './tally.ts'

/*
 * A day of a service is a list of blocks, so that a server can take exactly the time that it lacks from another one. Each 10 s make
 * a block, and two neighbours without a gap merge like the digits of a binary counter. All servers therefore cut the day at the same
 * times: two of their blocks lie apart, or one contains the other. A day without a gap has at most 14 blocks, and ends as one.
 */

/** The counts of a stretch of one day. Its times are milliseconds since the start of the day, and multiples of SLOT_MS. */
export interface TimeBlock {
  readonly from: number
  readonly to: number
  readonly tally: AvailabilityTally
}

/** One service's day of availability, in blocks of time. The blocks are in order, do not overlap, and are at least one. */
export interface BlockRow extends Omit<ServiceDay, 'tally'> {
  readonly blocks: TimeBlock[]
}

/** The length of the shortest block. */
export const SLOT_MS = 10_000
/**
 * The most blocks of time in one service's day. A gap leaves small blocks around it. Beyond this number, the smallest ones merge with their
 * gaps.
 */
export const BLOCKS_MAX = 32

/** The start of the slot of a time. */
export function slotOf(timeMs: number): number {
  return Math.floor(timeMs / SLOT_MS) * SLOT_MS
}

/** The time in a block that has data. A clock that was set back has counted more than fits into it. */
export function coveredMsOf({ from, to, tally }: TimeBlock): number {
  const countedMs = Math.round(countedMsOf(tally))
  // A stored day may lack the seconds around midnight, and still counts as whole.
  return countedMs > DAY_MS - SLOT_MS ? to - from : Math.min(countedMs, to - from)
}

/** Whether a block has data for all of its time. */
export function isWholeBlock(block: TimeBlock): boolean {
  return coveredMsOf(block) === block.to - block.from
}

/** Adds counts to a list, and joins them with all blocks that they overlap. The list owns the tally from then on. */
export function addBlock(blocks: TimeBlock[], block: TimeBlock): void {
  let first = blocks.length
  while (first > 0 && blocks[first - 1]!.to > block.from) first--
  blocks.splice(first, 0, block)
  while (blocks[first + 1] !== undefined && blocks[first + 1]!.from < blocks[first]!.to) joinAt(blocks, first)
  compactBlocks(blocks)
}

/** Merges the blocks that need not stay apart. */
export function compactBlocks(blocks: TimeBlock[]): void {
  for (let i = blocks.length - 2; i >= 0; i--) {
    if (i + 1 >= blocks.length || !areHalves(blocks[i]!, blocks[i + 1]!)) continue
    joinAt(blocks, i)
    // The new block may be the first half of a larger one.
    i++
  }
  // The number of slots in a day is no power of two.
  if (blocks.at(-1)!.to === DAY_MS && blocks.reduce((sum, block) => sum + coveredMsOf(block), 0) === DAY_MS)
    while (blocks.length > 1) joinAt(blocks, 0)
  while (blocks.length > BLOCKS_MAX) {
    // The newest block may still grow, so it stays apart.
    const sizes = blocks.slice(0, -2).map(({ from }, i) => alignedSize(from, blocks[i + 1]!.to))
    joinAt(blocks, sizes.indexOf(minOf(sizes)))
  }
}

/** The counts of all blocks, in a new tally. */
export function sumBlocks(blocks: readonly TimeBlock[]): AvailabilityTally {
  const sum = createTally()
  for (const { tally } of blocks) addTally(sum, tally)
  return sum
}

function areHalves(first: TimeBlock, second: TimeBlock): boolean {
  const size = second.to - first.from
  return (
    first.to === second.from &&
    alignedSize(first.from, second.to) === size &&
    isWholeBlock(first) &&
    isWholeBlock(second)
  )
}

/** The length of the smallest block of the binary counter that contains this time. */
function alignedSize(from: number, to: number): number {
  return SLOT_MS << (32 - Math.clz32((from / SLOT_MS) ^ (to / SLOT_MS - 1)))
}

function joinAt(blocks: TimeBlock[], i: number): void {
  const block = blocks[i]!
  const next = blocks[i + 1]!
  // The longer block takes the counts of the other, because it has more losses to copy.
  const [sum, more] =
    block.to - block.from < next.to - next.from ? [next.tally, block.tally] : [block.tally, next.tally]
  addTally(sum, more)
  blocks.splice(i, 2, { from: Math.min(block.from, next.from), to: Math.max(block.to, next.to), tally: sum })
}
