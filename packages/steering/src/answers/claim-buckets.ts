import { FINE_BUCKETS } from './client-bucket.ts'
import { mixHash } from './mix-hash.ts'
import type { Contender } from './rendezvous.ts'

/**
 * The target of each fine bucket: weighted rendezvous hashing, turned round so that its time does not grow with the pool.
 *
 * Every contender claims an endless series of buckets by hash, `weight` of them in a unit of time, and a bucket goes to the
 * earliest claim. The time of a contender's first claim is its score, and depends on no other contender. So all that `rankRow`
 * says about shares and changes holds here too. A table is full after about 13 claims for each bucket.
 */
export function claimBuckets(contenders: readonly Contender[]): Uint32Array {
  const owners = new Uint32Array(FINE_BUCKETS)
  const times = new Float64Array(FINE_BUCKETS)
  // Most claims come too late. This table is small enough for the processor's cache, and says so.
  const claimedIn = new Uint8Array(FINE_BUCKETS)
  const made = new Float64Array(contenders.length)
  const roundTime = FINE_BUCKETS / 2 / contenders.reduce((sum, { scale }) => sum + 1 / scale, 0)
  let free = FINE_BUCKETS
  for (let round = 1; free > 0 && round <= ROUNDS_MAX; round++) {
    const end = round * roundTime
    for (let i = 0; i < contenders.length; i++) {
      const { target, scale, seed, second } = contenders[i]!
      const phase = (second >>> 0) / 2 ** 32
      let claim = made[i]!
      for (; (claim + phase) * scale < end; claim++) {
        const bucket = mixHash(seed + imul(claim, second | 1)) & (FINE_BUCKETS - 1)
        const claimed = claimedIn[bucket]!
        if (claimed === 0) free--
        else if (claimed < round || times[bucket]! <= (claim + phase) * scale) continue
        claimedIn[bucket] = round
        times[bucket] = (claim + phase) * scale
        owners[bucket] = target
      }
      made[i] = claim
    }
  }
  return owners
}

/** What `claimedIn` can hold. A bucket is still free by then with a probability of 10^-55. */
const ROUNDS_MAX = 255
const { imul } = Math
