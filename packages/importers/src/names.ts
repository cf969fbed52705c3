import { asciiName } from '@windrose/config'
import { equalNames, formatName, isWithin, labelCount, type Name, readName } from '@windrose/dns'
import { formatAddress, readAddress } from '@windrose/ip'

const NAME_MAX = 63

/** Converts a text to a valid name of a site, check or service. */
export function entryName(wanted: string): string {
  const name = wanted.replace(/[^A-Za-z0-9_.-]+/g, '-').replace(/^[^A-Za-z0-9]+/, '')
  return name.slice(0, NAME_MAX).replace(/[-.]+$/, '') || 'unnamed'
}

/** Like `entryName`, with a number after it if the name is taken: `web`, `web-2`. */
export function freeName(wanted: string, isTaken: (name: string) => boolean): string {
  const name = entryName(wanted)
  for (let number = 1; ; number++) {
    const suffix = number === 1 ? '' : `-${number}`
    const candidate = `${name.slice(0, NAME_MAX - suffix.length)}${suffix}`
    if (!isTaken(candidate)) return candidate
  }
}

/** The key of an owner in `steer`: `@`, relative to the zone, or absolute if it is outside. */
export function steeredName(owner: Name, apex: Name): string {
  if (equalNames(owner, apex)) return '@'
  const text = formatName(owner)
  if (!isWithin(owner, apex) || labelCount(apex) === 0) return text
  return text.slice(0, text.length - formatName(apex).length - 1)
}

/** The name of the service for an owner: `www`, `any.app` for `*.app`, and the zone's name for its apex. */
export function serviceName(owner: Name, apex: Name): string {
  const name = steeredName(owner, apex)
  return name === '@' ? formatName(apex).slice(0, -1) : name.replace(/^\*/, 'any')
}

/** Returns an address in standard form, or a domain name with its final dot; undefined for any other text. */
export function readEndpointTarget(text: string): { readonly target: string; readonly as?: 'cname' } | undefined {
  const address = readAddress(text)
  if (address !== undefined) return { target: formatAddress(address) }
  const name = text === '.' || !text.endsWith('.') ? { problem: '' } : readName(asciiName(text))
  return 'problem' in name ? undefined : { target: formatName(name), as: 'cname' }
}
