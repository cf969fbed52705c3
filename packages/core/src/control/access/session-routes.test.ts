import { readPrefix } from '@windrose/ip'
import { AUTHORIZED, openApi, type Reply, type TestApi } from '@windrose/server/testing/control-api'
import { openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { SESSION_MS } from './grants.ts'
import type { GuardRules } from './guard.ts'

const HOST = '127.0.0.1:8053'
const PAGE = { host: HOST, origin: `http://${HOST}` }
const DRAIN = JSON.stringify({ target: 'fra', action: 'drain', reason: 'kernel update', author: 'mallory' })

let server: ServerFixture
let apis: TestApi[] = []

beforeAll(async () => {
  server = await openFixture()
})
afterEach(async () => {
  await Promise.all(apis.map((api) => api.close()))
  apis = []
  for (const { id } of server.fleet.overrides.inForce)
    await server.fleet.clear({ id, by: '', at: server.host.clock.wallMs() })
})
afterAll(() => server.close())

async function open(rules: Partial<GuardRules> = {}): Promise<TestApi> {
  const api = await openApi(server, rules)
  apis.push(api)
  return api
}

const signIn = (api: TestApi, token: string): Promise<Reply> =>
  api.call('POST', '/api/v1/session', { ...PAGE, authorization: `Bearer ${token}` })
const cookieOf = ({ headers }: Reply): string => headers['set-cookie']![0]!.split(';')[0]!
const drain = (api: TestApi, headers: Readonly<Record<string, string>>): Promise<Reply> =>
  api.call('POST', '/api/v1/overrides', { 'content-type': 'application/json', ...headers }, DRAIN)

test('after sign-in a cookie that scripts cannot read authenticates the user, who is recorded as the author', async () => {
  const api = await open()
  const signed = await signIn(api, 'token-of-an-operator')
  expect(signed.json()).toEqual({ user: 'alice', role: 'operate', by: 'session' })
  expect(signed.headers['set-cookie']).toEqual([
    expect.stringMatching(/^windrose8053=[\w.-]+; Path=\/; Max-Age=43200; HttpOnly; SameSite=Strict$/),
  ])
  const cookie = cookieOf(signed)
  expect((await api.get('/api/v1/session', { ...PAGE, cookie })).json()).toMatchObject({ user: 'alice' })
  const made = await drain(api, { ...PAGE, cookie })
  expect([made.statusCode, made.json().override.author]).toEqual([201, 'alice'])
  const path = '/api/v1/overrides/site:fra?by=mallory'
  expect((await api.call('DELETE', path, { ...PAGE, cookie })).statusCode).toBe(200)
  const { actions } = (await api.get('/api/v1/audit')).json()
  expect(actions[0]).toMatchObject({ action: 'cleared', by: 'alice' })
})

test('a session has the role of its token', async () => {
  const api = await open()
  const cookie = cookieOf(await signIn(api, 'token-of-a-reader'))
  const refused = await drain(api, { ...PAGE, cookie })
  expect([refused.statusCode, refused.json().detail]).toEqual([403, '"grafana" has the role read; this needs operate'])
  expect((await signIn(api, 'token-of-a-pusher')).statusCode).toBe(403)
  expect((await signIn(api, 'wrong')).statusCode).toBe(401)
})

test.each([
  ['of another origin', { host: HOST, origin: 'http://127.0.0.1:9999' }, 403],
  ['that does not say its origin', { host: HOST }, 403],
])('a page %s cannot act with the session', async (_, headers, status) => {
  const api = await open()
  const cookie = cookieOf(await signIn(api, 'token-of-an-operator'))
  expect((await drain(api, { ...headers, cookie })).statusCode).toBe(status)
  expect(server.fleet.overrides.inForce).toEqual([])
})

test('a session ends after 12 hours, and neither its end nor its owner can be changed', async () => {
  let ahead = 0
  const api = await open({ now: () => server.host.clock.wallMs() + ahead })
  const cookie = cookieOf(await signIn(api, 'token-of-an-operator'))
  const user = async (sent: string): Promise<string | null> =>
    (await api.get('/api/v1/session', { ...PAGE, cookie: sent })).json().user
  ahead = SESSION_MS - 60_000
  expect(await user(`other=1; ${cookie}`)).toBe('alice')
  expect(await user(cookie.replace('=1', '=2'))).toBeNull()
  expect(await user(cookie.slice(0, -3))).toBeNull()
  ahead = SESSION_MS + 60_000
  expect(await user(cookie)).toBeNull()
})

test('an open page must authenticate again every ten minutes', async () => {
  const api = await open()
  let time = performance.now()
  const clock = jest.spyOn(performance, 'now').mockImplementation(() => {
    time += 150_000
    return time
  })
  const { body } = await api.get('/api/v1/events')
  clock.mockRestore()
  expect(body).toMatch(/^event: status\ndata: \{/)
})

test('signing out makes the browser forget the cookie', async () => {
  const api = await open()
  const { statusCode, headers } = await api.call('DELETE', '/api/v1/session', PAGE)
  expect([statusCode, headers['set-cookie']![0]]).toEqual([204, expect.stringMatching(/^windrose8053=; .*Max-Age=0;/)])
})

describe('on an address that other machines reach', () => {
  const elsewhere = { isLocal: false }
  const network = (text: string) => readPrefix(text)!.prefix
  const headers = { host: 'ns1.example.com', origin: 'https://ns1.example.com' }

  test('the page is public, and data needs a sign-in', async () => {
    const api = await open(elsewhere)
    expect((await api.get('/', headers)).statusCode).not.toBe(401)
    expect((await api.get('/api/v1/session', headers)).json()).toEqual({ user: null, role: null, by: null })
    expect((await api.get('/api/v1/status', headers)).statusCode).toBe(401)
    const signed = await api.call('POST', '/api/v1/session', {
      ...headers,
      authorization: AUTHORIZED['authorization']!,
    })
    expect(signed.headers['set-cookie']![0]).toMatch(/^windrose=.*; Secure$/)
    expect((await api.get('/api/v1/status', { ...headers, cookie: cookieOf(signed) })).statusCode).toBe(200)
  })

  test('reading can be opened to a network, and nothing else is', async () => {
    const api = await open({ ...elsewhere, readers: [network('127.0.0.0/8')] })
    expect((await api.get('/api/v1/status', headers)).statusCode).toBe(200)
    expect((await drain(api, headers)).statusCode).toBe(401)
    const other = await open({ ...elsewhere, readers: [network('192.0.2.0/24')] })
    expect((await other.get('/api/v1/status', headers)).statusCode).toBe(401)
  })

  test('a listed proxy names the user, and nobody else can', async () => {
    const named = { ...headers, 'x-remote-user': 'bob', authorization: 'Basic Ym9iOnNlY3JldA==' }
    const proxy = { header: 'x-remote-user', role: 'operate' } as const
    const api = await open({ ...elsewhere, proxy: { ...proxy, addresses: [network('127.0.0.1')] } })
    expect((await api.get('/api/v1/session', named)).json()).toEqual({ user: 'bob', role: 'operate', by: 'proxy' })
    expect((await drain(api, named)).json().override.author).toBe('bob')
    expect((await api.get('/api/v1/status', { ...headers, 'x-remote-user': 'root, bob' })).statusCode).toBe(401)
    const other = await open({ ...elsewhere, proxy: { ...proxy, addresses: [network('192.0.2.7')] } })
    expect((await other.get('/api/v1/status', named)).statusCode).toBe(401)
  })
})
