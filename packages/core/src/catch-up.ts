import { type Fleet, type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import { awaitsFleet, type FleetHearing, isCopyOutdated, type OpenedSources, type Served } from '@windrose/snapshot'
import { type Value, within } from '@windrose/system'
import { formatSpan } from '@windrose/text'
import type { Lifecycle } from './lifecycle.ts'
import type { Readiness } from './readiness.ts'

interface Core {
  readonly lifecycle: Lifecycle
  readonly fleet: Fleet
  readonly served: Served
  readonly loader: Pick<OpenedSources, 'templateCompiler' | 'zoneRenewer'>
  readonly readiness: Readiness
}

/** A condition for having heard the fleet. */
interface Requirement {
  /** Continues "this server" with what it lacks. */
  readonly lack: string | undefined
  /** Whether it lacks so much that no answer can be trusted. */
  readonly isOutdated: boolean
}

/**
 * The way from reading the stores to answering with what they had:
 *
 *   hasCaughtUp ─▶ the work of `include` ─▶ the snapshot has it all ─▶ isServed ─▶ all of `require` ─▶ `hasHeard` for good
 *
 * The first answer waits for this while a store is being read. Until a server has come this way once, it denies nothing that the
 * fleet may know: see `Unheard`.
 */
export class CatchUp {
  readonly #core: Core
  readonly #hearing: Value<FleetHearing>
  readonly #works: (() => Promise<unknown>)[] = []
  readonly #requirements: Requirement[] = []
  #isServed: boolean

  /** `hearing` is the one that the snapshots follow. */
  constructor(core: Core, hearing: Value<FleetHearing>) {
    const { fleet, served, readiness } = core
    this.#core = core
    this.#hearing = hearing
    this.#isServed = fleet.replication.hasCaughtUp
    // Also after an unexpected error: nothing else would end the SERVFAIL.
    fleet.replication.onCaughtUp(() =>
      within(core.lifecycle.clock, SERVING_MS, this.#work()).finally(() => this.#serve()),
    )
    readiness.waitFor('fleet', () => (this.#isWithholding ? `fleet: ${this.#reason}` : undefined))
    core.lifecycle.onRunning(() => this.#report())
    served.followFiles(() => this.#report())
  }

  /** Whether this process answers with what the stores had at its start. */
  get isServed(): boolean {
    return this.#isServed
  }

  /** Why the first answer waits even for stores that seem lost, if so. A running server saves its state every five minutes. */
  get oldState(): string | undefined {
    const { clock, replication } = this.#core.fleet
    const { currentAt } = replication
    const ageMs = currentAt === undefined ? 0 : clock.timeMs() - currentAt
    return ageMs < OLD_MS ? undefined : `the saved state is ${formatSpan(ageMs)} old`
  }

  /** Adds work that begins when the stores were read, such as serving or saving what they had. Works run in turn. */
  include(work: () => Promise<unknown>): void {
    this.#works.push(work)
  }

  require(requirement: Requirement): void {
    this.#requirements.push(requirement)
  }

  get #lack(): string | undefined {
    if (!this.#isServed) return 'has not read a store yet'
    return this.#requirements.map(({ lack }) => lack).find((lack) => lack !== undefined)
  }

  get #reason(): string {
    const when = this.#hearing.current === 'outdated' ? 'to every query' : 'instead of denying what the fleet may have'
    return `this server ${this.#lack ?? 'is catching up'}, and answers SERVFAIL ${when}`
  }

  get #isWithholding(): boolean {
    return this.#hearing.current !== 'heard' && awaitsFleet(this.#core.served.configured.configuration)
  }

  async #serve(): Promise<void> {
    const { lifecycle, fleet } = this.#core
    if (lifecycle.stopping.aborted) return
    this.#isServed = true
    if (this.#hearing.current === 'heard') return
    const hearing =
      this.#lack === undefined
        ? 'heard'
        : this.#requirements.some((requirement) => requirement.isOutdated)
          ? 'outdated'
          : 'unheard'
    if (hearing !== this.#hearing.current) this.#hearing.set(hearing)
    this.#report()
    if (hearing === 'heard') {
      fleet.replication.noteHeard()
      await fleet.save()
    } else lifecycle.clock.after(POLL_MS, () => this.#serve())
  }

  async #work(): Promise<void> {
    const { served, loader } = this.#core
    for (const work of this.#works) await work()
    await loader.templateCompiler.settled()
    await served.joined()
    const { copies } = served.current.compiled
    if (copies.some((copy) => isCopyOutdated(copy, served.runTimeRecords))) await loader.zoneRenewer.renewZones()
  }

  #report(): void {
    const problem: FoundProblem = { level: 'error', subject: '', about: THIS_SERVER, message: this.#reason }
    this.#core.fleet.problems.set('fleet_not_heard', this.#isWithholding ? [problem] : [])
  }
}

/** Hosts that keep coming, or that cannot be compiled, must not hold back the others for ever. */
const SERVING_MS = 30_000
const OLD_MS = 2 * 86_400_000
const POLL_MS = 200
