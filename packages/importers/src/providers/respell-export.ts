import { EntryReader, type MasterFileEntry, type Word } from '@windrose/dns'
import { splitString } from '../character-strings.ts'
import { isPlaceholder } from './provider-services.ts'

/** What an export says of a record beyond the syntax of RFC 1035. */
export interface Remarks {
  /** The record as the file has it, on one line. */
  readonly written: string
  readonly lastLine: number
  /**
   * What the record stands in for, if the provider's record is not one of the DNS. An `alias` is written as a PTR record with its target. A
   * `service` of the provider, such as web forwarding, has addresses that the file does not show. An `https alias` has the HTTPS records of
   * its target.
   */
  readonly standsFor?: 'alias' | 'service' | 'https alias' | undefined
  /** The policy by which Route 53 chooses among the records of this name. */
  readonly routing?: string | undefined
  readonly isProxied: boolean
  /** Whether neither the record nor $TTL gives its TTL. */
  readonly lacksTtl: boolean
  /** Its last word, if that has several labels and no final dot. */
  readonly undotted?: string | undefined
  /** Why the record cannot be taken, and what to do. */
  readonly doubt?: string | undefined
}

/**
 * Rewrites the export of a DNS provider as a master file that means what the provider served. Each record stays in its line, and
 * has its remarks under that number. `zone` has no final dot.
 */
export function respellExport(original: string, zone: string): { text: string; remarks: Map<number, Remarks> } {
  const text = isFrom(original, /\.digitalocean\.com/i) ? original.replace(BARE_TEXT, quoteText) : original
  const file: Export = {
    zone,
    isCloudflare: isFrom(text, /\.ns\.cloudflare\.com/i) || /^;; purposes ONLY and MUST| cf_tags=/m.test(text),
    isRoute53: isFrom(text, /\.awsdns-/i),
    hasTtl: false,
  }
  const reader = new EntryReader(text)
  const parts = [] as string[]
  const remarks = new Map<number, Remarks>()
  let copied = 0
  for (let entry = reader.next(); entry !== undefined; entry = reader.next()) {
    if (entry.fault !== undefined) continue
    const own = text.slice(reader.start, reader.end)
    const { line } = entry.words[0]!
    const isDirective = !entry.isIndented && own.startsWith('$')
    const { words, ...found } = isDirective ? respellDirective(file, entry) : respellRecord(file, entry, own)
    const written = own.replace(/\s+/g, ' ').trim()
    const lastLine = entry.words.at(-1)!.line
    remarks.set(line, { written, lastLine, isProxied: false, lacksTtl: false, ...found })
    if (words.join(' ') === entry.words.map(formatWord).join(' ')) continue
    const lineEnds = own.replace(/[^\n]/g, '')
    parts.push(text.slice(copied, reader.start), `${entry.isIndented ? ' ' : ''}${words.join(' ')}${lineEnds}`)
    copied = reader.end
  }
  return { text: parts.join('') + text.slice(copied), remarks }
}

interface Export {
  readonly zone: string
  readonly isCloudflare: boolean
  readonly isRoute53: boolean
  /** Whether $TTL has occurred. */
  hasTtl: boolean
}

type Respelt = Partial<Remarks> & { readonly words: readonly string[] }

/**
 * Whether an export is from a provider: its SOA record names one of the provider's servers. A mere NS record may only delegate a subdomain
 * to it.
 */
function isFrom(text: string, server: RegExp): boolean {
  return server.test(/^[^;\n]*?[ \t]SOA[ \t]+(\S+)/im.exec(text)?.[1] ?? '')
}

/**
 * Matches a TXT record without quotes. DigitalOcean writes the text of a record as it is, up to the end of the line. With a backslash or a
 * quote, it is ambiguous.
 */
const BARE_TEXT = /^(\S+[ \t]+\d+[ \t]+IN[ \t]+TXT[ \t]+)([^\s"\\][^"\\\r\n]*)(?=\r?$)/gm

function quoteText(_: string, head: string, text: string): string {
  return `${head}"${text.trimEnd()}"`
}

function respellDirective(file: Export, { words }: MasterFileEntry): Respelt {
  const [directive, ...rest] = words.map(formatWord) as [string, ...string[]]
  file.hasTtl ||= directive.toUpperCase() === '$TTL'
  const lacksDot = directive.toUpperCase() === '$ORIGIN' && rest.join(' ').toLowerCase() === file.zone
  return { words: lacksDot ? [directive, `${file.zone}.`] : [directive, ...rest] }
}

