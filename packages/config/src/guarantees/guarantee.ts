import type { AreaMatcher } from '@windrose/geo'
import type { Problem } from '@windrose/text'

/** An entry of `guarantees`, compiled. Sites and services are indexes. */
export interface Guarantee {
  /** Its path in the configuration: `guarantees[0]`. */
  readonly name: string
  /** The team whose files have it; left out for the platform. */
  readonly team?: string
  /** In words: `country:DE served by fra, ams, whatever fails`. */
  readonly text: string
  readonly at: Pick<Problem, 'position' | 'sourceLine'>
  /** Undefined for all clients. */
  readonly clients: readonly AreaMatcher[] | undefined
  /** Without the copies of templates. */
  readonly services: readonly number[]
  /** The zones with secondaries in which one of its services answers. */
  readonly copiedZones: readonly string[]
  /** The most sites that are down at once; undefined for any failure. */
  readonly lost: number | undefined
  readonly claim:
    | { readonly kind: 'served_by'; readonly sites: readonly number[] }
    | { readonly kind: 'within'; readonly km: number }
    | { readonly kind: 'survives'; readonly load: number | undefined }
}
