/**
 * A partial failure that hits each request to an address by chance, independently of the others.
 *
 *   errors     the response is an error
 *   timeouts   the connection is accepted, and no response comes
 *   silence    no packet comes back
 *   loss       `share` is that of the packets, which TCP sends again. Nothing is lost within a site
 */
export interface GrayFailure {
  readonly effect: 'errors' | 'timeouts' | 'silence' | 'loss'
  readonly share: number
  /** The only vantage that it hits. */
  readonly from?: string
}

/** Whether the probes of a vantage meet the failure of an address at a site. */
export function isSeenFrom({ effect, from }: GrayFailure, vantage: string, site: string): boolean {
  return (from ?? vantage) === vantage && (effect !== 'loss' || vantage !== site)
}

/** Describes a gray failure: `40 % loss from sin`. */
export function formatGrayFailure({ effect, share, from }: GrayFailure): string {
  return `${Math.round(100 * share)} % ${effect}${from === undefined ? '' : ` from ${from}`}`
}
