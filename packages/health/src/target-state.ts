/** The state of a target as a reporter reports it, in two bits. */
export const TargetState = {
  /** Unknown: not probed yet, never seen up, or the reporter is cut off. */
  none: 0,
  up: 1,
  down: 2,
  /** Up, but the latest probe failed, so it may go down soon. Counts as up, and shortens TTLs. */
  failing: 3,
} as const
/** The state of a probe target. */
export type TargetState = (typeof TargetState)[keyof typeof TargetState]

/** Whether a state counts as up, which "failing" does. */
export function isUpState(state: number): boolean {
  return (state & 1) === 1
}

/** Packs four states into each octet, the first in the lowest bits, as base64. */
export function packStates(states: Uint8Array): string {
  const octets = new Uint8Array((states.length + 3) >> 2)
  for (let i = 0; i < states.length; i++) octets[i >> 2]! |= states[i]! << ((i & 3) << 1)
  return octets.toBase64()
}

/** Returns undefined if the text does not hold exactly `count` states. */
export function unpackStates(text: string, count: number): Uint8Array | undefined {
  const octets = Buffer.from(text, 'base64')
  if (octets.length !== (count + 3) >> 2) return undefined
  const states = new Uint8Array(count)
  for (let i = 0; i < count; i++) states[i] = (octets[i >> 2]! >> ((i & 3) << 1)) & 3
  return states
}
