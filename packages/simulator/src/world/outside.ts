import { formatName, type Message, queryMessage, Rcode, type Rr } from '@windrose/dns'
import { type DnsClient, NoResponse } from '@windrose/dns-client'
import type { SimulatedProcess } from '../host/process.ts'
import type { Timeline } from '../host/timeline.ts'
import { type NetworkMember, OUTSIDE } from '../layout.ts'
import { FLEET } from './faults.ts'

/** What a resolver says about a name. `silent`: nothing. */
export type Resolution = readonly Rr[] | 'nxdomain' | 'servfail' | 'silent'

/** A notice that the receiver has got. `at` is on the timeline. */
export interface ReceivedNotice {
  readonly at: number
  readonly from: NetworkMember
  readonly body: object
  /** False if its sender gets no response. */
  readonly isAnswered: boolean
}

/** What the judges of notices may know of a pool. */
export interface KnownPool {
  /** Without a spare one. */
  readonly addresses: readonly string[]
  /** It also fails by what callers report, or by their silence: pushes, readiness and leases. */
  readonly hasCallers: boolean
  /** Whether callers have taken an address from a server since a time. Undefined if they may have. */
  readonly wasWithdrawn: (server: NetworkMember, address: string, since: number) => boolean | undefined
}

/** The other programs that servers talk to: their resolvers, and the receiver of notices. */
export class Outside {
  /** By name with a final dot; all others get SERVFAIL. A subject decides what a resolver says while it is `misled`. */
  readonly names: Map<string, (question: { from: NetworkMember; qtype: number; isTcp: boolean }) => Resolution> =
    new Map()
  readonly notices: ReceivedNotice[] = []
  /** The notices that did not arrive. Their senders cannot know that. */
  readonly lostNotices: ReceivedNotice[] = []
  /** Called when a notice arrives. */
  onNotice: ((notice: ReceivedNotice) => void) | undefined
  /** Whether the receiver runs beside each server, so that it also gets the notices of one that is cut off. */
  isReceiverLocal = false
  /** How long the receiver takes to confirm a notice that it has got from a server. */
  confirmMs: (from: NetworkMember) => number = () => 0
  /** A wrong check is in force, so notices no longer follow from the faults. */
  isMisconfigured = false
  /** Teams restart and drain their pools beside the faults. */
  hasRoutine = false
  /** The pools of the subject `clients`, by `service/site`. */
  readonly pools: Map<string, KnownPool> = new Map()
  /** By `service/site`: when the source of a pool last listed only addresses without a machine. No repair ends that harm. */
  readonly deadListedAt: Map<string, number> = new Map()
  readonly #timeline: Timeline

  constructor(timeline: Timeline) {
    this.#timeline = timeline
  }

  /** Each server has a resolver at its own site. */
  dnsClientOf({ member: from, network, clock, chance }: SimulatedProcess): DnsClient {
    return {
      systemResolvers: () => [{ address: '192.0.2.53', port: 53 }],
      ask: async (question): Promise<Message> => {
        const { qname, qtype, tcp: isTcp = false, timeoutMs } = question
        const isLost = network.has('unresolved', from.name) || network.has('uplink', from.name)
        const said = isLost ? 'silent' : (this.names.get(formatName(qname))?.({ from, qtype, isTcp }) ?? 'servfail')
        await clock.sleep(said === 'silent' ? timeoutMs : chance.between(1, 50))
        if (said === 'silent') throw new NoResponse(question, 'no answer')
        const rcode = said === 'nxdomain' ? Rcode.NXDOMAIN : said === 'servfail' ? Rcode.SERVFAIL : Rcode.NOERROR
        return {
          ...queryMessage({ qname, qtype, id: 0 }),
          qr: true,
          rcode,
          answers: typeof said === 'string' ? [] : said,
        }
      },
    }
  }

  async receiveNotice(process: SimulatedProcess, body: object): Promise<number | undefined> {
    const { member: from, network, clock, chance } = process
    const isReached = this.isReceiverLocal || network.reaches(from, OUTSIDE)
    const isAnswered = isReached && !network.has('unanswered', FLEET)
    const list = isReached ? this.notices : this.lostNotices
    if (process.isAlive) list.push({ at: this.#timeline.now, from, body, isAnswered })
    if (process.isAlive && isReached) this.onNotice?.(list.at(-1)!)
    await clock.sleep(
      isAnswered ? 2 * network.delayMs(from, OUTSIDE, chance) + this.confirmMs(from) : NOTICE_TIMEOUT_MS,
    )
    if (!isAnswered) throw new Error('no response')
    return this.isReceiverLocal ? undefined : network.wallMs(OUTSIDE)
  }
}

const NOTICE_TIMEOUT_MS = 10_000
