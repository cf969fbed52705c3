/**
 * How full sites share their clients: by site index, in parts of WHOLE. If all are WHOLE, policy alone decides. On shared memory:
 * after a change the writer must move the epoch of every service with `capacity`, or threads go on using cached answers.
 */
export interface SiteShares {
  /** Of the clients that prefer the site: the part that it keeps. */
  readonly keeps: Uint16Array
  /** Of the clients that other sites pass on to this one: the part that it takes. */
  readonly takes: Uint16Array
}

/** The share of a site that keeps or takes all clients, in `SiteShares`. */
export const WHOLE_SHARE = 65535

/** Every site keeps and takes all. */
export function createSiteShares(sites: number): SiteShares {
  const create = (): Uint16Array => new Uint16Array(new SharedArrayBuffer(sites * 2)).fill(WHOLE_SHARE)
  return { keeps: create(), takes: create() }
}
