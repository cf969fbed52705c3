import { readRedisUrl, type StoreAccess } from '@windrose/system'
import { type Compilation, reportAtKey, reportError, reportFinding } from '../compilation.ts'
import { readOwnFile, readSecretFile } from '../files/own-file.ts'
import type { StoreSettings } from '../schema/store.ts'
import { withoutUndefined } from '../values/without-undefined.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { valueAt } from '../yaml/source-document.ts'

/** Where health and overrides are shared. */
export function compileStores(compilation: Compilation): StoreAccess[] {
  return compilation.settings.health.stores.map((store, i) => compileStore(compilation, store, ['health', 'stores', i]))
}

function compileStore(compilation: Compilation, store: StoreSettings, path: DocumentPath): StoreAccess {
  checkUrl(compilation, store, path)
  for (const [key, needed] of NEEDS) {
    if (store[key] === undefined || store[needed] !== undefined) continue
    const message = `"${key}" needs "${needed}" as well`
    reportAtKey(compilation, { severity: 'error', path: [...path, key], message })
  }
  const file = (key: FileKey, read = readSecretFile): string | undefined =>
    store[key] === undefined ? undefined : read(compilation, [...path, key], store[key]).file
  return withoutUndefined({
    url: store.url,
    username: store.username,
    passwordFile: file('password_file'),
    caFile: file('ca_file', readOwnFile),
    certFile: file('cert_file', readOwnFile),
    keyFile: file('key_file'),
    serverName: store.server_name,
    sentinelUsername: store.sentinel_username,
    sentinelPasswordFile: file('sentinel_password_file'),
  })
}

type FileKey = Extract<keyof StoreSettings, `${string}_file`>

const NEEDS = [
  ['cert_file', 'key_file'],
  ['key_file', 'cert_file'],
  ['sentinel_username', 'sentinel_password_file'],
] as const

function checkUrl(compilation: Compilation, store: StoreSettings, path: DocumentPath): void {
  const urlPath = typeof valueAt(compilation.document, path) === 'string' ? path : [...path, 'url']
  const url = readRedisUrl(store.url)
  if ('problem' in url) {
    reportError(compilation, urlPath, url.problem)
    return
  }
  if (store.sentinel_password_file !== undefined && url.kind !== 'sentinel') {
    const message = '"sentinel_password_file" is for Sentinels'
    reportError(compilation, urlPath, message, 'redis+sentinel://HOST:PORT,HOST:PORT/MASTER')
  }
  if (url.password === undefined) return
  if (store.password_file === undefined) {
    const hint = 'put it into a file, and name that in "password_file"'
    reportFinding(compilation, { severity: 'warning', path: urlPath, message: 'holds a password', hint })
  } else {
    const message = 'holds a password, and there is a "password_file" too'
    reportError(compilation, urlPath, message, 'remove it from the URL')
  }
}
