import { within } from '@windrose/system'
import type { OtherSites } from './other-sites.ts'
import type { ProberHost } from './prober-types.ts'
import type { Reporter } from './reporter.ts'

interface ConnectivityOptions {
  readonly host: Pick<ProberHost, 'clock' | 'askControl'>
  readonly reporter: Pick<Reporter, 'beginRound' | 'endRound' | 'isUntested'>
  /** The time that this process has lost to pauses since its start. */
  readonly lostMs: () => number
  readonly askOtherSites: () => OtherSites
  /** Called when a round has told the reporter its result. */
  readonly onEnd: () => void
}

/** Finds out whether a prober is cut off. It asks the control servers in turn, and after the first silence other sites too. */
export class ConnectivityTest {
  readonly #options: ConnectivityOptions
  #isAsking = false
  #isStopped = false

  constructor(options: ConnectivityOptions) {
    this.#options = options
  }

  /** Runs a round, if one is due. */
  async run(): Promise<void> {
    const { host, reporter, lostMs, askOtherSites, onEnd } = this.#options
    const { clock } = host
    const controls = this.#isAsking ? [] : reporter.beginRound(clock.monotonicMs())
    if (controls.length === 0) return
    this.#isAsking = true
    const lostBefore = lostMs()
    let answered: string | undefined
    let sites: OtherSites | undefined
    const endsAt = clock.monotonicMs() + TRIES * TIMEOUT_MS
    for (let i = 0; i < TRIES && answered === undefined && !sites?.haveResponded && !this.#isStopped; i++) {
      if (i === 1 && !reporter.isUntested) sites = askOtherSites()
      const control = controls[i % controls.length]!
      if (await host.askControl(control, TIMEOUT_MS)) answered = control
    }
    // A firewall can make the queries fail at once. The other sites still get the time of a round.
    const leftMs = endsAt - clock.monotonicMs()
    if (answered === undefined && sites?.haveResponded === false && leftMs > 0 && !this.#isStopped)
      await within(clock, leftMs, sites.ended)
    sites?.stop()
    this.#isAsking = false
    // After a pause of this process, answers may have been missed. The next round decides.
    if (this.#isStopped || (answered === undefined && lostMs() - lostBefore > TIMEOUT_MS)) return
    reporter.endRound(answered, clock.monotonicMs(), sites?.haveResponded)
    onEnd()
  }

  /** Drops the result of a round that is under way. */
  stop(): void {
    this.#isStopped = true
  }
}

const TRIES = 3
const TIMEOUT_MS = 1000
