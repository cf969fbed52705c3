import { type Compilation, reportAtKey, reportFinding } from '../compilation.ts'
import type { ReceiverFile, ReceiverUrl } from '../configuration.ts'
import { readSecretFile } from '../files/own-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { type ReceiverValue, readBearerToken, readHeaderValue, readPassword } from './receiver-values.ts'

type Entry = Compilation['settings']['notify'][number]

/** Compiles `auth` of the receiver at `path`. */
export function compileAuth(compilation: Compilation, path: DocumentPath, { auth }: Entry): ReceiverUrl['auth'] {
  if (auth === undefined) return undefined
  const { user, password_file: password, token_file: token } = auth
  if (token !== undefined && user === undefined && password === undefined)
    return { user, secret: loadReceiverFile(compilation, [...path, 'auth', 'token_file'], token, readBearerToken) }
  if (token === undefined && user !== undefined && password !== undefined)
    return { user, secret: loadReceiverFile(compilation, [...path, 'auth', 'password_file'], password, readPassword) }
  const message = 'expected either "user" and "password_file", or "token_file"'
  reportAtKey(compilation, { severity: 'error', path: [...path, 'auth'], message })
  return undefined
}

/** Compiles `headers` of the receiver at `path`. */
export function compileHeaders(compilation: Compilation, path: DocumentPath, entry: Entry): ReceiverUrl['headers'] {
  const given = Object.entries(entry.headers ?? {})
  const refuse = (message: string, ...at: string[]): void =>
    reportAtKey(compilation, { severity: 'error', path: [...path, 'headers', ...at], message })
  if (given.length > HEADERS_MAX) refuse(`${given.length} headers: expected at most ${HEADERS_MAX}`)
  const headers = new Map<string, string | ReceiverFile>()
  for (const [written, value] of given.slice(0, HEADERS_MAX)) {
    const name = written.toLowerCase()
    if (OWN_HEADER.test(name)) refuse('windrose controls this header itself: remove it', written)
    if (headers.has(name)) refuse('this header is set twice, because case does not count: remove one', written)
    if (name === 'authorization' && entry.auth !== undefined)
      refuse('"auth" sets this header too: remove one of the two', written)
    const found =
      typeof value === 'string'
        ? readHeaderValue(value)
        : { value: loadReceiverFile(compilation, [...path, 'headers', written, 'file'], value.file, readHeaderValue) }
    if ('problem' in found) refuse(found.problem, written)
    else headers.set(name, found.value)
  }
  return headers.size === 0 ? undefined : Object.fromEntries(headers)
}

const HEADERS_MAX = 32
/** These describe the body or the connection. `fetch` drops some of them, and fails on others. */
const OWN_HEADER =
  /^(host|content-(type|length|encoding)|transfer-encoding|connection|keep-alive|upgrade|expect|te|trailer|proxy-.*)$/

/** Reads a file of a receiver. Invalid content is only a warning: a broken pager must not keep a name server from starting. */
export function loadReceiverFile(
  compilation: Compilation,
  path: DocumentPath,
  name: string,
  read: (text: string) => ReceiverValue,
  open: typeof readSecretFile = readSecretFile,
): ReceiverFile {
  const loaded = open(compilation, path, name)
  const found = loaded.text === undefined ? undefined : read(loaded.text)
  if (found !== undefined && 'problem' in found)
    reportFinding(compilation, { severity: 'warning', path, message: `${loaded.file}: ${found.problem}` })
  return loaded
}
