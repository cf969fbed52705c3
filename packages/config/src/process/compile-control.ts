import { createSecureContext } from 'node:tls'
import {
  containsAddress,
  formatAddress,
  formatSocketAddress,
  isLoopback,
  isUnspecifiedAddress,
  type Prefix,
  readAddress,
  readSocketAddress,
  type SocketAddress,
} from '@windrose/ip'
import { fileModeOf } from '@windrose/system'
import { type Compilation, reportAtKey, reportError, reportFinding } from '../compilation.ts'
import type { ControlConfiguration } from '../configuration.ts'
import { readOwnFile, readSecretFile } from '../files/own-file.ts'
import { readPrefixes } from '../geo/read-prefixes.ts'
import type { Settings } from '../schema/settings.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { valueAt } from '../yaml/source-document.ts'
import { sameSocket } from './compile-listen.ts'
import { type Grant, readTokens } from './control-tokens.ts'

/** Compiles the control API's addresses and access rules. `taken` are the addresses that queries use. */
export function compileControl(compilation: Compilation, taken: readonly SocketAddress[]): ControlConfiguration {
  const { listen: texts, metrics, tokens, readers, proxy } = compilation.settings.control
  const isList = Array.isArray(valueAt(compilation.document, ['control', 'listen']))
  const others = [...taken]
  const addressAt = (text: string, path: DocumentPath): readonly SocketAddress[] => {
    const read = readSocketAddress(text)
    if ('problem' in read) reportError(compilation, path, read.problem, read.hint)
    else if (read.port !== 0 && others.some((other) => sameSocket(other, read))) {
      reportError(compilation, path, `${formatSocketAddress(read)} is taken by "listen"`, 'choose another port')
    } else {
      others.push(read)
      return [read]
    }
    return []
  }
  const listen = texts.flatMap((text, i) => addressAt(text, isList ? ['control', 'listen', i] : ['control', 'listen']))
  const [metricsListen] = metrics === undefined ? [] : addressAt(metrics, ['control', 'metrics'])
  const tls = compileTls(compilation)
  if (tls === undefined && !listen.every(isLoopback)) {
    const hint = 'add "cert_file" and "key_file", or listen on 127.0.0.1'
    reportError(compilation, ['control', 'listen'], 'other machines need TLS', hint)
  } else if (listen.length > 0 && !listen.some(isLoopback)) {
    // On others they would need a token, and trust in the certificate.
    const message = 'commands on this machine, "systemctl reload" and package upgrades need a loopback address'
    const hint = listen.some(({ address }) => isUnspecifiedAddress(address))
      ? "list 127.0.0.1:8053 and this machine's own address instead"
      : 'add 127.0.0.1:8053'
    reportFinding(compilation, { severity: 'warning', path: ['control', 'listen'], message, hint })
  }
  const { url } = compilation.settings.control
  return {
    listen,
    ...(url === undefined ? {} : { url }),
    ...(tls === undefined ? {} : { tls }),
    ...(metricsListen === undefined ? {} : { metrics: metricsListen }),
    ...(tokens === undefined ? {} : { tokensFile: checkTokens(compilation, tokens) }),
    readers: readPrefixes(compilation, ['control', 'readers'], readers),
    ...(proxy === undefined ? {} : { proxy: compileProxy(compilation, proxy) }),
  }
}

/** Refuses a proxy on loopback: every user of the machine connects from there, so nobody could tell the proxy from them. */
function compileProxy(
  compilation: Compilation,
  {
    addresses: texts,
    header,
    role,
    groups_header: groupsHeader,
    groups,
    users,
  }: NonNullable<Settings['control']['proxy']>,
): NonNullable<ControlConfiguration['proxy']> {
  const path = ['control', 'proxy', 'addresses']
  const addresses = readPrefixes(compilation, path, texts)
  const isOwn = (prefix: Prefix): boolean =>
    isLoopback({ address: formatAddress(prefix.address) }) || LOOPBACK.some((own) => containsAddress(prefix, own))
  if (addresses.some(isOwn)) {
    const hint = 'let the proxy connect to an address that other machines reach'
    reportError(compilation, path, 'on loopback every user of this machine could use any name', hint)
  }
  if (groups !== undefined && groupsHeader === undefined) {
    const hint = 'name the header in which the proxy sends the groups, such as X-Forwarded-Groups'
    const message = '"groups" needs "groups_header"'
    reportAtKey(compilation, { severity: 'error', path: ['control', 'proxy', 'groups'], message, hint })
  }
  return {
    addresses,
    header: header.toLowerCase(),
    role,
    ...(groupsHeader !== undefined && { groupsHeader: groupsHeader.toLowerCase() }),
    ...(groups && { groups: compileProxyGrants(compilation, 'groups') }),
    ...(users && { users: compileProxyGrants(compilation, 'users') }),
  }
}

function compileProxyGrants(compilation: Compilation, key: 'groups' | 'users'): readonly Grant[] {
  return Object.entries(compilation.settings.control.proxy![key]!).flatMap(([name, { role, team }]): Grant | [] => {
    const path = ['control', 'proxy', key, name]
    if (!/^(?! )[^\p{Cc},]{1,200}(?<! )$/u.test(name)) {
      const hint = 'expected 1 to 200 characters, without commas and without spaces at the ends'
      reportAtKey(compilation, { severity: 'error', path, message: 'no header can carry this name', hint })
    }
    if (team !== undefined) return { name, role: role ?? 'administer', team }
    if (role !== undefined) return { name, role }
    reportError(compilation, path, 'this entry grants nothing', 'add "role", "team" or both')
    return []
  })
}

const LOOPBACK = ['127.0.0.1', '::1'].map((text) => readAddress(text)!)

function compileTls(compilation: Compilation): ControlConfiguration['tls'] {
  const { cert_file: cert, key_file: key } = compilation.settings.control
  if (cert === undefined && key === undefined) return undefined
  if (cert === undefined || key === undefined) {
    const [there, missing] = cert === undefined ? ['key_file', 'cert_file'] : ['cert_file', 'key_file']
    const message = `"${there}" needs "${missing}" as well`
    reportAtKey(compilation, { severity: 'error', path: ['control', there], message })
    return undefined
  }
  const certFile = readOwnFile(compilation, ['control', 'cert_file'], cert)
  const keyFile = readSecretFile(compilation, ['control', 'key_file'], key)
  if (certFile.text !== undefined && keyFile.text !== undefined) {
    try {
      createSecureContext({ cert: certFile.text, key: keyFile.text })
    } catch (error) {
      reportError(compilation, ['control', 'cert_file'], `not usable with its key: ${(error as Error).message}`)
    }
  }
  return { certFile: certFile.file, keyFile: keyFile.file }
}

function checkTokens(compilation: Compilation, name: string): string {
  const path = ['control', 'tokens']
  const { file, text } = readOwnFile(compilation, path, name, 'error')
  const tokens = text === undefined ? [] : readTokens(text)
  if ('problem' in tokens) reportError(compilation, path, `${file}: ${tokens.problem}`)
  // It holds only hashes, which everybody may read.
  if (text !== undefined && (fileModeOf(file) & 0o002) !== 0) {
    const message = `${file} is world-writable`
    reportFinding(compilation, { severity: 'warning', path, message, hint: `run: chmod o-w ${file}` })
  }
  return file
}
