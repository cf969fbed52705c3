import type { PrefixList } from '@windrose/ip'
import type { ZoneImage } from '@windrose/zone'
import type { ZoneSigner } from './dnssec/signing.ts'
import type { TsigKey } from './protection/tsig.ts'

/** A zone as other name servers transfer it. Nothing in it depends on health or on the client. */
export interface ZoneCopy {
  /** The image of this zone alone. */
  readonly image: ZoneImage
  /** Undefined if the zone is not signed. */
  readonly signer?: ZoneSigner
  /** Addresses that may transfer the zone; undefined: every address with the key. */
  readonly allow?: PrefixList
  /** The key that transfers must be signed with; undefined: none. */
  readonly key?: TsigKey
}
