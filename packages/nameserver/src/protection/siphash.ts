/**
 * SipHash-2-4 (Aumasson and Bernstein, 2012) over the first `length` octets of `message`, with a key of 16 octets. Writes the
 * hash, 8 octets in little-endian order, to `out` at `at`, which may be in the message. Works on halves of 32 bits and allocates
 * nothing.
 */
export function siphash(message: DataView, length: number, key: DataView, out: DataView, at: number): void {
  const k0l = key.getInt32(0, true)
  const k0h = key.getInt32(4, true)
  const k1l = key.getInt32(8, true)
  const k1h = key.getInt32(12, true)
  let v0l = k0l ^ 0x70736575
  let v0h = k0h ^ 0x736f6d65
  let v1l = k1l ^ 0x6e646f6d
  let v1h = k1h ^ 0x646f7261
  let v2l = k0l ^ 0x6e657261
  let v2h = k0h ^ 0x6c796765
  let v3l = k1l ^ 0x79746573
  let v3h = k1h ^ 0x74656462
  // All whole words, then one with the remaining octets and the length, then the finalisation.
  const words = (length >> 3) + 1
  for (let word = 0; word <= words; word++) {
    const isEnd = word === words
    const low = isEnd ? 0 : readHalf(message, word * 8, length)
    const high = isEnd ? 0 : readHalf(message, word * 8 + 4, length) | (word === words - 1 ? length << 24 : 0)
    if (isEnd) v2l ^= 0xff
    v3l ^= low
    v3h ^= high
    for (let round = isEnd ? 4 : 2; round > 0; round--) {
      let sum = (v0l + v1l) | 0
      v0h = (v0h + v1h + carry(v0l, v1l, sum)) | 0
      v0l = sum
      let turned = (v1l << 13) | (v1h >>> 19)
      v1h = ((v1h << 13) | (v1l >>> 19)) ^ v0h
      v1l = turned ^ v0l
      turned = v0l
      v0l = v0h
      v0h = turned
      sum = (v2l + v3l) | 0
      v2h = (v2h + v3h + carry(v2l, v3l, sum)) | 0
      v2l = sum
      turned = (v3l << 16) | (v3h >>> 16)
      v3h = ((v3h << 16) | (v3l >>> 16)) ^ v2h
      v3l = turned ^ v2l
      sum = (v0l + v3l) | 0
      v0h = (v0h + v3h + carry(v0l, v3l, sum)) | 0
      v0l = sum
      turned = (v3l << 21) | (v3h >>> 11)
      v3h = ((v3h << 21) | (v3l >>> 11)) ^ v0h
      v3l = turned ^ v0l
      sum = (v2l + v1l) | 0
      v2h = (v2h + v1h + carry(v2l, v1l, sum)) | 0
      v2l = sum
      turned = (v1l << 17) | (v1h >>> 15)
      v1h = ((v1h << 17) | (v1l >>> 15)) ^ v2h
      v1l = turned ^ v2l
      turned = v2l
      v2l = v2h
      v2h = turned
    }
    v0l ^= low
    v0h ^= high
  }
  out.setInt32(at, v0l ^ v1l ^ v2l ^ v3l, true)
  out.setInt32(at + 4, v0h ^ v1h ^ v2h ^ v3h, true)
}

/**
 * The carry from adding two low halves. Avoids a comparison, because the processor would mispredict the branch half of the time.
 */
function carry(a: number, b: number, sum: number): number {
  return ((a & b) | ((a | b) & ~sum)) >>> 31
}

/** Four octets; octets after the end of the message are 0. */
function readHalf(message: DataView, at: number, length: number): number {
  if (at + 4 <= length) return message.getInt32(at, true)
  let half = 0
  for (let i = at; i < length; i++) half |= message.getUint8(i) << ((i - at) * 8)
  return half
}
