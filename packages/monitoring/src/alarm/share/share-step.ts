/**
 * The failed shares (A9) of the last few seconds. One step is noisy, because it has about one probe of each address: add up
 * `share * elapsedMs`. There are no steps while the server starts or is cut off.
 */
export interface ShareStep {
  readonly elapsedMs: number
  /** By name. A service without checks, or without their results, is missing. The next step changes this map in place. */
  readonly services: ReadonlyMap<string, ServiceShare>
  /** The services that may differ from the previous step, or have gone. A healthy fleet has none. */
  readonly changed: ReadonlySet<string>
}

/** The failed share of one service in one step. */
export interface ServiceShare {
  /** Of the requests of all clients, from 0 to 1. Empty answers fail too. */
  readonly share: number
  /** Of the same requests: those that the service of `on_all_down` serves. They do not fail. */
  readonly lastResort: number
  /** Whether an override announces the outage of this service. */
  readonly isAnnounced: boolean
  /** By name. A site without results is missing. */
  readonly sites: ReadonlyMap<string, SiteFailedShare>
}

/** The failed shares of one site of a service. */
export interface SiteFailedShare {
  /** The share that would fail without steering, if clients used all addresses of the service at this site. */
  readonly own: number
  /** The part of the service's share that fails at this site. */
  readonly caused: number
}
