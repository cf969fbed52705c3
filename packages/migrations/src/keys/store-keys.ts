import { type Fields, isFields } from '../fields.ts'
import { DEFAULT_PREFIX, joinNamespace } from '../namespace.ts'
import type { Translation } from './translation.ts'

/** Turns `health.store` and the keys beside it into one entry of `health.stores`. */
export function translateStore(translation: Translation, health: Fields): void {
  const { store } = health
  const path = ['health', 'store']
  if (store === 'memory') {
    delete health['store']
    translation.warn(path, 'no longer needed', 'remove it: a server without "stores" keeps everything itself')
  }
  if (store !== 'redis') return
  const url = urlOf(health)
  const entry: Fields = { url: url?.text }
  const moves: [key: string, written: string[]][] = [['url', [url?.key ?? 'store']]]
  for (const key of LOGIN_KEYS.filter((one) => Object.hasOwn(health, one))) {
    entry[key] = health[key]
    moves.push([key, [key]])
  }
  const { tls = {} } = health
  for (const [key, value] of Object.entries(isFields(tls) ? tls : {})) {
    entry[key] = value
    moves.push([key, ['tls', key]])
  }
  const refusal = findRefusal(health)
  for (const key of ['store', 'master', 'tls', ...PLACE_KEYS, ...LOGIN_KEYS]) delete health[key]
  if (refusal !== undefined) {
    translation.refuse(path, refusal, `write ${STORES}`)
    return
  }
  health['stores'] = [entry]
  translation.moved(['health', 'stores'], path)
  for (const [key, written] of moves) translation.moved(['health', 'stores', 0, key], ['health', ...written])
  const keys = moves.map(([key]) => (key === 'url' ? `url: ${url!.form}` : `${key}: ...`))
  translation.warn(path, 'replaced by "stores"', `write stores: [{ ${keys.join(', ')} }]`)
}

/** Makes `health.prefix` a part of the namespace. */
export function translatePrefix(translation: Translation, health: Fields): void {
  const { prefix, namespace } = health
  if (typeof prefix !== 'string' || (namespace !== undefined && typeof namespace !== 'string')) return
  delete health['prefix']
  const path = ['health', 'prefix']
  if (prefix === DEFAULT_PREFIX) {
    translation.warn(path, 'no longer needed', 'remove it')
    return
  }
  const joined = joinNamespace(prefix, namespace)
  health['namespace'] = joined
  translation.moved(['health', 'namespace'], path)
  translation.warn(path, 'now a part of "namespace"', `remove it, and write "namespace: ${joined}"`)
}

const PLACE_KEYS = ['url', 'sentinels', 'cluster']
const LOGIN_KEYS = ['username', 'password_file', 'sentinel_username', 'sentinel_password_file']
const STORES = 'stores: [{ url: redis://HOST:PORT }], with rediss:// for TLS'

function findRefusal(health: Fields): string | undefined {
  const { url, tls, stores } = health
  if (stores !== undefined) return 'replaced by "stores", which is set too'
  if (PLACE_KEYS.filter((key) => Object.hasOwn(health, key)).length !== 1 || urlOf(health) === undefined)
    return 'expected one of "url", "sentinels" with "master", and "cluster" beside it'
  if (tls === undefined) return undefined
  if (!isFields(tls)) return 'expected a mapping in "tls" beside it'
  return String(url).startsWith('redis:') ? '"tls" is set, but the URL is redis://, which is without TLS' : undefined
}

/** The URL, the key that it comes from, and its form for a message, which must not show a password. */
function urlOf({ url, sentinels, master, cluster, tls }: Fields): Url | undefined {
  const scheme = tls === undefined ? 'redis' : 'rediss'
  if (url !== undefined) return { key: 'url', text: url, form: '...' }
  if (Array.isArray(sentinels) && typeof master === 'string') {
    const text = `${scheme}+sentinel://${sentinels.join(',')}/${encodeURIComponent(master)}`
    return { key: 'sentinels', text, form: `"${text}"` }
  }
  if (!Array.isArray(cluster)) return undefined
  const text = `${scheme}+cluster://${cluster.join(',')}`
  return { key: 'cluster', text, form: `"${text}"` }
}

interface Url {
  readonly key: string
  readonly text: unknown
  readonly form: string
}
