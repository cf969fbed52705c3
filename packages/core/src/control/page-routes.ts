import { extname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { keptFile } from '@windrose/system'
import type { FastifyInstance, FastifyReply } from 'fastify'
import { ApiError } from '../api-error.ts'
import type { Host } from '../host.ts'

/** The dashboard, as static files of the package. The names of files below /assets/ contain a hash of their content. */
export function addPageRoutes(http: FastifyInstance, host: Host): void {
  let files: Promise<ReadonlyMap<string, PageFile>> | undefined

  http.get('/', (_request, reply) => send('index.html', 'no-cache', reply))
  http.get<{ Params: { file: string } }>('/assets/:file', ({ params }, reply) =>
    send(params.file, 'max-age=31536000, immutable', reply),
  )

  async function send(name: string, cache: string, reply: FastifyReply): Promise<Buffer> {
    files ??= readFiles(host)
    const content = (await files).get(name)
    if (content === undefined) throw new ApiError(404, `no such file: ${name.slice(0, 100)}`)
    const coding = CODINGS.find((candidate) => acceptsCoding(candidate, reply.request.headers['accept-encoding']))
    if (coding !== undefined) reply.header('content-encoding', coding)
    reply
      .type(TYPES[extname(name)]!)
      .header('cache-control', cache)
      .header('vary', 'accept-encoding')
      .header('content-security-policy', POLICY)
      .header('referrer-policy', 'no-referrer')
    return content[coding ?? 'plain']
  }
}

/** The smallest first. */
const CODINGS = ['br', 'gzip'] as const
type Coding = (typeof CODINGS)[number]
type PageFile = Readonly<Record<Coding | 'plain', Buffer>>

/** Whether an Accept-Encoding header allows a coding, by name or by `*`, with a weight above 0 (RFC 9110 section 12.5.3). */
export function acceptsCoding(wanted: Coding, header = ''): boolean {
  const codings = header
    .toLowerCase()
    .split(',')
    .map((coding) => coding.split(';').map((part) => part.trim()))
  const coding =
    codings.find(([name]) => (name === 'x-gzip' ? 'gzip' : name) === wanted) ?? codings.find(([name]) => name === '*')
  return coding !== undefined && !coding.some((part) => /^q=0(?:\.0*)?$/.test(part))
}

/** The page may run only its own script, talk only to this server, and not be framed. */
const POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
}

/** All files by name. Empty if windrose runs from its sources. */
async function readFiles({ disk, compression }: Host): Promise<ReadonlyMap<string, PageFile>> {
  const folder = fileURLToPath(keptFile(new URL('./dashboard', import.meta.url)))
  const names = await disk.list(folder).catch(() => [])
  const read = async (name: string): Promise<readonly [string, PageFile]> => {
    const plain = await disk.read(join(folder, name))
    // Shorter blocks give the map's outlines and the code their own Huffman tables, which saves 2 % of the script.
    return [name, { plain, gzip: await compression.gzip(plain, { memLevel: 6 }), br: await compression.brotli(plain) }]
  }
  return new Map(await Promise.all(names.map(read)))
}
