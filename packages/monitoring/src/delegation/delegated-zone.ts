import type { Name } from '@windrose/dns'
import type { ZoneSigner } from '@windrose/nameserver'
import type { ZoneSet } from '@windrose/zone'
import type { SampleQuestion } from './ask-name-server.ts'

/** A problem of a zone's delegation. */
export interface DelegationFinding {
  /** `error`: resolvers get wrong answers or none. */
  readonly level: 'error' | 'warn'
  readonly message: string
  /** What to do. */
  readonly hint: string
}

/** The zone in the configuration. */
export interface DelegatedZone {
  readonly apex: Name
  /** All served zones: a name server may have its addresses in another one. */
  readonly zones: ZoneSet
  /** Undefined if the zone is not signed. */
  readonly signer: ZoneSigner | undefined
  /** Whether each server numbers the zone by its own clock: it has secondaries, and the servers have no store. */
  readonly hasOwnSerials?: boolean
  /** A question whose answers are compared between the zone's servers. */
  readonly sample?: SampleQuestion
}
