/** The SHA-256 hashes of the example windrose.yaml of earlier Debian packages. An upgrade leaves that file in /etc/windrose. */
export const EARLIER_EXAMPLES: readonly string[] = [
  // 0.1.0 to 0.4.0
  '0007491cf3a5e8f2dc51fdbe69d161fb26522266fe7f98a5db6bb5a959a5a008',
  // 0.5.0
  '8b81d66392c0dd7eb17b2cfa26f72d6d62a0c977052d374ea2d73a7e46df3490',
]
