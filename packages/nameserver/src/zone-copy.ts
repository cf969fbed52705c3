import { equalNames } from '@windrose/dns'
import { isListed, type PrefixList } from '@windrose/ip'
import { APEX, nodeName, type ZoneImage } from '@windrose/zone'
import type { ZoneSigner } from './dnssec/signing.ts'
import type { Exchange } from './exchange.ts'
import type { TsigKey } from './protection/tsig.ts'
import { HEADER_LENGTH } from './wire/parse-query.ts'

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

/** Whether the question is for one of these zones, and comes from an address that may transfer it. */
export function mayTransfer({ packet, query, source, family }: Exchange, copies: readonly ZoneCopy[] = []): boolean {
  const qname = packet.subarray(HEADER_LENGTH, HEADER_LENGTH + query.qname.length)
  return copies.some(
    ({ image, allow }) =>
      equalNames(nodeName(image, APEX), qname) && (allow === undefined || isListed(allow, source, family)),
  )
}
