import type { Timing } from '@windrose/system'

/**
 *   urgent   its result may change a verdict
 *   cheap    a routine probe
 *   costly   a routine probe with a TLS handshake
 */
export type Lane = 'urgent' | 'cheap' | 'costly'

/**
 * Starts probes, a few in each turn of the event loop. So the thread reads the responses to some before it starts more, and a
 * prober that is short of time is late, but lets nothing time out. Urgent probes get three quarters of the starts.
 */
export class StartQueue {
  readonly #clock: Timing
  readonly #isCongested: () => boolean
  readonly #lanes: Readonly<Record<Lane, Set<() => void>>> = { urgent: new Set(), cheap: new Set(), costly: new Set() }
  #starts = 0
  #isYielding = false

  /** Costly probes wait while `isCongested`. */
  constructor(clock: Timing, isCongested: () => boolean) {
    this.#clock = clock
    this.#isCongested = isCongested
  }

  /** Whether probes wait for their handshakes. The congestion ends for a moment with each handshake, so a long line counts too. */
  get isBehind(): boolean {
    return this.#lanes.costly.size > (this.#isCongested() ? 0 : STARTS_IN_A_TURN)
  }

  /** Usually calls `start` at once. */
  add(start: () => void, lane: Lane): void {
    this.#lanes[lane].add(start)
    this.admit()
  }

  delete(start: () => void): void {
    for (const lane of ORDER) this.#lanes[lane].delete(start)
  }

  /** Call it when the congestion may be over. */
  admit(): void {
    while (!this.#isYielding) {
      const order = this.#starts % 4 !== 3 ? ORDER : this.#starts % 8 === 3 ? CHEAP_FIRST : COSTLY_FIRST
      const lane = order.find((one) => this.#lanes[one].size > 0 && (one !== 'costly' || !this.#isCongested()))
      if (lane === undefined) return
      const [start] = this.#lanes[lane]
      this.#lanes[lane].delete(start!)
      if (++this.#starts % STARTS_IN_A_TURN === 0) this.#yield()
      start!()
    }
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
