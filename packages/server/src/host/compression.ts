import { promisify } from 'node:util'
import { gunzip, gzip } from 'node:zlib'

/** Gzip (RFC 1952), outside the main thread. */
export interface Compression {
  readonly gzip: (content: string | Uint8Array) => Promise<Buffer>
  /** Rejects if the data is damaged, or the result would have more than `maxOctets`. */
  readonly gunzip: (gzipped: Uint8Array, maxOctets?: number) => Promise<Buffer>
}

export const realCompression: Compression = {
  gzip: (content) => promisify(gzip)(content),
  gunzip: (gzipped, maxOutputLength) => promisify(gunzip)(gzipped, { maxOutputLength }),
}
