import { TargetState } from '@windrose/health'

/**
 * Reads the verdict of all vantages from the packed state of a target in health.json; `none` if it is damaged.
 *
 * The state begins with the version (an octet, 1), a time, the number of reasons, each reason with its length, the number of
 * vantages, and an octet whose lowest two bits are the verdict. Numbers have seven bits in each octet, the lowest first.
 */
export function readPackedVerdict(octets: Uint8Array): TargetState {
  let at = 1
  const readNumber = (): number => {
    let value = 0
    for (let scale = 1; at < octets.length; scale *= 0x80) {
      const octet = octets[at++]!
      value += (octet & 0x7f) * scale
      if (octet < 0x80) break
    }
    return value
  }
  if (octets[0] !== 1) return TargetState.none
  readNumber()
  for (let reasons = readNumber(); reasons > 0 && at < octets.length; reasons--) {
    const length = readNumber()
    at += length
  }
  readNumber()
  return VERDICTS[(octets[at] ?? 0) & 0b11] ?? TargetState.none
}

const VERDICTS = [TargetState.none, TargetState.up, TargetState.down]
