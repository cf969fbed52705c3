import { Rcode } from '@windrose/dns'
import { InfoCode } from '@windrose/nameserver'

/** Why an update has changed nothing. The client gets `infoCode` and `reason` as an extended error (RFC 8914). */
export interface UpdateRefusal {
  readonly rcode: number
  readonly infoCode: InfoCode
  readonly reason: string
  /** Whether the message may be a replay. Its TSIG record gets the error BADTIME (RFC 8945 5.2.3). */
  readonly isOutdated?: true
}

/** Why an update was refused; undefined if it was applied. */
export type UpdateOutcome = UpdateRefusal | undefined

/** Makes the refusal of an update. */
export function updateRefusal(rcode: number, reason: string, infoCode: InfoCode = InfoCode.OTHER): UpdateRefusal {
  return { rcode, infoCode, reason }
}

/** The refusal of something that the key may not do. */
export function prohibited(reason: string): UpdateRefusal {
  return updateRefusal(Rcode.REFUSED, reason, InfoCode.PROHIBITED)
}

/** The refusal of a message that was signed before the last change of what it would change. */
export const OUTDATED: UpdateRefusal = {
  ...updateRefusal(
    Rcode.NOTAUTH,
    "the message was signed before a later update: check the client's clock and send it again",
  ),
  isOutdated: true,
}
