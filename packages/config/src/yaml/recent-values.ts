/**
 * A cache whose values last at least until the running task of the thread ends, and then while something else holds them. So a thread at
 * rest has none of a user's files.
 */
export class RecentValues<Value extends object> {
  readonly #values = new Map<string, WeakRef<Value>>()
  readonly #collected = new FinalizationRegistry<string>((key) => this.get(key) ?? this.#values.delete(key))

  get(key: string): Value | undefined {
    return this.#values.get(key)?.deref()
  }

  set(key: string, value: Value): void {
    this.#values.set(key, new WeakRef(value))
    this.#collected.register(value, key)
  }
}
