import { addWarning, type OpenFile, type Reading } from './reading.ts'

/** Cloudflare exports a legal file that means something else. One warning says so, not one for each record. */
export function warnOfExport(reading: Reading, open: OpenFile): void {
  if (!/^;; purposes ONLY and MUST be edited/m.test(open.text.slice(0, 1000))) return
  const automatic = /^\S+\s+1\s+IN\s/m.exec(open.text)
  if (automatic === null) return
  const line = open.text.slice(0, automatic.index).split('\n').length
  addWarning(
    reading,
    open,
    { line, column: 1 },
    {
      message: 'this is an export of Cloudflare, where the TTL 1 means "automatic"; here it is one second',
      hint: 'replace it by 300, name your own servers in SOA and NS, and note that proxied names now show your addresses',
    },
  )
}