function respellRecord(file: Export, { words, isIndented }: MasterFileEntry, own: string): Respelt {
  const headAt = isIndented ? 0 : 1
  let typeAt = headAt
  while (typeAt < words.length - 1 && /^(\d\w*|IN|AWS|AZURE|\[AGE:\d+\])$/i.test(words[typeAt]!.text)) typeAt++
  const type = words[typeAt]?.text.toUpperCase() ?? ''
  const head = words.slice(headAt, typeAt).map(formatWord)
  const comment = commentOf(own, words)
  const cloud = head.find((word) => CLOUDS.includes(word))
  const fullType = cloud === undefined ? type : `${cloud} ${type}`
  const { words: data, ...found } = respellData(file, fullType, words.slice(typeAt + 1), comment)
  const last = found.standsFor === 'alias' ? data[1] : data.at(-1)
  return {
    words: [
      ...(isIndented ? [] : [respellOwner(file, formatWord(words[0]!), type)]),
      // Cloudflare exports its automatic TTL of five minutes as 1.
      ...head.map((word) => (word === cloud ? 'IN' : word === '1' && file.isCloudflare ? '300' : word)),
      ...(typeAt < words.length ? data : []),
    ],
    routing: /\bAWS routing="(\w+)"/.exec(comment)?.[1]?.toLowerCase(),
    isProxied: comment.includes(PROXIED),
    lacksTtl: !file.hasTtl && !head.some((word) => /^\d/.test(word)),
    undotted: last?.includes('.') && !last.endsWith('.') ? last : undefined,
    ...found,
  }
}

/** The words that stand in place of the class in an alias. */
const CLOUDS = ['AWS', 'AZURE']
const PROXIED = 'cf-proxied:true'

/** What follows the last word in its line. */
function commentOf(own: string, words: readonly Word[]): string {
  const last = words.at(-1)!
  const line = own.split('\n')[last.line - words[0]!.line] ?? ''
  return /;.*/.exec(line.slice(last.column - 1 + formatWord(last).length))?.[0] ?? ''
}

function respellOwner({ zone, isRoute53 }: Export, owner: string, type: string): string {
  // Cloudflare leaves out the final dot here, and only here.
  if (type === 'SOA' && owner.toLowerCase() === zone) return `${zone}.`
  // Route 53 escapes in octal, so its label `*` would be read as the digit 4. GoDaddy ends the names of SRV records with `.@`.
  const name = owner.replace(/^\\052(?=\.|$)/, '*').replace(/(?<=[^\\])\.@$/, '')
  const inDecimal = (_: string, octal: string): string => `\\${String(Number.parseInt(octal, 8)).padStart(3, '0')}`
  return isRoute53 ? name.replace(/\\([0-3][0-7]{2})/g, inDecimal) : name
}

/** Returns the type and the rdata. */
function respellData(file: Export, type: string, rdata: readonly Word[], comment: string): Respelt {
  const words = rdata.map(formatWord)
  const [first = '', second = ''] = words
  if (type === 'ALIAS' || type === 'ANAME') return { words: ['PTR', ...words], standsFor: 'alias' }
  // cli53 writes: the type, the target, its hosted zone, and whether its health counts.
  if (type === 'AWS ALIAS' && /^(A|AAAA|CNAME)$/.test(first)) return { words: ['PTR', second], standsFor: 'alias' }
  if (type === 'AWS ALIAS')
    return {
      words: STAND_IN,
      standsFor: first === 'HTTPS' ? 'https alias' : undefined,
      doubt: `an alias of the type ${first}: write the records of ${second} here instead`,
    }
  if (isPlaceholder([type, ...words].join(' '), comment.includes(PROXIED)))
    return { words: STAND_IN, standsFor: 'service' }
  if (type === 'CAA' && rdata.at(-1)?.touchesComment && !rdata.at(-1)!.quoted)
    return {
      words: [type, ...words],
      doubt:
        'the value is not in quotes, so it would lose all that follows the semicolon: put it between two " characters',
    }
  if (type !== 'TXT' && type !== 'SPF') return { words: [type, ...words] }
  const strings = rdata.map((word) => (word.quoted ? quoteAll(word.text) : word.text))
  return { words: [type, ...strings], doubt: doubtText(file, rdata, comment) }
}

const STAND_IN = ['TXT', '""']

function doubtText({ isRoute53 }: Export, rdata: readonly Word[], comment: string): string | undefined {
  const isBare = rdata.some(({ quoted }) => !quoted)
  if (isBare && (rdata.length > 1 || rdata[0]!.touchesComment || comment.includes('=')))
    return 'the text is not in quotes, so it would lose its blanks, and all that follows a semicolon: put the whole text between two " characters'
  if (isRoute53 && rdata.some(({ text }) => /\\\d{3}/.test(text.replaceAll('\\\\', ''))))
    return 'Route 53 reads a backslash with three digits as octal, and a zone file as decimal: write the character itself'
  return undefined
}

/** Quotes a text, and splits it if it is long. Providers take a text of any length, and serve it as strings of 255 octets. */
function quoteAll(text: string): string {
  const split = splitString(text)
  return split === text ? `"${text}"` : split
}

function formatWord({ text, quoted }: Word): string {
  return quoted ? `"${text}"` : text
}
