/** An address that a source adds to a pool. */
export interface AddedEndpoint {
  readonly service: string
  readonly site: string
  readonly address: string
  /** Default 1. */
  readonly weight?: number
  readonly source: string
  /** Of the sources that list an address in a service, the earliest keeps it. Default 0. */
  readonly since?: number
  readonly standby?: true
  /** It has just joined its list, and was not merely unknown to this server. */
  readonly isNew?: true
}
