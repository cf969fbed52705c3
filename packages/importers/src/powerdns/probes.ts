import { unescape as decodePercents } from 'node:querystring'
import { readAddress } from '@windrose/ip'
import { section, type YamlValue } from '../draft.ts'
import type { FindingSubject } from '../plan-by-area.ts'
import { addScript, type Probe } from '../probe.ts'
import { asLuaTable, asLuaText, LuaFault, type LuaValue } from './lua/values.ts'

/** The options of `ifportup`, `ifurlup` or `ifurlextup`. It remembers which were read, so that none is dropped in silence. */
export class CheckOptions {
  readonly #fields: ReadonlyMap<string, LuaValue>
  /**
   * The options that were read. The first probe decides at once here, so no check is ever incomplete, and `failOnIncompleteCheck` counts as
   * read.
   */
  readonly #read = new Set(['failOnIncompleteCheck'])

  constructor(table: LuaValue) {
    this.#fields = table === undefined ? new Map() : asLuaTable(table).fields
  }

  value(key: string): LuaValue {
    this.#read.add(key)
    return this.#fields.get(key)
  }

  text(key: string): string | undefined {
    const value = this.value(key)
    return value === undefined ? undefined : asLuaText(value)
  }

  number(key: string, usual: number): number {
    return Number(this.text(key)) || usual
  }

  reportUnread({ draft, position, name }: FindingSubject): void {
    for (const key of this.#fields.keys()) {
      if (this.#read.has(key)) continue
      draft.change(position, `${name}: the check is imported without its option ${key}`, 'correct the check by hand')
    }
  }
}

/** The longest timeout, in seconds. A larger one was meant in milliseconds. */
const TIMEOUT_MAX = 10

/** The settings that all types of checks have. */
export function probeTiming({ draft, position, name }: FindingSubject, options: CheckOptions): Omit<Probe, 'type'> {
  const wanted = options.number('timeout', 2)
  const timeout = Math.min(wanted, TIMEOUT_MAX)
  if (wanted > timeout) draft.change(position, `${name}: checks wait ${timeout} s, not ${wanted} s`, 'set "timeout"')
  const interval = Math.max(options.number('interval', 5), timeout + 1)
  return { interval, timeout, rise: 1, fall: options.number('minimumFailures', 1) }
}

/** The probe of `ifportup`. */
export function portProbe(port: LuaValue, options: CheckOptions): Probe {
  return { type: 'tcp', port: Number(asLuaText(port)), source: sourceOf(options) }
}

function sourceOf(options: CheckOptions): string | undefined {
  const source = options.text('source')
  if (source !== undefined && readAddress(source) === undefined)
    throw new LuaFault(`source ${source} is not an address`)
  return source
}

/** The probe of `ifurlup`. */
export function urlProbe({ draft, position, name }: FindingSubject, value: LuaValue, options: CheckOptions): Probe {
  const text = asLuaText(value)
  const url = URL.canParse(text) ? new URL(text) : undefined
  if (url === undefined || !/^https?:$/.test(url.protocol)) throw new LuaFault(`${text} is not an http or https URL`)
  const isTls = url.protocol === 'https:'
  if (!isTls) {
    const what = 'PowerDNS follows a redirect to https or to another server; in windrose the check then fails'
    draft.change(position, `${name}: ${what}`, 'if the URL redirects, check the one that it leads to')
  }
  const headers = headersOf(url, options)
  return {
    type: url.protocol.slice(0, -1),
    port: url.port === '' ? undefined : Number(url.port),
    path: `${url.pathname}${url.search}`,
    host: url.host,
    // PowerDNS does not verify the certificate.
    tls: isTls ? section({ verify: 'off' }) : undefined,
    redirects: 10,
    headers: headers.size === 0 ? undefined : headers,
    status: [options.number('httpcode', 200)],
    body: options.text('stringmatch'),
    bodyLimit: Math.min(options.number('byteslimit', BODY_MAX), BODY_MAX),
    source: sourceOf(options),
  }
}

/** The most that a check reads. PowerDNS searches the whole body. */
const BODY_MAX = 1_048_576

/** The headers of a probe. A key of a Lua table cannot have a hyphen without quotes, so PowerDNS takes an underscore for one. */
function headersOf({ username, password }: URL, options: CheckOptions): Map<string, YamlValue> {
  const login = decodePercents(`${username}:${password}`)
  const headers = section({
    'User-Agent': options.text('useragent'),
    Authorization: login === ':' ? undefined : `Basic ${Buffer.from(login).toString('base64')}`,
  })
  const own = options.value('headers')
  for (const [key, value] of own === undefined ? [] : asLuaTable(own).fields) {
    headers.set(key.replaceAll('_', '-'), asLuaText(value))
  }
  return headers
}

/** The probe of `ifurlextup`. Its URL is on another server, so a command checks it. */
export function externalProbe({ draft, position }: FindingSubject, url: LuaValue, options: CheckOptions): Probe {
  const script = addScript(draft, 'url-is-up', URL_IS_UP, position)
  const command = [script, asLuaText(url), options.text('httpcode') ?? '200', options.text('stringmatch') ?? []]
  return { type: 'command', command: command.flat() }
}

/**
 * The script of an external probe. Arguments: the URL, the status, and a text that the body must contain. curl writes the status behind the
 * body. Like PowerDNS, it follows redirects and does not verify certificates.
 */
const URL_IS_UP = `case $(curl -ksSL -w '%{http_code}' -- "$1") in *"$3"*"$2") ;; *) false ;; esac`
