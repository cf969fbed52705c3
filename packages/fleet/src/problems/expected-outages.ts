import { announcedOutages, compileTarget, type Override } from '@windrose/overrides'
import { isFullDrain } from '@windrose/text'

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

  /** Whether a site is drained as a whole, so that its machines may be switched off. Nobody does that for a drill, or after an alert. */
  isUnderWork(site: string): boolean {
    return this.#overrides().some(
      (override) =>
        override.target.kind === 'site' &&
        isFullDrain(override) &&
        (override.drill ?? override.alerts) === undefined &&
        compileTarget(override.target, () => undefined)({ service: '', site, endpoint: '' }),
    )
  }
}
