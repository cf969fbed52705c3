import type { ProbeResult, ProbeTarget, SampleOutcome } from '@windrose/health'
import type { Clock } from '@windrose/system'
import { TokenBucket } from './token-bucket.ts'

/** The options of `Uplink`. */
export interface UplinkOptions {
  readonly clock: Clock
  readonly vantage: string | undefined
  /** A few control servers. Empty if none has ever answered, or while the prober is cut off. */
  readonly listControls: () => readonly string[]
  readonly askControl: (address: string, timeoutMs: number) => Promise<boolean>
  /** The time that this process has lost to pauses since its start. */
  readonly lostMs: () => number
  /** Called when the uplink has begun to lose packets. */
  readonly onLossy: () => void
}

/**
 * Finds out whether a vantage loses a share of the packets on all its paths to the outside. It may then be the broken side, so its timeouts
 * are no evidence against another site (C15). See docs/decisions/a-vantage-may-be-the-broken-side.md.
 *
 * After a probe of another site was late, it sends a few queries to the control servers. If each loses a share too, the uplink is lossy,
 * unless two sites are reached without any loss. If no query is answered at all, the connectivity test decides.
 */
export class Uplink {
  readonly #options: UplinkOptions
  readonly #tests = new TokenBucket(TESTS_BURST, TEST_MS)
  /** For the targets whose latest probe has failed: whether it has timed out. */
  readonly #timedOut = new Map<string, boolean>()
  /** While the control servers lose packets: the samples of each site that have passed in a row. */
  readonly #passes = new Map<string, number>()
  #losesUntil = Number.NEGATIVE_INFINITY
  #testedAt = Number.NEGATIVE_INFINITY
  #cleanAt = Number.NEGATIVE_INFINITY
  /** The share of the queries that were answered lately. */
  #answeredShare = 1
  #isTesting = false

  constructor(options: UplinkOptions) {
    this.#options = options
  }

  /** Whether all paths to the outside lose packets. */
  get isLossy(): boolean {
    // One clean site may be this vantage's own, whatever its name.
    return this.#losesControls && [...this.#passes.values()].filter((passes) => passes >= CLEAN_PASSES).length < 2
  }

