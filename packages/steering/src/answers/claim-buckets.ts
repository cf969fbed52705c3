import { mixHash } from '../mix-hash.ts'
import { FINE_BUCKETS } from './client-bucket.ts'
import type { Contender } from './rendezvous.ts'

/**
 * The target of each fine bucket: weighted rendezvous hashing, turned round so that its time does not grow with the pool.
 *
 * Every contender claims an endless series of buckets by hash, `weight` of them in a unit of time, and a bucket goes to the
 * earliest claim. The time of a contender's first claim is its score, and depends on no other contender. So all that `rankRow`
 * says about shares and changes holds here too. A table is full after about 13 claims for each bucket.
 */
export function claimBuckets(contenders: readonly Contender[]): Uint32Array {
  const table: Claims = {
    owners: new Uint32Array(FINE_BUCKETS),
    times: new Float64Array(FINE_BUCKETS),
    claimedIn: new Uint8Array(FINE_BUCKETS),
  }
  const roundTime = FINE_BUCKETS / 2 / contenders.reduce((sum, { scale }) => sum + 1 / scale, 0)
  let free = FINE_BUCKETS
  for (let round = 1; free > 0 && round <= ROUNDS_MAX; round++) {
    for (const contender of contenders) free -= claim(table, contender, round, roundTime)
  }
  return table.owners
}

/** By bucket: the earliest claim so far. */
interface Claims {
  readonly owners: Uint32Array
  readonly times: Float64Array
  /** The round of the claim, or 0. Most claims come too late, and this table tells so from the processor's cache. */
  readonly claimedIn: Uint8Array
}

/** Makes a contender's claims of one round. Returns how many buckets were still free. */
function claim({ owners, times, claimedIn }: Claims, contender: Contender, round: number, roundTime: number): number {
  const { target, scale, seed, second } = contender
  const phase = (second >>> 0) / 2 ** 32
  const start = ceil(((round - 1) * roundTime) / scale - phase) | 0
  const end = ceil((round * roundTime) / scale - phase) | 0
  const step = second | 1
  const mask = claimedIn.length - 1
  let taken = 0
  for (let number = start; number < end; number++) {
    const bucket = mixHash((seed + imul(number, step)) | 0) & mask
    const claimed = claimedIn[bucket]!
    if (claimed !== 0 && claimed !== round) continue
    const time = (number + phase) * scale
    if (claimed === 0) taken++
    else if (times[bucket]! <= time) continue
    claimedIn[bucket] = round
    times[bucket] = time
    owners[bucket] = target
  }
  return taken
}

/** The most rounds, which is what `claimedIn` can hold. A bucket is still free by then with a probability of 10^-55. */
const ROUNDS_MAX = 255
const { ceil, imul } = Math
