/** The part of an AbortSignal that ends probes. */
export interface ProbeSignal {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** An abort signal for probes. It is lighter than an AbortController, which makes an event and an error with a stack for each abort. */
export class ProbeAbort implements ProbeSignal {
  aborted = false
  /** A set would make a new table for each probe, which lives until the next one. */
  readonly #listeners: (() => void)[] = []

  addEventListener(_: 'abort', listener: () => void): void {
    this.#listeners.push(listener)
  }

  removeEventListener(_: 'abort', listener: () => void): void {
    const at = this.#listeners.lastIndexOf(listener)
    if (at >= 0) this.#listeners.splice(at, 1)
  }

  abort(): void {
    this.aborted = true
    for (const listener of [...this.#listeners]) listener()
  }
}
