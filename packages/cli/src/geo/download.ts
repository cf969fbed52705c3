import { hash } from 'node:crypto'
import { gunzipSync } from 'node:zlib'
import { describeConnectionError, fetchByProxy, type Proxies, proxiesOf, splitLogin } from '@windrose/system'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { composeGeoipCountry } from './geoip-country.ts'
import { registryOf } from './npm-registry.ts'
import { findSizeLimit, type SizeLimit } from './size-limit.ts'

/** The source of a database: a URL, MaxMind with an account, or an npm package. Without any it is `DBIP_URL`. */
export interface GeoSource {
  /** `{month}` stands for this month, as in 2026-06, or for the last one if this month has no file yet. */
  readonly url?: string | undefined
  /** A MaxMind edition, such as GeoLite2-City. It needs the account ID and the licence key. */
  readonly edition?: string | undefined
  readonly account?: string | undefined
  readonly key?: string | undefined
  readonly package?: string | undefined
}

/** DB-IP publishes a file at the beginning of each month. */
const DBIP_URL = 'https://download.db-ip.com/free/dbip-city-lite-{month}.mmdb.gz'
const DBIP_OCTETS = 134e6

/** Whether no source is named, so that the database comes from DB-IP. */
export function isDefaultSource({ url, edition, package: name }: GeoSource): boolean {
  return (url ?? edition ?? name) === undefined
}

/** Downloads a database: one file, or all those of an archive. Throws a CommandFailure that says what to do. */
export async function downloadDatabase(source: GeoSource): Promise<Uint8Array[]> {
  const { url, edition, account, key } = source
  const limit = findSizeLimit()
  // A small machine need not download the file each week to find that out.
  if (isDefaultSource(source) && limit.octets < DBIP_OCTETS) throw limit.refusal
  if (url !== undefined || isDefaultSource(source))
    return databasesIn(await downloadMonthly(url ?? DBIP_URL, limit), limit)
  if (edition === undefined) return downloadPackage(source.package!, limit)
  if (account === undefined || key === undefined) {
    throw new CommandFailure('--edition needs MAXMIND_ACCOUNT_ID and MAXMIND_LICENSE_KEY', ExitCode.usage)
  }
  const headers = { authorization: `Basic ${Buffer.from(`${account}:${key}`).toString('base64')}` }
  const file = new URL(`https://download.maxmind.com/geoip/databases/${edition}/download?suffix=tar.gz`)
  return databasesIn(await download(file, { headers, login: 'the account ID and the licence key', limit }), limit)
}

async function downloadMonthly(template: string, limit: SizeLimit): Promise<Buffer> {
  const today = new Date()
  const [current, last] = [0, 1].map((ago) => {
    const month = new Date(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - ago)).toISOString().slice(0, 7)
    const text = template.replaceAll('{month}', month)
    if (URL.canParse(text)) return new URL(text)
    // The text may contain a password.
    throw new CommandFailure('invalid --url: expected one such as https://example.com/city.mmdb', ExitCode.usage)
  }) as [URL, URL]
  const request = { login: 'the login in the URL', limit }
  return download(current, current.href === last.href ? request : { ...request, ifMissing: last })
}

/** Downloads the database in the latest version of a package. Contacts only the configured registry, also for the file. */
async function downloadPackage(name: string, limit: SizeLimit): Promise<Uint8Array[]> {
  const { url, headers, proxies } = registryOf(name)
  if (!URL.canParse(url)) throw new CommandFailure('invalid registry in the configuration of npm: expected a URL')
  const request = { headers, proxies, login: 'the token in .npmrc', limit }
  const accept = 'application/vnd.npm.install-v1+json'
  const document = await download(new URL(name.replace('/', '%2f'), url), {
    ...request,
    headers: { ...headers, accept },
  })
  const latest = readLatest(document)
  if (latest === undefined) {
    const message = `${new URL(url).origin} has no latest version of ${name}; check the name, and the registry in .npmrc`
    throw new CommandFailure(message, ExitCode.unreachable)
  }
  const { version, pathname, integrity } = latest
  // The registry may return its public address although this machine uses a mirror. The path is the same on both.
  const path = pathname.slice(pathname.indexOf(`/${name}/-/`) + 1)
  const octets = await download(new URL(`./${path.replace(/^\/+/, '')}`, url), request)
  const found = `sha512-${hash('sha512', octets, 'base64')}`
  if (found !== integrity) throw new CommandFailure(`${name}@${version} is damaged: its checksum is ${found}`)
  const plain = unpack(octets, limit)
  const composed = composeGeoipCountry(readTar(plain) ?? new Map(), version)
  return composed === undefined ? databasesIn(plain, limit) : [composed]
}

