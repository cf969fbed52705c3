import { composeRr, type Rr, type Writer } from '@windrose/dns'
import type { Answer } from '../answer.ts'

/** The record counts of a composed answer, and where its required part ends. */
export interface Composed {
  readonly answers: number
  /** Position after the last required record. */
  readonly required: number
  readonly additionals: number
  readonly requiredAdditionals: number
}

/**
 * Composes the sections of an answer after the question, in the order of RFC 1035 4.1: answers, authorities, glue, then the
 * optional additional records, all or none. No other function writes sections. If the writer is full afterwards, the required
 * part did not fit.
 */
export function composeAnswer(answer: Answer, writer: Writer): Composed {
  const answers = composeAnswers(answer, writer)
  composeSection(answer.authorities, writer)
  composeSection(answer.glue, writer)
  const required = writer.position
  const requiredAdditionals = answer.glue.length
  if (writer.full) return { answers, required, additionals: requiredAdditionals, requiredAdditionals }
  composeSection(answer.additionals, writer)
  if (!writer.full)
    return { answers, required, additionals: requiredAdditionals + answer.additionals.length, requiredAdditionals }
  writer.rollback(required)
  return { answers, required, additionals: requiredAdditionals, requiredAdditionals }
}

/** Returns the number of answers written. Optional answers are dropped one by one until the rest fits. */
function composeAnswers({ answers, spareAnswers }: Answer, writer: Writer): number {
  for (const [i, record] of answers.entries()) {
    const mark = writer.mark()
    composeRr(writer, record)
    if (!writer.full) continue
    // After a required record the writer stays full.
    if (i >= answers.length - spareAnswers) writer.rollback(mark)
    return i
  }
  return answers.length
}

function composeSection(records: readonly Rr[], writer: Writer): void {
  for (const record of records) composeRr(writer, record)
}
