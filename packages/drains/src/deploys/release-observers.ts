import type { Server } from '@windrose/core'
import type { Override } from '@windrose/overrides'
import type { Cancel } from '@windrose/system'
import { type DrainedTarget, readDrainedTarget } from '../overrides/obstacles/drained-target.ts'
import { type ReleaseFindings, ReleaseObserver } from './release-observer.ts'

/** Counts the probes of the targets whose deploys ask for it. Nothing is shared or saved: another server would begin again. */
export class ReleaseObservers {
  readonly #server: Server
  /** By the id of the drain. `askedAt` is in milliseconds of LivedClock. */
  readonly #running = new Map<string, { readonly observation: ReleaseObserver; readonly askedAt: number }>()
  #cancel: Cancel | undefined

  constructor(server: Server) {
    this.#server = server
  }

  /** Returns what the probes have shown since the first call for this drain, or since the last one with `isFirst`. */
  judge(drain: Override, target: DrainedTarget, isFirst: boolean): ReleaseFindings {
    const { fleet, host } = this.#server
    if (!this.#isInForce(drain.id)) return { unproven: [], excused: [] }
    const known = isFirst ? undefined : this.#running.get(drain.id)
    const observation = known?.observation ?? new ReleaseObserver(fleet, drain)
    this.#running.set(drain.id, { observation, askedAt: fleet.clock.now() })
    this.#cancel ??= host.clock.every(STEP_MS, () => this.#step())
    return observation.judge(target)
  }

  #step(): void {
    const { fleet, self } = this.#server
    for (const [id, { askedAt }] of this.#running)
      if (fleet.clock.now() - askedAt > UNASKED_MS || !this.#isInForce(id)) this.#running.delete(id)
    const all = this.#running
      .values()
      .map(({ observation }) => observation)
      .toArray()
    const wanted = all.flatMap((observation) => observation.step(readDrainedTarget(fleet, observation.drain.target)))
    const listener = (id: string, hasFailed: boolean): void => {
      for (const observation of all) observation.addSample(self.vantage, id, hasFailed)
    }
    fleet.prober.sample?.(wanted, all.length > 0 ? listener : undefined)
    if (all.length > 0) return
    this.#cancel?.()
    this.#cancel = undefined
  }

  #isInForce(id: string): boolean {
    return this.#server.fleet.overrides.inForce.some((override) => override.id === id)
  }
}

const STEP_MS = 1000
const UNASKED_MS = 30_000
