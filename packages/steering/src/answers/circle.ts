import { ANSWERS_MAX, type Circle, type Variant } from '../decision.ts'
import { mixHash } from '../mix-hash.ts'
import type { Endpoint } from '../service.ts'

/** The circle of these endpoints, which are more than ANSWERS_MAX and all of one family. */
export function closeCircle(endpoints: readonly Endpoint[]): Circle {
  return { endpoints, hash: endpoints.reduce((hash, { index }) => mixHash(hash + index + 1), 0) }
}

/** The answer that has the whole circle, and begins at this position. */
export function turnCircle(circle: Circle, first: number): Omit<Variant, 'share'> {
  return { endpoints: readCircle(circle, first, ANSWERS_MAX), turn: { circle, first } }
}

/** All endpoints of an answer, in order. Calling this for every variant of a large pool takes quadratic time. */
export function wholeAnswer({ endpoints, turn }: Variant): readonly Endpoint[] {
  return turn === undefined ? endpoints : readCircle(turn.circle, turn.first, turn.circle.endpoints.length)
}

/** The number of endpoints in an answer. */
export function answerLength({ endpoints, turn }: Variant): number {
  return (turn?.circle.endpoints ?? endpoints).length
}

function readCircle({ endpoints }: Circle, first: number, count: number): readonly Endpoint[] {
  const head = endpoints.slice(first, first + count)
  return head.length === count ? head : head.concat(endpoints.slice(0, count - head.length))
}
