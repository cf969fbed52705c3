import type { Clock } from '@windrose/system'
import { type Problems, THIS_SERVER } from '../problems/problems.ts'
import type { SavedFleet } from './make-saved-fleet.ts'

interface Sources {
  readonly save: (state: SavedFleet) => Promise<void>
  readonly clock: Clock
  /** Milliseconds of LivedClock. */
  readonly now: () => number
  /** Makes the present state in short steps. */
  readonly state: () => Generator<void, SavedFleet>
  readonly problems: Problems
}

/** Writes the state file: soon after a change, otherwise every five minutes. */
export class StateSaver {
  readonly #sources: Sources
  #savedAt = 0
  #hasMinorChange = false
  #hasVerdictChange = false
  #savedShares: unknown
  #marks = ''
  #last: Promise<void> = Promise.resolve()
  /** The next write, which starts after `#last`. */
  #next: Promise<void> | undefined

  constructor(sources: Sources) {
    this.#sources = sources
  }

  /** The present state, made without a pause. */
  get state(): SavedFleet {
    const steps = this.#sources.state()
    for (;;) {
      const { done, value } = steps.next()
      if (done) return value
    }
  }

  /** Notes a change that a restart must not lose. */
  noteMinorChange(): void {
    this.#hasMinorChange = true
  }

  /** Notes a change that not even a crash may lose. If very many come in a row, the next beat writes them. */
  noteVerdictChange(): void {
    this.#hasVerdictChange = true
    if (this.#sources.now() - this.#savedAt >= VERDICT_CHANGE_MS) void this.save()
  }

  /** Call it at every beat, with the present shares of full sites and the marks of the fleet's zones. */
  beat(shares: unknown, marks: readonly string[]): void {
    // A server that crashes, and starts with other zones, finds its fleet only by the saved marks.
    this.#hasVerdictChange ||= marks.join() !== this.#marks
    this.#marks = marks.join()
    const agoMs = this.#sources.now() - this.#savedAt
    const hasChanged = this.#hasMinorChange || shares !== this.#savedShares
    if (this.#hasVerdictChange || agoMs >= (hasChanged ? SAVE_MS : IDLE_SAVE_MS)) void this.save()
  }

  /**
   * Resolves when the present state is in the state file, or cannot be written. A disk may take a second, so all calls during a
   * write share the next one.
   */
  save(): Promise<void> {
    this.#next ??= this.#last.then(() => {
      this.#next = undefined
      this.#last = this.#write()
      return this.#last
    })
    return this.#next
  }

  async #write(): Promise<void> {
    const { clock, now, problems, save, state: read } = this.#sources
    this.#savedAt = now()
    // Changes from here on belong to the next write.
    this.#hasMinorChange = false
    this.#hasVerdictChange = false
    const steps = read()
    let step = steps.next()
    while (!step.done) {
      await clock.sleep(0)
      step = steps.next()
    }
    const state = step.value
    try {
      await save(state)
      this.#savedShares = state.shares
      problems.set('state_not_saved', [])
    } catch (error) {
      this.#hasMinorChange = true
      const message = `state file not written: ${(error as Error).message}; overrides and verdicts would not survive a restart`
      problems.set('state_not_saved', [{ level: 'error', subject: '', about: THIS_SERVER, message }])
    }
  }
}

const VERDICT_CHANGE_MS = 100
const SAVE_MS = 10_000
const IDLE_SAVE_MS = 300_000
