/** The part of an AbortSignal that ends probes. */
export interface ProbeSignal {
  readonly aborted: boolean
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}

/** In Node 20 each AbortSignal has a hidden class of its own. Thousands of them overflow V8's caches, which slows the whole thread. */
export class ProbeAbort implements ProbeSignal {
  aborted = false
  readonly #listeners = new Set<() => void>()

  addEventListener(_: 'abort', listener: () => void): void {
    this.#listeners.add(listener)
  }

  removeEventListener(_: 'abort', listener: () => void): void {
    this.#listeners.delete(listener)
  }

  abort(): void {
    this.aborted = true
    for (const listener of this.#listeners) listener()
  }
}
