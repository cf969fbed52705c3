import { type Name, Rtype } from '@windrose/dns'
import type { Position } from '@windrose/text'
import type { ZoneImage } from './image/layout.ts'

/** A zone that has passed its checks. Never edited. */
export interface Zone extends CompiledZone {
  readonly apex: Name
  readonly steered: readonly SteeredName[]
  /** Whether the zone has an NSEC chain and signed answers. */
  readonly isSigned: boolean
  /** The apexes of served zones directly inside this one. They exist in it even if it does not delegate them. */
  readonly children: readonly Name[]
  /**
   * A key of the zone's content: zones with equal keys have equal images. What is made from a zone is kept under its key: see BuildCache.
   */
  readonly key: string
}

/** What is made of a zone's records. It has no positions in the configuration, so it stays valid when their lines move. */
export interface CompiledZone {
  readonly image: ZoneImage
  /** The number of records, without the NSEC chain. */
  readonly records: number
  readonly soaPosition: Position
  /** The targets of SVCB and HTTPS records with address hints. Whether the hints are kept depends on other zones: see `dropHints`. */
  readonly hinted: readonly Name[]
}

/** A name for which a service answers some types. If its first label is `*`, it is a wildcard (RFC 4592). */
export interface SteeredName {
  readonly owner: Name
  /** Index of the service that decides, in the configuration's order. */
  readonly service: number
  /** The types that the service answers; by default A and AAAA. */
  readonly answers?: readonly number[]
  /** Where the configuration steers it. */
  readonly position: Position
}

/** Whether it is an `_acme-challenge` name: its TXT records are set at run time. */
export function isChallenge({ answers }: SteeredName): boolean {
  return answers?.includes(Rtype.A) === false
}
