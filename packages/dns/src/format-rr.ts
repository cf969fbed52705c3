import { formatName } from './name-text.ts'
import { formatRclass } from './rclass.ts'
import { formatRdata } from './rdata/format-rdata.ts'
import type { Rr } from './rr.ts'
import { formatRtype } from './rtype.ts'

/** Formats a record as one line of a master file, with absolute names: `www.example.org. 300 IN A 192.0.2.1`. */
export function formatRr(rr: Rr): string {
  const rdata = formatRdata(rr.rtype, rr.rdata)
  return `${formatName(rr.owner)} ${rr.ttl} ${formatRclass(rr.rclass)} ${formatRtype(rr.rtype)} ${rdata}`
}
