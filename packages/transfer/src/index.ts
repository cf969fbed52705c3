/**
 * Zone transfers in both directions, with TSIG and NOTIFY.
 *
 * Read `secondary-zone.ts` first for zones that windrose fetches from a primary, and `send-zone.ts` for those that it hands out.
 */

export { copyRecords } from './copy-records.ts'
export type { Primary } from './receive-zone.ts'
export { SecondaryZone, type ZoneNews } from './secondary-zone.ts'
export { sendNotify } from './send-notify.ts'
export { sendZone, type TransferEvent } from './send-zone.ts'
export { isNewer, readSoaTimes, type SoaTimes } from './soa-times.ts'
export { checkTsig, openQuery, type Tsig, TsigSession } from './tsig.ts'
export { readTsigKey } from './tsig-key.ts'
