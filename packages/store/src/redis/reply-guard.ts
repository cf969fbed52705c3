/**
 * Checks the replies of a Redis (RESP2) before ioredis does. A reply that no command asked for, or one of another form
 * than a subscription has, can make ioredis throw where nobody catches it, which ends the process. And it reserves memory for
 * arrays when it reads their announced length.
 */
export class ReplyGuard {
  /** Number of elements that open arrays still lack, outermost first. */
  readonly #open: number[] = []
  /** The beginning of a line that is not complete. */
  #line = ''
  /** Octets of a string that are still to come. */
  #awaited = 0
  /** Number of elements of the outermost array so far. */
  #elements = 0

  /**
   * Returns what is wrong with the next octets. `commands` is the number of commands without a complete reply. If `isSubscribed`,
   * messages arrive without one.
   */
  problemOf(octets: Uint8Array, commands: number, isSubscribed: boolean): string | undefined {
    let replies = this.#open.length > 0 || this.#awaited > 0 ? 1 : 0
    for (let at = 0; at < octets.length;) {
      if (this.#awaited > 0) {
        const present = Math.min(this.#awaited, octets.length - at)
        at += present
        this.#awaited -= present
        if (this.#awaited === 0) this.#endElement()
        continue
      }
      const end = octets.indexOf(LINE_FEED, at)
      const next = end < 0 ? octets.length : end + 1
      // Only errors and status replies are longer.
      this.#line += String.fromCharCode(...octets.subarray(at, Math.min(next, at + HEADER_LENGTH)))
      at = next
      if (end < 0) {
        this.#line = this.#line.slice(0, HEADER_LENGTH)
        return undefined
      }
      const type = this.#line[0]
      const length = Number.parseInt(this.#line.slice(1), 10)
      this.#line = ''
      if (this.#open.length === 0) {
        replies++
        this.#elements = 0
        const isMessage = isSubscribed && type === '*' && length >= 2
        if (!isMessage && (replies > commands || (isSubscribed && type !== '-'))) return 'it sent an unsolicited reply'
      } else if (this.#open.length === 1 && this.#elements++ < 2 && isSubscribed && (type !== '$' || !(length >= 0))) {
        return 'it sent an invalid message'
      }
      if (!this.#begin(type, length)) return 'it does not answer like Redis'
    }
    return undefined
  }

  /** Begins an element of this type and length. Returns false if no Redis sends such an element. */
  #begin(type: string | undefined, length: number): boolean {
    if (type === '$' && length >= 0) this.#awaited = length + LINE_END
    else if (type === '*' && length > 0) {
      if (length > ELEMENTS_MAX || this.#open.length === DEPTH_MAX) return false
      this.#open.push(length)
    } else if (type === '+' || type === '-' || type === ':' || ((type === '$' || type === '*') && length <= 0)) {
      this.#endElement()
    } else return false
    return true
  }

  /** Ends an element, and all arrays that are complete with it. */
  #endElement(): void {
    for (;;) {
      const missing = this.#open.pop()
      if (missing === undefined) return
      if (missing > 1) {
        this.#open.push(missing - 1)
        return
      }
    }
  }
}

const LINE_FEED = 10
const LINE_END = 2
/** The longest header line: enough for a type and a length. */
const HEADER_LENGTH = 24
/** The most elements in a reply: more than a SCAN returns, and more than the nodes of a Cluster. */
const ELEMENTS_MAX = 100_000
const DEPTH_MAX = 8
