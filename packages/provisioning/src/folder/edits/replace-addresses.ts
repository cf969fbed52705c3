import { formatAddress, readAddress } from '@windrose/ip'

/** New IP addresses by the former ones, as `formatAddress` writes them. No new one is also a former one. */
export type NewAddresses = Readonly<Record<string, string>>

/**
 * Replaces addresses in a text of any of our formats, however an IPv6 address is spelt. A longer address, a host name and a
 * network that begin with one stay as they are. Doing it twice changes nothing more.
 */
export function replaceAddresses(text: string, addresses: NewAddresses): string {
  const inWords = (part: string): string =>
    part.replaceAll(ADDRESS, (found, at: number) => {
      // A colon may follow as that of a YAML key, and a dot as the end of a sentence.
      const written = readAddress(found) === undefined ? found.replace(/[:.]$/, '') : found
      const address = readAddress(written)
      const end = at + written.length
      const replacement = address && addresses[formatAddress(address)]
      const length = /^\/(\d{1,3})(?![\w./])/.exec(part.slice(end, end + 5))?.[1]
      const isNetwork = length !== undefined && Number(length) !== 8 * (address?.length ?? 0) && part[at - 1] !== '/'
      return replacement === undefined || isNetwork ? found : replacement + found.slice(written.length)
    })
  // The strings of an SPF record count as one text, which may be cut within an address (RFC 7208, section 3.3).
  const inSpf = (strings: string): string => {
    const joined = strings.slice(1, -1).replaceAll(/"\s*"/g, '')
    const replaced = inWords(joined)
    if (replaced === joined) return strings
    return replaced
      .match(/.{1,255}/g)!
      .map((address) => `"${address}"`)
      .join(' ')
  }
  return text
    .split(SPF)
    .map((part, i) => (i % 2 === 0 ? inWords(part) : inSpf(part)))
    .join('')
}

const ADDRESS =
  /(?<![\w.-])\d{1,3}(?:\.\d{1,3}){3}(?![\w-]|\.\w)|(?<=^|[^\w.:]|ip6:)[\da-f]{0,4}:[\da-f]{0,4}:[\da-f:.]{0,40}(?!\w)/gi
const SPF = /(?<=\bTXT[\s(]{1,100})("v=spf1 [^"\\\n]*"(?:\s*"[^"\\\n]*")*)/i

/** The one change that has the effect of `first`, and then of `second`. */
export function combineAddressChanges(first: NewAddresses, second: NewAddresses): NewAddresses {
  const pairs = Object.entries(first).map(([from, to]) => [from, second[to] ?? to] as const)
  return Object.fromEntries([...pairs, ...Object.entries(second)].filter(([from, to]) => from !== to))
}
