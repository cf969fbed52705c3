import type { RandomStream } from '../random-stream.ts'

/**
 * When an HTTP probe connects and ends, over a network that loses this share of its packets, if the origin works. It is a model: two round
 * trips, with the retransmissions of Linux, and an origin that mostly takes 50 ms, but 0.8 s for one answer in a hundred. While it
 * `isSlow` it takes five times as long.
 */
export function lossyProbe(
  loss: number,
  roundTripMs: number,
  isSlow: boolean,
  draw: RandomStream,
): { readonly connectMs: number; readonly endMs: number } {
  const exchangeMs = (firstWaitMs: number): number => {
    let lostMs = 0
    for (let waitMs = firstWaitMs; draw.chance(1 - (1 - loss) ** 2); waitMs *= 2) lostMs += waitMs
    return lostMs + roundTripMs
  }
  const normal = Math.sqrt(-2 * Math.log(1 - draw.fraction())) * Math.cos(2 * Math.PI * draw.fraction())
  const originMs = 50 * Math.exp(1.2 * normal) * (isSlow ? 5 : 1)
  const connectMs = exchangeMs(1000)
  return { connectMs, endMs: Math.ceil(connectMs + exchangeMs(200 + roundTripMs) + originMs) }
}
