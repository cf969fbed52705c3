import type { Timing } from '@windrose/system'
import type { TargetOwner } from './owner-counts.ts'

/**
 * The priority of a waiting probe. `urgent`: its result may change a verdict. `cheap`: a routine probe. `costly`: a routine probe with a
 * TLS handshake.
 */
export type Lane = 'urgent' | 'cheap' | 'costly'

/** The waiting probes of one owner, and how many it has started. */
interface Line {
  readonly lanes: Readonly<Record<Lane, Set<() => void>>>
  starts: number
}

/**
 * Starts probes, a few in each turn of the event loop. So the thread reads the responses to some before it starts more, and a
 * prober that is short of time is late, but lets nothing time out. Owners take turns (T8), and urgent probes get three quarters of
 * their owner's starts.
 */
export class StartQueue {
  readonly #clock: Timing
  readonly #isCongested: (owner: TargetOwner) => boolean
  readonly #hasRoom: () => boolean
  /** The waiting probes by owner, in the order of their turns. */
  readonly #lines = new Map<TargetOwner, Line>()
  #starts = 0
  #isYielding = false

  /** The costly probes of an owner wait while it `isCongested`, and all probes wait until there is room. */
  constructor(clock: Timing, isCongested: (owner: TargetOwner) => boolean, hasRoom: () => boolean = () => true) {
    this.#clock = clock
    this.#isCongested = isCongested
    this.#hasRoom = hasRoom
  }

  /** Whether probes wait for their handshakes. The congestion ends for a moment with each handshake, so a long line counts too. */
  get isBehind(): boolean {
    let waiting = 0
    for (const [owner, { lanes }] of this.#lines) {
      if (lanes.costly.size > 0 && this.#isCongested(owner)) return true
      waiting += lanes.costly.size
    }
    return waiting > STARTS_IN_A_TURN
  }

  hasWaiting(owner: TargetOwner): boolean {
    const lanes = this.#lines.get(owner)?.lanes
    return lanes !== undefined && ORDER.some((lane) => lanes[lane].size > 0)
  }

  /** Queues a probe. Usually `start` is called at once. */
  add(start: () => void, lane: Lane, owner?: TargetOwner): void {
    this.#lines
      .getOrInsertComputed(owner, () => ({
        lanes: { urgent: new Set(), cheap: new Set(), costly: new Set() },
        starts: 0,
      }))
      .lanes[lane].add(start)
    this.admit()
  }

  delete(start: () => void): void {
    for (const { lanes } of this.#lines.values()) for (const lane of ORDER) lanes[lane].delete(start)
  }

  /** Starts waiting probes. Call it when the congestion may be over, or when there may be room. */
  admit(): void {
    while (!this.#isYielding) {
      const start = this.#take()
      if (start === undefined) return
      if (++this.#starts % STARTS_IN_A_TURN === 0) this.#yield()
      start()
    }
  }

  #take(): (() => void) | undefined {
    for (const [owner, line] of this.#lines) {
      const { lanes, starts } = line
      const order = starts % 4 !== 3 ? ORDER : starts % 8 === 3 ? CHEAP_FIRST : COSTLY_FIRST
      const lane = order.find(
        (candidate) => lanes[candidate].size > 0 && (candidate !== 'costly' || !this.#isCongested(owner)),
      )
      if (lane === undefined) {
        if (lanes.costly.size === 0) this.#lines.delete(owner)
        continue
      }
      if (!this.#hasRoom()) return undefined
      const [start] = lanes[lane]
      lanes[lane].delete(start!)
      line.starts++
      this.#lines.delete(owner)
      this.#lines.set(owner, line)
      return start
    }
    return undefined
  }

  #yield(): void {
    this.#isYielding = true
    this.#clock.after(0, () => {
      this.#isYielding = false
      this.admit()
    })
  }
}

const STARTS_IN_A_TURN = 32
const ORDER: readonly Lane[] = ['urgent', 'cheap', 'costly']
const CHEAP_FIRST: readonly Lane[] = ['cheap', 'costly', 'urgent']
const COSTLY_FIRST: readonly Lane[] = ['costly', 'cheap', 'urgent']
