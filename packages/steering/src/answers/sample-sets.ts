/** One set of positions, in ascending order, and the probability that it is drawn. */
export interface SampledSet {
  readonly members: readonly number[]
  readonly share: number
}

/** A weighted draw of sets: the share of each set, and the probability that a position is in the drawn set. */
export interface SetSample {
  readonly sets: readonly SampledSet[]
  /** By position: min(1, size * weight / sum). What is cut off at 1 goes to the other positions in proportion. */
  readonly inclusion: readonly number[]
}

/**
 * Weighted sampling without replacement, as a table instead of a draw (systematic sampling, Madow 1949).
 *
 * The positions lie on a line, each as long as its inclusion probability; the line is `size` long. A comb with teeth one
 * apart is laid at an offset u in [0, 1): the positions under its teeth are the set. No position is longer than 1, so none is
 * hit twice. As u runs, the set changes only where the end of a position passes a tooth:
 *
 *   |----a----|--b--|------c------|--d--|      size 2: a tooth in each half
 *        u         |       u+1       |
 *
 * so there are at most as many sets as positions, and each has an exact share.
 *
 * Weights are integers above 0; lengths are kept as integers (in units of the weight that is left when certain positions are
 * taken out), so that shares have no slivers made by rounding. `size` is 1 to the number of positions.
 */
export function sampleSets(weights: readonly number[], size: number): SetSample {
  const line = layOut(weights, size)
  return { sets: everySet(line, size), inclusion: line.lengths.map((length) => length / line.unit) }
}

/** Lengths of the positions on the line, and the distance between the teeth of the comb, in the same unit. */
interface Line {
  readonly lengths: readonly number[]
  readonly unit: number
}

/**
 * Lays the positions out on the line. The heaviest position is certain to be drawn as long as `size left * weight` reaches the weight left.
 * The other lengths are `size left * weight / weight left`, multiplied by the weight left.
 */
function layOut(weights: readonly number[], size: number): Line {
  const heaviestFirst = weights.map((_, position) => position).sort((a, b) => weights[b]! - weights[a]!)
  let sizeLeft = size
  let weightLeft = weights.reduce((sum, weight) => sum + weight, 0)
  const certain = new Set<number>()
  for (const position of heaviestFirst) {
    if (sizeLeft === 0 || sizeLeft * weights[position]! < weightLeft) break
    certain.add(position)
    sizeLeft--
    weightLeft -= weights[position]!
  }
  const unit = weightLeft > 0 ? weightLeft : 1
  return { lengths: weights.map((weight, position) => (certain.has(position) ? unit : sizeLeft * weight)), unit }
}

function everySet({ lengths, unit }: Line, size: number): SampledSet[] {
  const changes = new Set<number>([0])
  const ends: number[] = []
  for (const length of lengths) {
    const end = (ends.at(-1) ?? 0) + length
    ends.push(end)
    changes.add(end % unit)
  }
  const offsets = [...changes].sort((a, b) => a - b)
  // The teeth only ever move forward, so each goes on from the position where it was.
  let members: readonly number[] = []
  return offsets.map((offset, i) => {
    const moved: number[] = []
    for (let tooth = 0; tooth < size; tooth++) {
      let position = members[tooth] ?? moved.at(-1) ?? 0
      while (ends[position]! <= offset + tooth * unit) position++
      moved.push(position)
    }
    members = moved
    return { members, share: ((offsets[i + 1] ?? unit) - offset) / unit }
  })
}
