import type { Fleet, FoundProblem } from '@windrose/fleet'
import { awaitsFleet, isOutdated, type OpenedSources, type Served } from '@windrose/snapshot'
import { type Value, within } from '@windrose/system'
import type { Lifecycle } from './lifecycle.ts'
import type { Readiness } from './readiness.ts'

interface Core {
  readonly lifecycle: Lifecycle
  readonly fleet: Fleet
  readonly served: Served
  readonly loader: Pick<OpenedSources, 'templateCompiler' | 'zoneRenewer'>
  readonly readiness: Readiness
}

/**
 * The way from reading the stores to answering with what they had:
 *
 *   fleet.hasCaughtUp ─▶ the work of `include` ─▶ the snapshot has it all ─▶ isServed ─▶ all of `require` ─▶ `fleet.hasHeard` for good
 *
 * The first answer waits for this while a store is being read. Until a server has come this way once, it denies nothing that the
 * fleet may know: see `Unheard`.
 */
export class CatchUp {
  readonly #core: Core
  readonly #hasHeard: Value<boolean>
  readonly #works: (() => Promise<unknown>)[] = []
  readonly #lacks: (() => string | undefined)[] = []
  #isServed: boolean

  /** `hasHeard` is the one that the snapshots follow. */
  constructor(core: Core, hasHeard: Value<boolean>) {
    const { fleet, served, readiness } = core
    this.#core = core
    this.#hasHeard = hasHeard
    this.#isServed = fleet.hasCaughtUp
    // Also after an unexpected error: nothing else would end the SERVFAIL.
    fleet.onCaughtUp(() => within(core.lifecycle.clock, SERVING_MS, this.#work()).finally(() => this.#serve()))
    readiness.waitFor('fleet', () => (this.#isWithholding ? `fleet: ${this.#reason}` : undefined))
    core.lifecycle.onRunning(() => this.#report())
    served.followFiles(() => this.#report())
  }

  /** Whether this process answers with what the stores had at its start. */
  get isServed(): boolean {
    return this.#isServed
  }

  /** Adds work that begins when the stores were read, such as serving or saving what they had. Works run in turn. */
  include(work: () => Promise<unknown>): void {
    this.#works.push(work)
  }

  /** Adds a condition for having heard the fleet. `describe` continues "this server" with what it lacks. */
  require(describe: () => string | undefined): void {
    this.#lacks.push(describe)
  }

  get #lack(): string | undefined {
    if (!this.#isServed) return 'has not read a store yet'
    return this.#lacks.map((describe) => describe()).find((lack) => lack !== undefined)
  }

  get #reason(): string {
    return `this server ${this.#lack ?? 'is catching up'}, and answers SERVFAIL instead of denying what the fleet may have`
  }

  get #isWithholding(): boolean {
    return !this.#hasHeard.current && awaitsFleet(this.#core.served.configured.configuration)
  }

  async #serve(): Promise<void> {
    const { lifecycle, fleet } = this.#core
    if (lifecycle.stopping.aborted) return
    this.#isServed = true
    if (this.#hasHeard.current) return
    if (this.#lack === undefined) this.#hasHeard.set(true)
    else lifecycle.clock.after(POLL_MS, () => this.#serve())
    this.#report()
    if (this.#hasHeard.current) await fleet.noteHeard()
  }

  async #work(): Promise<void> {
    const { served, loader } = this.#core
    for (const work of this.#works) await work()
    await loader.templateCompiler.settled()
    await served.joined()
    const { copies } = served.current.compiled
    if (copies.some((copy) => isOutdated(copy, served.runTimeRecords))) await loader.zoneRenewer.renewZones()
  }

  #report(): void {
    const problem: FoundProblem = { level: 'error', subject: '', message: this.#reason }
    this.#core.fleet.problems.set('fleet_not_heard', this.#isWithholding ? [problem] : [])
  }
}

/** Hosts that keep coming, or that cannot be compiled, must not hold back the others for ever. */
const SERVING_MS = 30_000
const POLL_MS = 200
