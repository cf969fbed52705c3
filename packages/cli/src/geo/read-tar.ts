const TAR_BLOCK = 512

/** Reads the files in a tar (POSIX ustar), by name; undefined if the octets are not a tar. */
export function readTar(octets: Buffer): ReadonlyMap<string, Buffer> | undefined {
  if (octets.toString('latin1', 257, 262) !== 'ustar') return undefined
  const files = new Map<string, Buffer>()
  const text = (at: number, length: number): string => octets.toString('latin1', at, at + length).replace(/\0.*$/s, '')
  for (let at = 0; at + TAR_BLOCK <= octets.length; ) {
    const size = Math.max(0, Number.parseInt(text(at + 124, 12), 8) || 0)
    const start = at + TAR_BLOCK
    files.set(text(at, 100), octets.subarray(start, start + size))
    at = start + Math.ceil(size / TAR_BLOCK) * TAR_BLOCK
  }
  return files
}
