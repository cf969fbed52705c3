import { hasHad, REJOIN_MS, type SourceMoment } from '../../evidence/connectivity.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { type NetworkMember, OUTSIDE } from '../../layout.ts'
import { brokenBy, type Exception } from '../../ruling.ts'
import { CALL_MS, call, type Request } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { Claim } from './pool.ts'

/** What a caller wants a list, or a single endpoint, to be. */
export interface Wish {
  readonly addresses: readonly string[]
  /** With `force`, or by name. */
  readonly isForced?: boolean
  /** It replaces only what its server knows, as the deletion of an RRset does. */
  readonly isRelative?: boolean
}

/** One write that a caller has sent. */
export interface Write extends Wish {
  readonly sentAt: number
  /** It has taken effect by then, or never will. */
  doneAt: number
  isAcknowledged: boolean
  /** Whether this write or an earlier one has got its time from a wrong clock. */
  readonly isSkewed: boolean
  /** The writes that its server surely knew. */
  readonly knew: ReadonlySet<Write>
  /** Since when each server surely knows it. */
  readonly knownAt: Map<ServerMachine, number>
}

/** What the caller has learnt about a write. */
export type WriteOutcome = 'acknowledged' | 'refused' | 'unknown'

/** The time in which a write reaches a server that hears its writer. */
export const SPREAD_MS = 5000

/** All writes to one thing, and which of them each server must know by now (S4). */
export class WriteLedger {
  writes: readonly Write[] = []

  /** Notes a write that is being sent. */
  async record(
    world: World,
    server: ServerMachine,
    from: NetworkMember,
    wish: Wish,
    sent: Promise<WriteOutcome>,
  ): Promise<void> {
    const { network, timeline } = world
    if (!server.process?.isAlive || !network.reaches(from, server.member)) return
    const write: Write = {
      ...wish,
      sentAt: timeline.now,
      doneAt: Number.POSITIVE_INFINITY,
      isAcknowledged: false,
      isSkewed: false,
      knew: new Set(this.writes.filter(({ knownAt }) => knownAt.has(server))),
      knownAt: new Map(),
    }
    this.writes = [...this.writes, write]
    const outcome = await sent
    const isSkewed = hasHad(world, 'clock', server.name, CALL_MS) || this.writes.some((earlier) => earlier.isSkewed)
    const lateMs = outcome === 'unknown' && hasHad(world, 'starved', server.name, CALL_MS) ? STARVED_MS : 0
    Object.assign(write, { isSkewed, doneAt: timeline.now + lateMs, isAcknowledged: outcome === 'acknowledged' })
    if (outcome === 'acknowledged') write.knownAt.set(server, timeline.now)
    if (outcome === 'refused') this.writes = this.writes.filter((earlier) => earlier !== write)
  }

  /** ES3: a write that reached no other server before its server lost its disk is lost. */
  spread({ world: { servers }, hearing, now }: SourceMoment): void {
    for (const { knownAt } of this.writes) {
      for (const server of hearing.forgetful) knownAt.delete(server)
      if (knownAt.size === servers.length) continue
      for (const [knower, since] of knownAt) {
        if (now - since < SPREAD_MS) continue
        for (const server of servers) {
          if (!knownAt.has(server) && now - hearing.sureSince(knower, server) >= REJOIN_MS) knownAt.set(server, now)
        }
      }
    }
  }

  /** The writes that may be in force at a server. Empty if it may not know any. */
  candidates(server: ServerMachine): readonly Write[] {
    const known = this.writes.filter(({ knownAt }) => knownAt.has(server)).slice(-LATEST)
    return known.length === 0 ? [] : this.writes.filter((write) => !known.some((later) => replaces(later, write)))
  }

  claim(server: ServerMachine, address: string): Claim | Exception {
    if (!this.writes.some(({ addresses }) => addresses.includes(address))) return 'removed'
    const candidates = this.candidates(server)
    const listing = candidates.filter(({ addresses }) => addresses.includes(address))
    if (candidates.length === 0) return 'ES1'
    if (listing.length === candidates.length) return 'listed'
    if (listing.length > 0) return candidates.every(({ knownAt }) => knownAt.has(server)) ? 'ES12' : 'ES1'
    return candidates.every(({ isForced }) => isForced) ? 'removed' : 'dropped'
  }

  /** Whether a write with `force` or by name may have taken effect after this time. */
  isForcedAfter(time: number): boolean {
    return this.writes.some(({ isForced, doneAt }) => isForced && doneAt >= time)
  }
}

/** Older writes seldom replace anything that these do not. */
const LATEST = 3
/** A starved server may take a request after its caller has given up. */
const STARVED_MS = 10_000

/** ES12: of two writes that did not know of each other, the later one by the clocks counts. */
function replaces(later: Write, write: Write): boolean {
  return later.knew.has(write) || (later.sentAt > write.doneAt && !later.isSkewed && !later.isRelative)
}

/** Sends a request that is in order, so no server may call it wrong. */
export async function send(
  world: World,
  server: ServerMachine,
  request: Request,
  from: NetworkMember = OUTSIDE,
): Promise<WriteOutcome> {
  const response = await call(world, server, request, from)
  if (response === undefined || response.status >= 500) return 'unknown'
  const flaw =
    response.status >= 300 &&
    `${server.name} refuses ${request.method} ${request.path}: ${JSON.stringify(response.body)}`
  world.rule('S4 write', brokenBy(flaw))
  return flaw ? 'refused' : 'acknowledged'
}
