import {
  formatSocketAddress,
  isLoopback,
  isUnspecifiedAddress,
  readSocketAddress,
  type SocketAddress,
} from '@windrose/ip'
import { type Compilation, reportError, reportFinding, reportMistake } from '../compilation.ts'
import type { ProxyProtocol } from '../configuration.ts'
import { readPrefixAt } from '../geo/read-prefixes.ts'

const PATH = ['server', 'proxy_protocol']

/** The listeners for the PROXY protocol, which are opened beside the `ordinary` ones. Undefined if there are none. */
export function compileProxyProtocol(
  compilation: Compilation,
  ordinary: readonly SocketAddress[],
): ProxyProtocol | undefined {
  const settings = compilation.settings.server.proxy_protocol
  if (settings === undefined) return undefined
  const listen: SocketAddress[] = []
  for (const [i, text] of settings.listen.entries()) {
    const path = [...PATH, 'listen', i]
    const read = readSocketAddress(text)
    if ('problem' in read) reportError(compilation, path, read.problem, read.hint)
    else if (read.port === 0) reportError(compilation, path, 'needs a port other than 0')
    else if (ordinary.some((other) => overlaps(other, read))) {
      const hint = 'choose another port: a listener takes queries either with the header or without it'
      reportError(compilation, path, `${formatSocketAddress(read)} is taken by "listen"`, hint)
    } else if (listen.some((other) => overlaps(other, read))) {
      reportError(
        compilation,
        path,
        `${formatSocketAddress(read)} overlaps with an earlier address`,
        'remove one of them',
      )
    } else listen.push(read)
  }
  const from = settings.from.flatMap((text, i) => {
    const path = [...PATH, 'from', i]
    const prefix = readPrefixAt(compilation, path, text)
    if (prefix?.length === 0 && !listen.every(isLoopback)) {
      const message = `${text} lets any sender claim any address, also one that may transfer zones`
      reportFinding(compilation, {
        severity: 'warning',
        path,
        message,
        hint: 'list only the addresses of your proxies',
      })
    }
    return prefix ?? []
  })
  // An entry with an error may be meant for this family.
  const isWhole = from.length === settings.from.length && listen.length === settings.listen.length
  for (const [i, listener] of isWhole ? listen.entries() : []) {
    if (from.some(({ address }) => (address.length === 4 ? 4 : 6) === listener.family)) continue
    const message = `${formatSocketAddress(listener)} drops every query: "from" has no IPv${listener.family} network`
    const hint = 'add the address of your proxy to "from", or remove this listener'
    reportMistake(compilation, { path: [...PATH, 'listen', i], message, hint })
  }
  return { listen, from }
}

/** Whether the kernel refuses to bind both. */
function overlaps(a: SocketAddress, b: SocketAddress): boolean {
  if (a.port !== b.port || a.family !== b.family) return false
  return a.address === b.address || isUnspecifiedAddress(a.address) || isUnspecifiedAddress(b.address)
}
