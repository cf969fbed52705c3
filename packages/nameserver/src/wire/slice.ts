/** A range of octets in a larger array. Reused, so that selecting a range allocates nothing. */
export class Slice {
  octets: DataView = new DataView(new ArrayBuffer(0))
  start = 0
  length = 0
}

/** Copies a slice to `at`, four octets at a time: `set` has a high fixed cost for such short ranges. Returns the end. */
export function copySlice({ octets, start, length }: Slice, out: DataView, at: number): number {
  return copyOctets(octets, start, length, out, at)
}

/** Like copySlice, without a Slice. The two ranges must not overlap. */
export function copyOctets(octets: DataView, start: number, length: number, out: DataView, at: number): number {
  if (length >= BLOCK) {
    // A turn of a loop costs more than a word does. The last block may repeat a part of the one before.
    const last = length - BLOCK
    for (let i = 0; i < last; i += BLOCK) copyBlock(octets, start + i, out, at + i)
    copyBlock(octets, start + last, out, at + last)
  } else if (length >= 4) {
    copyWord(octets, start, out, at)
    if (length > 8) copyWord(octets, start + 4, out, at + 4)
    if (length > 12) copyWord(octets, start + 8, out, at + 8)
    copyWord(octets, start + length - 4, out, at + length - 4)
  } else {
    for (let i = 0; i < length; i++) out.setUint8(at + i, octets.getUint8(start + i))
  }
  return at + length
}

/** Octets of four words: as many as an A record has. */
const BLOCK = 16

function copyBlock(octets: DataView, start: number, out: DataView, at: number): void {
  copyWord(octets, start, out, at)
  copyWord(octets, start + 4, out, at + 4)
  copyWord(octets, start + 8, out, at + 8)
  copyWord(octets, start + 12, out, at + 12)
}

function copyWord(octets: DataView, start: number, out: DataView, at: number): void {
  out.setInt32(at, octets.getInt32(start, true), true)
}
