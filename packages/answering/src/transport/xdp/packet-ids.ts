import { randomFillSync } from 'node:crypto'

/**
 * Identifications for IPv4 packets. They must be unpredictable: an attacker who knows one can forge the second fragment of a
 * response (RFC 9715). They are drawn from the system in batches.
 */
export function createPacketIds(): () => number {
  const ids = new Uint16Array(IDS)
  let left = 0
  return () => {
    if (left === 0) left = randomFillSync(ids).length
    return ids[--left]!
  }
}

const IDS = 2048
