import { announcedOutages, type Override } from '@windrose/health'

/** The services that may fail without a page: somebody has announced their outage, or their owners have deleted them. */
export class ExpectedOutages {
  readonly #overrides: () => readonly Override[]
  /** The hosts of templates that all their sources have dropped. The sources set this, because only they know the lists. */
  deletedHosts: () => ReadonlySet<string> = () => new Set()

  constructor(overrides: () => readonly Override[]) {
    this.#overrides = overrides
  }

  get all(): ReadonlySet<string> {
    return new Set([...announcedOutages(this.#overrides()), ...this.deletedHosts()])
  }
}
