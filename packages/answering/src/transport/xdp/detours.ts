import { formatAddress } from '@windrose/ip'

/** Why the filter has left an ordinary query to the sockets, or has guessed its next hop (`router`): the keys of its map of detours. */
export const DetourReason = { route: 0, checksum: 1, router: 2 } as const
/** The layout of a value: the source of the latest such query, and their number, which wraps around. */
export const Detour = { address: 0, family: 16, count: 20, octets: 24 } as const

/** Why the sockets answer queries of an interface. `isPartial` if AF_XDP takes others. */
export interface Bypass {
  readonly problem: string
  readonly isPartial: boolean
  /** Whether AF_XDP answers them after all, although the answers may be lost. */
  readonly isGuess?: boolean
}

/** Reports when a notable share of the queries goes past AF_XDP. A few always do, because anyone can send them. */
export class DetourWatch {
  /** The latest readings, the oldest first. Each has the count of taken queries, then that of each reason. */
  readonly #readings: (readonly number[])[] = []

  /**
   * Takes a reading, and returns the problem if too many queries go past. Call it every second, with the count of queries that AF_XDP has
   * taken, and the value for each DetourReason.
   */
  note(taken: number, detours: readonly Buffer[]): Bypass | undefined {
    const now = [taken, ...detours.map((detour) => detour.readUInt32LE(Detour.count))]
    if (this.#readings.push(now) > WINDOW_SECONDS + 1) this.#readings.shift()
    const [overXdp = 0, ...passed] = now.map((count, i) => (count - this.#readings[0]![i]!) >>> 0)
    const most = Math.max(...passed)
    if (most < NOTABLE_COUNT || most <= NOTABLE_SHARE * (overXdp + most)) return undefined
    const reason = passed.indexOf(most)
    const latest = detours[reason]!
    const octets = latest.readUInt32LE(Detour.family) === 4 ? 4 : 16
    const client = formatAddress(latest.subarray(Detour.address, Detour.address + octets))
    if (reason === DetourReason.router) {
      const problem = `the router to ${client} has no known MAC address, so answers go back the way that their queries came; see "ip route get ${client}" and "ip neighbour"`
      return { problem, isPartial: true, isGuess: true }
    }
    const problem =
      reason === DetourReason.route
        ? `answers must leave by another route than their queries came; see "ip route get ${client}"`
        : `queries arrive with unfinished or wrong checksums, the latest from ${client}; on a virtual link, turn off checksum offload at the other end`
    return { problem, isPartial: overXdp > 0 }
  }
}

const WINDOW_SECONDS = 10
const NOTABLE_COUNT = 3
const NOTABLE_SHARE = 0.1
