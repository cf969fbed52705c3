import { announcedOutages, type Override } from '@windrose/overrides'

/** The services that may fail without a page: somebody has announced their outage, or their owners do not expect them to work. */
export class ExpectedOutages {
  readonly #overrides: () => readonly Override[]
  /** The hosts of templates that are being deleted, or are still starting. The sources set this, because only they know the lists. */
  idleHosts: () => ReadonlySet<string> = () => new Set()
  /** The hosts of templates that have just been deleted at a site, as `host/site`. The sources set this too. */
  deletedPools: () => ReadonlySet<string> = () => new Set()

  constructor(overrides: () => readonly Override[]) {
    this.#overrides = overrides
  }

  get all(): ReadonlySet<string> {
    return new Set([...announcedOutages(this.#overrides()), ...this.idleHosts()])
  }
}
