import { LABEL_OCTETS_MAX, NAME_OCTETS_MAX } from '@windrose/dns'

/**
 * A name in wire format, checked and split into labels in place. It is not copied: reading octets four at a time is slow if they
 * were just written one by one.
 *
 *   name        3 w w w 7 e x a m p l e 3 o r g 0
 *   labelStart  0       4               12      16
 */
export class QnameScan {
  /** The octets that contain the name, and the offset of the name. */
  view: DataView = new DataView(new ArrayBuffer(0))
  start = 0
  /** Octets of the name with its root octet; 0 after a failed scan. */
  length = 0
  /** Labels of the name; the root counts as none. */
  labels = 0
  /** Offset of each label's length octet in the name; entry `labels` is the root octet. */
  readonly labelStart: Uint8Array = new Uint8Array(LABELS_MAX + 1)
}

/** Most labels in 255 octets: 127 of one octet each, and the root. */
export const LABELS_MAX = 127

/**
 * Scans the uncompressed name that starts at `start` and ends before `end`. The name may be that of a question or the target of a
 * CNAME. Returns false, with an empty scan, for a compression pointer or another label type, a name above 255 octets, or a name
 * that runs past the end. Allocates nothing.
 */
export function scanQname(octets: DataView, start: number, end: number, scan: QnameScan): boolean {
  const { labelStart } = scan
  scan.view = octets
  scan.start = start
  scan.length = 0
  scan.labels = 0
  let offset = 0
  let labels = 0
  for (;;) {
    if (start + offset >= end) return false
    const size = octets.getUint8(start + offset)
    if (size > LABEL_OCTETS_MAX) return false
    labelStart[labels] = offset
    if (size === 0) break
    offset += size + 1
    // The root octet still has to follow.
    if (offset >= NAME_OCTETS_MAX) return false
    labels++
  }
  scan.length = offset + 1
  scan.labels = labels
  return true
}

/** Scans a whole name that is a value. Not for the query path, because it allocates a view. */
export function scanName(name: Uint8Array, scan: QnameScan): boolean {
  return scanQname(new DataView(name.buffer, name.byteOffset, name.byteLength), 0, name.length, scan)
}
