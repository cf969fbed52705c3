import { maxOf } from '@windrose/system'
import { addBlock, type BlockRow, coveredMsOf, type TimeBlock } from '../blocks.ts'
import { createTally } from '../tally.ts'

interface Candidate {
  readonly row: BlockRow
  readonly block: TimeBlock
  readonly isOwn: boolean
}

/**
 * Fills the gaps of one service's day from another server. It cuts the day wherever neither server has a block, and takes each piece
 * from the server that has measured more of it. So no time counts twice. Pieces that end after `until`, in milliseconds of the day,
 * stay as they are, because this server still counts into them.
 *
 * Returns undefined if the other server has nothing to add. Otherwise the result owns the tallies of both lists.
 */
export function fillDayGaps(
  own: readonly BlockRow[],
  other: readonly BlockRow[],
  until: number,
): readonly BlockRow[] | undefined {
  const candidates = [...listCandidates(own, true), ...listCandidates(other, false)]
  const chosen = splitPieces(candidates).flatMap((piece) => {
    const leadMs = piece.reduce((sum, { block, isOwn }) => sum + (isOwn ? -1 : 1) * coveredMsOf(block), 0)
    const takesOther = leadMs > 0 && piece.every(({ block }) => block.to <= until)
    const ours = piece.filter(({ isOwn }) => isOwn)
    const theirs = piece.filter(({ isOwn }) => !isOwn)
    if (!takesOther) return ours
    return harmOf(ours) > harmOf(theirs) ? [...ours, padding(piece, ours.at(-1)!.row, leadMs)] : theirs
  })
  if (chosen.every(({ isOwn }) => isOwn)) return undefined
  return [...Map.groupBy(chosen, ({ row }) => row.team)].map(([team, ofTeam]) => {
    const blocks: TimeBlock[] = []
    for (const { block } of ofTeam) addBlock(blocks, block)
    return { service: ofTeam[0]!.row.service, team, blocks }
  })
}

function harmOf(some: readonly Candidate[]): number {
  return some.reduce((sum, { block: { tally } }) => sum + tally.lostMs + tally.lastResortMs, 0)
}

/**
 * A block that adds only measured time. A piece can be a whole day, so filling a short gap must not erase an outage that only this server
 * has seen.
 */
function padding(piece: readonly Candidate[], row: BlockRow, measuredMs: number): Candidate {
  const from = piece[0]!.block.from
  const to = maxOf(piece.map(({ block }) => block.to))
  return { row, block: { from, to, tally: { ...createTally(), measuredMs } }, isOwn: false }
}

function listCandidates(rows: readonly BlockRow[], isOwn: boolean): readonly Candidate[] {
  return rows.flatMap((row) => row.blocks.map((block) => ({ row, block, isOwn })))
}

/** Groups the blocks that overlap, in the order of time. */
function splitPieces(candidates: Candidate[]): readonly (readonly Candidate[])[] {
  const pieces: Candidate[][] = []
  let end = 0
  for (const candidate of candidates.sort((a, b) => a.block.from - b.block.from)) {
    if (candidate.block.from >= end) pieces.push([])
    pieces.at(-1)!.push(candidate)
    end = Math.max(end, candidate.block.to)
  }
  return pieces
}
