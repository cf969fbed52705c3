/** Something that can change the served state without a restart: a current value, and a notification of each change. */
export interface Source<T> {
  readonly current: T
  /** Calls `onChange` after each change of `current`. */
  follow(onChange: () => void): void
}

/** A source whose owner sets its value. */
export class Value<T> implements Source<T> {
  readonly #followers: (() => void)[] = []
  #current: T

  constructor(current: T) {
    this.#current = current
  }

  get current(): T {
    return this.#current
  }

  set(value: T): void {
    this.#current = value
    for (const onChange of this.#followers) onChange()
  }

  follow(onChange: () => void): void {
    this.#followers.push(onChange)
  }
}
