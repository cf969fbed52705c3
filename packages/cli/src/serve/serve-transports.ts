/** UDP transports: packets in batches (Linux), one by one, or the first of these that works. */
export const SERVE_TRANSPORTS = ['auto', 'mmsg', 'dgram'] as const
export type ServeTransport = (typeof SERVE_TRANSPORTS)[number]
