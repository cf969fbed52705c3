import { domainToASCII } from 'node:url'
import {
  formatAddress,
  isLoopback,
  isUnspecifiedAddress,
  readAddress,
  readSocketAddress,
  type SocketAddress,
} from '@windrose/ip'
import { CommandFailure, ExitCode } from '@windrose/terminal'

/*
 * Readers for the flags of `windrose init`, and for the same answers typed at its questions. They let through only text that can
 * stand in YAML, a zone file and redis.conf without escapes. Each throws a usage error.
 */

/** A site as it was given: `fra=192.0.2.10,192.0.2.11`, or `dc1@Frankfurt=192.0.2.10`. */
export interface GivenSite {
  readonly name: string
  readonly place: string | undefined
  readonly addresses: readonly string[]
}

/** The address at which others reach a name server. */
export interface ServerAddress extends SocketAddress {
  /** Behind NAT, the address that the machine has on its interface. */
  readonly private?: string
}

/** A name server as it was given: `192.0.2.53`, `fra=192.0.2.53`, `ns1=192.0.2.53` or `ns1@fra=192.0.2.53:5300`. */
export interface GivenServer {
  /** A site or the server's name. */
  readonly label: string | undefined
  readonly site: string | undefined
  readonly address: ServerAddress
}

/** The keys of a check in windrose.yaml. */
export interface GivenCheck {
  readonly type: string
  readonly port?: number
  readonly host?: string
  readonly path?: string
  readonly redirects?: 'on'
}

/** Returns the usage error for an answer that cannot be read. */
export function invalid(what: string, value: string, expected: string): CommandFailure {
  return new CommandFailure(`invalid ${what} ${JSON.stringify(value.slice(0, 100))}: ${expected}`, ExitCode.usage)
}

/** Returns the zone in lower-case ASCII, without the final dot. */
export function readZone(text: string): string {
  const zone = /[/:@?#%\\]/.test(text) ? '' : domainToASCII(text.replace(/\.$/, ''))
  const labels = zone.split('.')
  // 63 characters are left for the names of the servers.
  if (zone.length > 189 || labels.length < 2 || !labels.every(isLabel) || /^\d+$/.test(labels.at(-1)!)) {
    throw invalid('zone', text, 'expected a domain name of at most 189 characters, such as gslb.example.com')
  }
  return zone
}

/** Reads the name of a site, server or agent, which also becomes a DNS label and the name of a folder. */
export function readLabel(what: string, text: string): string {
  const label = text.trim().toLowerCase()
  if (isLabel(label) && /^[a-z]/.test(label) && label.length <= 40) return label
  throw invalid(what, text, 'expected a letter, then letters, digits and "-", at most 40 characters')
}

/** Whether a text is a valid DNS label in lower case. */
export function isLabel(text: string): boolean {
  return /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/.test(text)
}

/** Reads `NAME=ADDRESS,…` or `NAME@PLACE=ADDRESS,…`. Throws a usage error. */
export function readSite(text: string): GivenSite {
  const [, name, place, list] = /^([^@=]+)(?:@([^=]{1,100}))?=(.+)$/.exec(text) ?? []
  if (name === undefined || list === undefined) {
    throw invalid('site', text, 'expected NAME=ADDRESS, such as fra=192.0.2.10, or dc1@Frankfurt=192.0.2.10')
  }
  const addresses = words(list).map((written) => {
    const address = readAddress(written)
    if (address === undefined) throw invalid('endpoint', written, 'expected an IP address; the port belongs to --check')
    return formatAddress(address)
  })
  if (addresses.length === 0) throw invalid('site', text, 'expected an IP address after "="')
  return { name: readLabel('site name', name), place: place?.trim(), addresses }
}

/** Reads servers that are separated by commas or spaces. */
export function readServers(text: string): GivenServer[] {
  return words(text).map((entry) => {
    const [, label, site, written = '', inner] = /^(?:([^@=]+)(?:@([^=]+))?=)?([^/]*)(?:\/(.*))?$/s.exec(entry)!
    const bare = readAddress(written)
    const address = readSocketAddress(bare === undefined ? written : withPort(formatAddress(bare), 53))
    if ('problem' in address || address.port === 0 || /^(?:0\.0\.0\.0|::)$/.test(address.address)) {
      throw invalid('server', entry, "expected SITE=ADDRESS with the machine's own address, such as fra=192.0.2.53")
    }
    return {
      label: label && readLabel('server name', label),
      site: site && readLabel('site name', site),
      address: withPrivate(address, inner),
    }
  })
}

/** Reads what follows the slash in `192.0.2.53/10.0.0.5`. */
export function withPrivate(outer: SocketAddress, text: string | undefined): ServerAddress {
  if (text === undefined) return outer
  const inner = readSocketAddress(withPort(text, outer.port))
  if (
    'problem' in inner ||
    inner.family !== outer.family ||
    isUnspecifiedAddress(inner.address) ||
    [inner, outer].some(isLoopback)
  )
    throw invalid('private address', text, 'expected PUBLIC/PRIVATE of one family, such as 192.0.2.53/10.0.0.5')
  return inner.address === outer.address ? outer : { ...outer, private: inner.address }
}

/** Reads `tcp:443`, a URL, or `none`, which gives undefined. */
export function readCheck(text: string): GivenCheck | undefined {
  if (text === 'none') return undefined
  const port = Number(/^tcp:(\d{1,5})$/.exec(text)?.[1])
  if (port >= 1 && port <= 65_535) return { type: 'tcp', port }
  const url = text.length <= 1000 && URL.canParse(text) ? new URL(text) : undefined
  if (url === undefined || !/^https?:$/.test(url.protocol) || url.port === '0') {
    throw invalid('check', text, 'expected a URL such as https://www.example.com/healthz, tcp:PORT, or none')
  }
  if (url.username !== '' || url.password !== '') {
    throw new CommandFailure('the URL of the check has a login: add it later, as "auth" of the check', ExitCode.usage)
  }
  return {
    type: url.protocol.slice(0, -1),
    ...(url.port === '' ? {} : { port: Number(url.port) }),
    host: url.hostname,
    path: url.pathname + url.search,
    redirects: 'on',
  }
}

/** `192.0.2.1:53` or `[2001:db8::1]:53`. */
export function withPort(address: string, port: number): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`
}

function words(text: string): string[] {
  return text.split(/[\s,]+/).filter((word) => word !== '')
}