  get #losesControls(): boolean {
    return this.#options.clock.monotonicMs() < this.#losesUntil
  }

  /** Whether a probe of a target takes the way out. Only the name of the vantage tells at which site it stands. */
  leadsOut({ site }: ProbeTarget): boolean {
    return site !== undefined && site !== this.#options.vantage
  }

  /** Notes the result of any probe. */
  seeResult(target: ProbeTarget, { outcome, durationMs }: ProbeResult): void {
    if (outcome === 'failure') this.#timedOut.set(target.id, durationMs >= target.check.timeoutMs)
    else this.#timedOut.delete(target.id)
  }

  /** Notes a sample, and returns whether it counts. A response with an error always does. */
  weighSample(target: ProbeTarget, sample: SampleOutcome): boolean {
    const { id, site } = target
    const isLost = sample === 'stalled' || (sample === 'failed' && this.#timedOut.get(id) === true)
    if (site !== undefined && this.#losesControls)
      this.#passes.set(site, isLost ? 0 : (this.#passes.get(site) ?? 0) + 1)
    if (isLost) this.suspect(target)
    return !isLost || !this.leadsOut(target) || !this.isLossy
  }

  /**
   * For how long a target must be silent to be down, if its latest probe may have been lost on this side; else 0. A running test is awaited,
   * unless one was just clean.
   */
  silenceMs(target: ProbeTarget): number {
    const isOpen = this.#isTesting && this.#options.clock.monotonicMs() - this.#cleanAt > TEST_MS
    if (!this.#timedOut.get(target.id) || !this.leadsOut(target) || !(this.isLossy || isOpen)) return 0
    return this.#answeredShare < HEAVY_BELOW ? HEAVY_SILENCE_MS : TOTAL_SILENCE_MS
  }

  /** Call it when a target is in doubt. One that responds with errors is no reason for a test. */
  suspect(target: ProbeTarget): void {
    if (!this.#losesControls && this.leadsOut(target) && this.#timedOut.get(target.id) !== false)
      void this.#test(GAP_MS)
  }

  /** Repeats the test while packets are lost. Call it about once a second. */
  poll(): void {
    if (this.#losesControls) void this.#test(TEST_MS)
  }

  forget(id: string): void {
    this.#timedOut.delete(id)
  }

  async #test(gapMs: number): Promise<void> {
    const { clock, listControls, askControl, lostMs, onLossy } = this.#options
    const now = clock.monotonicMs()
    if (this.#isTesting || now - this.#testedAt < gapMs) return
    const controls = listControls()
    if (controls.length === 0 || !this.#tests.tryTake(now)) return
    this.#isTesting = true
    this.#testedAt = now
    const lostBefore = lostMs()
    const queries = await Promise.all(
      Array.from({ length: QUERIES * controls.length }, async (_, i) => {
        const control = controls[i % controls.length]!
        await new Promise<void>((resolve) => clock.after(Math.round((i * SPACING_MS) / controls.length), resolve))
        return { control, isAnswered: await askControl(control, TIMEOUT_MS) }
      }),
    )
    this.#isTesting = false
    if (lostMs() - lostBefore > TIMEOUT_MS / 2) return
    const wasClean = !this.#losesControls
    const loss = readLoss(queries)
    const share = queries.filter(({ isAnswered }) => isAnswered).length / queries.length
    this.#answeredShare = wasClean ? share : (3 * this.#answeredShare + share) / 4
    if (loss === 'clean') this.#cleanAt = now
    if (loss === 'clean' || loss === 'silent') return
    this.#losesUntil = now + (wasClean && loss === 'edge' ? EDGE_MS : LOSSY_MS)
    if (!wasClean) return
    this.#passes.clear()
    onLossy()
  }
}

/**
 * Reads the queries of a test, in their order. A server that answers none of them is down, and does not count.
 *
 *   clean    at most one was lost, or some server has answered all
 *   share    some were lost between others that were answered
 *   edge     the answers end or begin in the middle: perhaps a cut does
 *   silent   none was answered
 */
export function readLoss(
  queries: readonly { readonly control: string; readonly isAnswered: boolean }[],
): 'clean' | 'share' | 'edge' | 'silent' {
  const living = new Set(queries.flatMap(({ control, isAnswered }) => (isAnswered ? control : [])))
  const answers = queries.flatMap(({ control, isAnswered }) => (living.has(control) ? isAnswered : []))
  if (answers.length === 0) return 'silent'
  const losing = new Set(queries.flatMap(({ control, isAnswered }) => (isAnswered ? [] : control)))
  if (!living.isSubsetOf(losing) || answers.filter((isAnswered) => !isAnswered).length < 2) return 'clean'
  return answers.filter((isAnswered, i) => i > 0 && isAnswered !== answers[i - 1]).length < 2 ? 'edge' : 'share'
}

/** The queries of one test to each server. If a quarter of the packets is lost each way, nine tests in ten show it. */
const QUERIES = 7
const SPACING_MS = 70
const TIMEOUT_MS = 1000
/** Tests are on average at least so far apart, and never nearer than GAP_MS. */
const TEST_MS = 10_000
const GAP_MS = 2000
const TESTS_BURST = 5
/** For how long a test with losses makes the uplink lossy. A first edge may be a cut, and counts only until the next test. */
const LOSSY_MS = 6 * TEST_MS
const EDGE_MS = 1.5 * TEST_MS
/** A living target has answered one of ten probes by then, or of fifty if the uplink loses most packets. */
const TOTAL_SILENCE_MS = 20_000
const HEAVY_SILENCE_MS = 120_000
const HEAVY_BELOW = 0.4
/** The samples in a row that prove a path clean. With a tenth of the packets lost, one run in seventy is so long. */
const CLEAN_PASSES = 20
