import { type BlockRow, coveredMsOf, isWholeBlock } from '../blocks.ts'
import { DAY_MS } from '../tally.ts'

/**
 * How much of a day a server has, summed over its services. These numbers stay the same while the day goes on without a gap, so a
 * healthy fleet has nothing new to tell.
 */
export interface DayCoverage {
  /** The services that are being measured, or were at the end of the day. */
  readonly services: number
  /** What the day lacks, if all these services had been measured since its start. Removed services can make it negative. */
  readonly missingMs: number
  /** A checksum of the times of the gaps, which tells two days with equal sums apart. */
  readonly gaps: number
}

/** The coverage of a day without data. */
export const NO_COVERAGE: DayCoverage = { services: 0, missingMs: 0, gaps: 0 }

/** The coverage of the first `until` milliseconds of a day. `measuring` is the number of services with data, if the day still goes on. */
export function findCoverage(rows: readonly BlockRow[], until: number, measuring: number): DayCoverage {
  let coveredMs = 0
  let gaps = 0
  let lasting = 0
  for (const { blocks } of rows) {
    let end = 0
    for (const block of blocks) {
      if (block.to > until) break
      coveredMs += coveredMsOf(block)
      if (block.from > end || !isWholeBlock(block)) gaps += block.from / 1000
      end = block.to
    }
    if (end === DAY_MS) lasting++
  }
  const services = until < DAY_MS ? measuring : lasting
  return { services, missingMs: services * until - coveredMs, gaps }
}

/** How many milliseconds the other server has more, in the first `until` milliseconds of the day. */
export function leadMsOf(other: DayCoverage, own: DayCoverage, until: number): number {
  return (other.services - own.services) * until - (other.missingMs - own.missingMs)
}

/** Converts coverages to their form in the stores and in the state file. A later release may add to the end of each entry. */
export function serializeCoverages(days: Iterable<readonly [number, DayCoverage]>): readonly (readonly number[])[] {
  return [...days]
    .sort(([a], [b]) => b - a)
    .map(([day, { services, missingMs, gaps }]) => [day / DAY_MS, services, missingMs, gaps])
}

/** Reads the first `max` entries, and skips those that are malformed. */
export function readCoverages(value: unknown, max: number): Map<number, DayCoverage> {
  const days = new Map<number, DayCoverage>()
  for (const entry of Array.isArray(value) ? value.slice(0, max) : []) {
    const [number, services, missingMs, gaps] = Array.isArray(entry) ? entry : []
    if ([number, services, missingMs, gaps].every(Number.isSafeInteger))
      days.set(number * DAY_MS, { services, missingMs, gaps })
  }
  return days
}
