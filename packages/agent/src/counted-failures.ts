import type { Cancel, Timing } from '@windrose/system'

/**
 * The targets whose counted probe has failed. Servers measure for how long a target is among them, so each failure must stay for
 * one interval. A timeout is known seconds later than a success, so the success that ends it waits as long.
 */
export class CountedFailures {
  readonly #clock: Timing
  readonly #onChange: (id: string) => void
  readonly #failures = new Map<string, { readonly lateMs: number; cancelEnd?: Cancel }>()

  constructor(clock: Timing, onChange: (id: string) => void) {
    this.#clock = clock
    this.#onChange = onChange
  }

  has(id: string): boolean {
    return this.#failures.has(id)
  }

  /** Records the result of a counted probe. */
  take(id: string, hasFailed: boolean, durationMs: number): void {
    const known = this.#failures.get(id)
    if (hasFailed) {
      known?.cancelEnd?.()
      this.#failures.set(id, { lateMs: known?.lateMs ?? durationMs })
      if (known === undefined) this.#onChange(id)
    } else if (known !== undefined) {
      known.cancelEnd ??= this.#clock.after(Math.max(0, known.lateMs - durationMs), () => {
        this.#failures.delete(id)
        this.#onChange(id)
      })
    }
  }

  forget(id: string): void {
    this.#failures.get(id)?.cancelEnd?.()
    this.#failures.delete(id)
  }

  stop(): void {
    for (const id of this.#failures.keys()) this.forget(id)
  }
}
