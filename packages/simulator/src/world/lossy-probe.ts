import type { Draw } from '../draw.ts'

/**
 * How long an HTTP probe takes over a network that loses this share of its packets, if the origin works. It is a model: two round
 * trips, with the retransmissions of Linux, and an origin that mostly takes 50 ms, but 0.8 s for one answer in a hundred. While it
 * `isSlow` it takes five times as long.
 */
export function lossyProbeMs(loss: number, roundTripMs: number, isSlow: boolean, draw: Draw): number {
  const exchangeMs = (firstWaitMs: number): number => {
    let lostMs = 0
    for (let waitMs = firstWaitMs; draw.chance(1 - (1 - loss) ** 2); waitMs *= 2) lostMs += waitMs
    return lostMs + roundTripMs
  }
  const normal = Math.sqrt(-2 * Math.log(1 - draw.fraction())) * Math.cos(2 * Math.PI * draw.fraction())
  const originMs = 50 * Math.exp(1.2 * normal) * (isSlow ? 5 : 1)
  return Math.ceil(exchangeMs(1000) + exchangeMs(200 + roundTripMs) + originMs)
}
