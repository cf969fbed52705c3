import { randomInt } from 'node:crypto'
import { composeMessage, HEADER_OCTETS, queryMessage, ROOT, Rtype } from '@windrose/dns'
import { exchangeUdp, splitServerAddress } from '@windrose/dns-client'

/**
 * Why the control servers are queried: a target would be down but for their answer, or a cut seems over (verdict); one has just
 * failed or recovered (change); targets are still down (trouble); or this agent is cut off (cut).
 */
export type ControlReason = 'verdict' | 'change' | 'trouble' | 'cut'

/**
 * Decides which control servers (DNS servers outside) are queried, and when, to find out whether the network works. Times are
 * milliseconds of one clock.
 */
export class ControlRounds {
  /** The control servers that have ever answered. */
  readonly answered: Set<string>
  /** The control servers, in the order in which they are queried. */
  #control: readonly string[] = []
  #asked: readonly string[] = []
  #askedAt = Number.NEGATIVE_INFINITY
  #budget = BUDGET

  constructor(answered: readonly string[] = []) {
    this.answered = new Set(answered)
  }

  get isEmpty(): boolean {
    return this.#control.length === 0
  }

  /** Whether there are control servers, but none has ever answered. Their silence then proves nothing. */
  get isUntested(): boolean {
    return !this.isEmpty && !this.#control.some((address) => this.answered.has(address))
  }

  /** The first few control servers, unless none has ever answered. */
  listFirst(): readonly string[] {
    return this.isUntested ? [] : this.#control.slice(0, ASKED_MAX)
  }

  set(control: readonly string[]): void {
    if ([...control].sort().join() !== [...this.#control].sort().join()) this.#control = control
  }

  /** Starts a round if one is due. Returns the control servers to query, one after another until one answers. */
  begin(need: ControlReason | undefined, now: number): readonly string[] {
    // Until a control server has answered once, query them regularly. Otherwise a failure could mean that they never answer at
    // all.
    const everyMs = need === undefined ? (this.isUntested ? LEARN_MS : Number.POSITIVE_INFINITY) : EVERY_MS[need]
    const waitedMs = now - this.#askedAt
    const budget = Math.min(BUDGET, this.#budget + waitedMs / EARN_MS)
    if (this.isEmpty || waitedMs < everyMs || (budget < 1 && need !== 'verdict')) return []
    this.#budget = Math.max(0, budget - 1)
    this.#askedAt = now
    this.#asked = this.#control.slice(0, ASKED_MAX)
    return this.#asked
  }

  /**
   * Ends a round and returns whether the network works. `answered` is the control server that answered, undefined if none did. No
   * answer counts as a network failure only if one of them has ever answered, because a firewall may block DNS.
   */
  end(answered: string | undefined): boolean {
    if (answered !== undefined) this.answered.add(answered)
    const silent = answered === undefined ? this.#asked : this.#asked.slice(0, this.#asked.indexOf(answered))
    // First those that have answered before, because only they decide. Among these, first those that answered this time.
    const rank = (address: string) => (this.answered.has(address) ? 0 : 2) + (silent.includes(address) ? 1 : 0)
    this.#control = [...this.#control].sort((a, b) => rank(a) - rank(b))
    return (
      answered !== undefined || !this.#control.some((address) => silent.includes(address) && this.answered.has(address))
    )
  }
}

const ASKED_MAX = 3
/** Limits the average to one round in 10 s. Unused rounds are saved. Errors that take nothing down can use them up, so a verdict needs none. */
const EARN_MS = 10_000
const BUDGET = 100
const EVERY_MS: Readonly<Record<ControlReason, number>> = { verdict: 1000, change: 1000, trouble: 20_000, cut: 10_000 }
/** Interval while there are no failures and no control server has ever answered. */
const LEARN_MS = 600_000

/**
 * Whether a DNS server answers within the time limit. Any response to the query for the root's NS records counts. `address` is
 * `ADDRESS:PORT`, with IPv6 in brackets.
 */
export function askControl(address: string, timeoutMs: number): Promise<boolean> {
  const { edns: _, ...query } = queryMessage({ qname: ROOT, qtype: Rtype.NS, id: randomInt(65_536) })
  return exchangeUdp(splitServerAddress(address), {
    compose: () => composeMessage(query),
    // Even a truncated response shows that the way is open.
    read: (octets) => (octets.length >= HEADER_OCTETS && octets.readUInt16BE() === query.id) || undefined,
    waitsMs: [timeoutMs],
  }).catch(() => false)
}
