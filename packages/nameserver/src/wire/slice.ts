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

/** Like copySlice, without a Slice. */
export function copyOctets(octets: DataView, start: number, length: number, out: DataView, at: number): number {
  let i = 0
  for (; i + 4 <= length; i += 4) out.setInt32(at + i, octets.getInt32(start + i, true), true)
  for (; i < length; i++) out.setUint8(at + i, octets.getUint8(start + i))
  return at + length
}
