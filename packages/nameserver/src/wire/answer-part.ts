import { Rcode, TTL_MAX } from '@windrose/dns'
import type { Answer } from '../answer.ts'

/**
 * What one name adds to an answer: `body`, `variant` or `answer`, or only an rcode. One per thread, overwritten for each name.
 */
export class AnswerPart {
  rcode: number = Rcode.NOERROR
  /** Number of a composed body; -1 for none. */
  body = -1
  /** Position of a variant in the answer cache; 0 for none. */
  variant = 0
  /** Whether addresses of the variant that do not fit may be left out. */
  mayShorten = false
  /** Records made for this query. */
  answer: Answer | undefined = undefined
  /** Maximum TTL of a negative answer, in seconds. */
  ttl: number = TTL_MAX
  /** Whether the answer continues at another name: the last record is a CNAME. */
  leadsOn = false
  /** Octets of the signatures and NSEC records for the body or variant; 0 if the answer is not signed. */
  proofLength = 0

  clear(): void {
    this.rcode = Rcode.NOERROR
    this.body = -1
    this.variant = 0
    this.mayShorten = false
    this.answer = undefined
    this.ttl = TTL_MAX
    this.leadsOn = false
    this.proofLength = 0
  }
}
