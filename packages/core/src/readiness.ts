/** The conditions for sending queries to the server, and those that are not met yet. */
export class Readiness {
  readonly #missing = new Map<string, () => string | undefined>()

  /** Adds a condition. The server is not ready while `describe` returns a sentence, until `done` is called with the same key. */
  waitFor(key: string, describe: () => string | undefined): void {
    this.#missing.set(key, describe)
  }

  done(key: string): void {
    this.#missing.delete(key)
  }

  get ready(): boolean {
    return this.waitingFor().length === 0
  }

  /** The keys of the conditions that are not met. Unlike the sentences, they tell nothing about the installation. */
  unmetKeys(): readonly string[] {
    return [...this.#missing].flatMap(([key, describe]) => (describe() === undefined ? [] : key))
  }

  waitingFor(): readonly string[] {
    return [...this.#missing.values()].flatMap((describe) => describe() ?? [])
  }
}
