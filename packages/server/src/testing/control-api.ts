import { type IncomingHttpHeaders, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { setImmediate } from 'node:timers/promises'
import { promisify } from 'node:util'
import { composeOpenApi, ROUTES, type RouteSpec } from '@windrose/api'
import { ErrorBody } from '@windrose/api/routes/errors'
import type { GuardRules, Server } from '@windrose/core'
import { createControlServer } from '@windrose/core'
import { createGrants, type Grants } from '@windrose/core/control/access/grants'
import { hashToken } from '@windrose/system'

export const TOKEN = 'a-token-of-sixteen-characters-or-more'
export const AUTHORIZED: Readonly<Record<string, string>> = {
  host: '127.0.0.1:8053',
  authorization: `Bearer ${TOKEN}`,
}

/** TOKEN is the server's own token; the others have one role each. */
export const GRANTS: Grants = createGrants(
  () => TOKEN,
  () => [
    { name: 'alice', role: 'operate', sha256: hashToken('token-of-an-operator') },
    { name: 'grafana', role: 'read', sha256: hashToken('token-of-a-reader') },
    { name: 'batch', role: 'push', check: 'tcp', sha256: hashToken('token-of-a-pusher') },
    { name: 'web1', role: 'acme', sha256: hashToken('token-of-a-web-server') },
  ],
)

export interface Reply {
  readonly statusCode: number
  readonly headers: IncomingHttpHeaders
  readonly body: string
  // Untyped, because each test expects something else.
  readonly json: () => ReturnType<typeof JSON.parse>
}

/** The control API of a listening server. */
export interface TestApi {
  call(
    method: string,
    path: string,
    headers: Readonly<Record<string, string>>,
    body?: string,
    signal?: AbortSignal,
  ): Promise<Reply>
  /** Sends the token, unless it gets other headers. */
  get(path: string, headers?: Readonly<Record<string, string>>): Promise<Reply>
  /** Sends the token. */
  post(path: string, payload?: unknown): Promise<Reply>
  clear(which: string): Promise<Reply>
  /** Resolves when the server has noticed that all connections are closed. */
  idle(): Promise<void>
  close(): Promise<void>
}

export async function openApi(parts: Server, rules: Partial<GuardRules> = {}): Promise<TestApi> {
  const usual = { grants: GRANTS, address: '127.0.0.1', isLocal: true, readers: [], now: parts.host.clock.wallMs }
  const server = createControlServer(parts, { ...usual, ...rules }, 1000)
  await server.listen({ host: '127.0.0.1', port: 0 })
  const { port } = server.server.address() as AddressInfo
  /** Uses a plain request, because `fetch` does not allow another Host header. */
  const call: TestApi['call'] = async (method, path, headers, body, signal) => {
    const reply = await new Promise<Reply>((resolve, reject) => {
      const sent = request({ host: '127.0.0.1', port, method, path, headers, setHost: false, signal }, (response) => {
        const chunks: Buffer[] = []
        response.on('data', (chunk: Buffer) => chunks.push(chunk))
        response.on('end', () => {
          const text = Buffer.concat(chunks).toString()
          const { statusCode = 0, headers: received } = response
          resolve({ statusCode, headers: received, body: text, json: () => JSON.parse(text) })
        })
      })
      sent.on('error', reject)
      sent.end(body)
    })
    checkReply(`${method} ${path.replace(/\?.*/, '')}`, reply)
    return reply
  }
  return {
    call,
    get: (path, headers = AUTHORIZED) => call('GET', path, headers),
    post: (path, payload) =>
      payload === undefined
        ? call('POST', path, AUTHORIZED)
        : call('POST', path, { ...AUTHORIZED, 'content-type': 'application/json' }, JSON.stringify(payload)),
    clear: (which) => call('DELETE', `/api/v1/overrides/${which}`, AUTHORIZED),
    idle: async () => {
      while ((await promisify((done) => server.server.getConnections(done))()) > 0) await setImmediate()
      await setImmediate()
      await setImmediate()
    },
    close: () => server.close(),
  }
}

const { paths } = composeOpenApi('') as { paths: Record<string, Record<string, { responses: object }>> }

/** Checks that the reply matches the OpenAPI document. */
function checkReply(asked: string, { statusCode, body, json }: Reply): void {
  const pattern = (key: string): string => key.replace(/\{\w+\}$/, '.+').replace(/\{\w+\}/g, '[^/]+')
  const found = Object.entries<RouteSpec>(ROUTES).find(([key]) => new RegExp(`^${pattern(key)}$`).test(asked))
  if (found === undefined) return
  const [key, { output, type, statuses = [200] }] = found
  const [method = '', path = ''] = key.split(' ')
  expect(Object.keys(paths[path]![method.toLowerCase()]!.responses)).toContain(String(statusCode))
  const isSuccess = statuses.includes(statusCode)
  const schema = isSuccess ? output() : ErrorBody()
  const value = isSuccess && type !== undefined ? body : body === '' ? undefined : json()
  // Parsing drops fields that the schema does not have.
  expect(schema.parse(value)).toEqual(value)
}
