import type { Name } from '@windrose/dns'
import type { Answer } from './answer.ts'
import type { Runtime } from './runtime.ts'
import { negativeBody } from './static/body-image.ts'
import { createAnswer, negativeAnswer, rrsetAnswer } from './static/static-answer.ts'
import { countLoad } from './steered/count-load.ts'
import { variantRecords } from './steered/variant-records.ts'

/** Returns what the name that was just visited adds to the answer, as a value, and counts its load. */
export function visitedAnswer({ snapshot, found, cache, part, load }: Runtime, owner: Name): Answer {
  const { image } = found
  const { variant, body, rcode } = part
  if (part.answer !== undefined) return part.answer
  if (variant > 0) {
    const answers = variantRecords(cache, variant, owner)
    countLoad(cache, variant, answers.length, load)
    return createAnswer({ answers, spareAnswers: part.mayShorten ? answers.length - 1 : 0 })
  }
  if (body < 0) return createAnswer({ rcode })
  if (body < negativeBody(image)) return rrsetAnswer(snapshot.zones, image, body, owner)
  return { ...negativeAnswer(image, part.ttl), rcode }
}
