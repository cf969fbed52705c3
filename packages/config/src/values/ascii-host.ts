import { domainToASCII } from 'node:url'
import { type Compilation, reportError } from '../compilation.ts'
import type { DocumentPath } from '../yaml/document-path.ts'

/** A host as requests and certificates have it, with its port if there is one: `bücher.example` is `xn--bcher-kva.example`. */
export function asciiHost(compilation: Compilation, path: DocumentPath, host: string | undefined): string | undefined {
  if (host === undefined || /^[\x20-\x7e]*$/.test(host)) return host
  const port = /:\d+$/.exec(host)?.[0] ?? ''
  const name = domainToASCII(host.slice(0, host.length - port.length))
  if (name === '') reportError(compilation, path, `invalid host name "${host}"`, 'for example www.example.com')
  return `${name}${port}`
}

/** The xn-- form of a name in Unicode, relative or absolute. The names of services (RFC 6763) are UTF-8, and stay. */
export function asciiName(name: string): string {
  if (!/[^\0-\x7f]/.test(name) || /\\|\._(tcp|udp)(\.|$)/i.test(name)) return name
  const convert = (label: string): string => (/[^\0-\x7f]/.test(label) && domainToASCII(label)) || label
  return name.split('.').map(convert).join('.')
}