/** Reads the abbreviated metadata of a package. Undefined for anything else, such as a login page. */
function readLatest(document: Buffer): { version: string; pathname: string; integrity: unknown } | undefined {
  try {
    const { 'dist-tags': tags, versions } = JSON.parse(document.toString())
    const { tarball, integrity } = versions[tags.latest].dist
    return { version: String(tags.latest), pathname: new URL(tarball).pathname, integrity }
  } catch {
    return undefined
  }
}

interface Request {
  readonly headers?: Readonly<Record<string, string>>
  readonly proxies?: Proxies
  /** What to check if the server refuses the login. */
  readonly login: string
  readonly limit: SizeLimit
  readonly ifMissing?: URL
}

async function download(given: URL, { ifMissing, ...request }: Request): Promise<Buffer> {
  const { url, headers: login } = splitLogin(given)
  const init = { headers: { ...login, ...request.headers }, signal: AbortSignal.timeout(TIMEOUT_MS) }
  const place = `${url.origin}${url.pathname}`
  try {
    const response = await fetchByProxy(url, init, request.proxies ?? proxiesOf())
    if (response.ok) return await readBody(response, request.limit)
    await response.body?.cancel()
    if (response.status === 404 && ifMissing !== undefined) return await download(ifMissing, request)
    const hint = response.status === 401 ? `; check ${request.login}` : ''
    throw new CommandFailure(`${place} answered ${response.status}${hint}`, ExitCode.unreachable)
  } catch (error) {
    if (error instanceof CommandFailure) throw error
    const cause = ((error as Error).cause ?? error) as Error
    throw new CommandFailure(`cannot download ${place}: ${describeConnectionError(cause)}`, ExitCode.unreachable)
  }
}

const TIMEOUT_MS = 300_000

async function readBody({ body, headers }: Response, limit: SizeLimit): Promise<Buffer> {
  const chunks: Uint8Array[] = []
  let length = 0
  for await (const chunk of body ?? []) {
    length += chunk.length
    if (Math.max(length, Number(headers.get('content-length'))) > limit.octets) throw limit.refusal
    chunks.push(chunk)
  }
  return Buffer.concat(chunks)
}

function unpack(octets: Buffer, limit: SizeLimit): Buffer {
  if (octets[0] !== 0x1f || octets[1] !== 0x8b) return octets
  try {
    return gunzipSync(octets, { maxOutputLength: limit.octets })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') throw limit.refusal
    throw new CommandFailure(`cannot unpack the download, keeping the current database: ${(error as Error).message}`)
  }
}

/** Finds the databases in a download: a plain file, gzipped, or in a gzipped tar, as MaxMind and npm pack them. */
function databasesIn(octets: Buffer, limit: SizeLimit): Uint8Array[] {
  const plain = unpack(octets, limit)
  const found = [...(readTar(plain) ?? [])].filter(([name]) => name.endsWith('.mmdb'))
  return found.length === 0 ? [plain] : found.map(([, file]) => file)
}

const TAR_BLOCK = 512

/** Reads the files in a tar (POSIX ustar), by name; undefined if the octets are not a tar. */
function readTar(octets: Buffer): ReadonlyMap<string, Buffer> | undefined {
  if (octets.toString('latin1', 257, 262) !== 'ustar') return undefined
  const files = new Map<string, Buffer>()
  const text = (at: number, length: number): string => octets.toString('latin1', at, at + length).replace(/\0.*$/s, '')
  for (let at = 0; at + TAR_BLOCK <= octets.length;) {
    const size = Math.max(0, Number.parseInt(text(at + 124, 12), 8) || 0)
    const start = at + TAR_BLOCK
    files.set(text(at, 100), octets.subarray(start, start + size))
    at = start + Math.ceil(size / TAR_BLOCK) * TAR_BLOCK
  }
  return files
}
