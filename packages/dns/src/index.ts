/**
 * The DNS itself: names, records, messages and zone files, as text and on the wire. No I/O.
 *
 * Read `name.ts` first, then `message.ts`. `rdata/layouts.ts` has the fields of each type of record, and
 * `master-file/read-master-file.ts` reads zone files.
 */

export { composeClientSubnet, parseClientSubnet } from './client-subnet.ts'
export { composeMessage } from './compose-message.ts'
export { composeRdata, composeRr } from './compose-rr.ts'
export { Algorithm, digestedOctets, isMadeBySigner, keyTag, signatureHead, signedOctets } from './dnssec.ts'
export type { EdnsOptionValue } from './edns.ts'
export { EdnsOption } from './edns-option.ts'
export { formatRr } from './format-rr.ts'
export { formatRcode, Opcode, Rcode } from './header-codes.ts'
export { EntryReader, findUnreadableInMaster, type MasterFileEntry } from './master-file/entries.ts'
export { copyRecord, readMasterFile, scanMasterFile } from './master-file/read-master-file.ts'
export { settleRrsets } from './master-file/settle-rrsets.ts'
export { HEADER_OCTETS, HeaderFlag, MESSAGE_OCTETS_MAX, type Message, type Question } from './message.ts'
export {
  compareNames,
  concatNames,
  equalNames,
  foldName,
  isName,
  isWildcard,
  isWithin,
  LABEL_OCTETS_MAX,
  LOWER_CASE,
  labelCount,
  NAME_OCTETS_MAX,
  type Name,
  nameKey,
  nameLength,
  parentName,
  ROOT,
} from './name.ts'
export { lacksFinalDot, slipKeyOf } from './name-slips.ts'
export { formatName, readName } from './name-text.ts'
export { parseMessage } from './parse-message.ts'
export { readPeriod, TTL_MAX } from './period.ts'
export { queryMessage } from './query-message.ts'
export { Rclass, rclassOf } from './rclass.ts'
export { formatRdata } from './rdata/format-rdata.ts'
export { nameInRdata } from './rdata/name-in-rdata.ts'
export { canonicalRdata } from './rdata/parse-rdata.ts'
export { isNewerSerial, readSoa, readSoaTimes, type SoaTimes } from './rdata/soa-times.ts'
export { SvcParamKey } from './rdata/svc-param-values.ts'
export { composeTypeBitmap } from './rdata/type-bitmap.ts'
export type { Word } from './rdata/words.ts'
export { Reader } from './reader.ts'
export type { FileRr, Rr } from './rr.ts'
export { formatRtype, isMetaRtype, Rtype, rtypeOf } from './rtype.ts'
export { Writer } from './writer.ts'
