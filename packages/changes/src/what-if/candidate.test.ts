import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { AUTHORIZED, openApi, type TestApi, TOKEN } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture, ZONE } from '@windrose/server/testing/server'

const READER = 'token-of-a-reader'
const SECRET = 'onlyamarker'
let server: ServerFixture
let api: TestApi
let outside: string
let stateDir: string

beforeAll(async () => {
  server = await openFixture(CONFIG.includes('state_dir') ? CONFIG : `${CONFIG}\nstate_dir: state`)
  api = await openApi(server)
  outside = mkdtempSync(join(tmpdir(), 'windrose-'))
  stateDir = server.served.current.compiled.configuration.stateDir
  mkdirSync(stateDir, { recursive: true })
  for (const folder of [outside, server.directory, stateDir]) {
    for (const name of ['secret', 'secret.yaml']) writeFileSync(join(folder, name), `${SECRET}: ${SECRET}\n`)
  }
  writeFileSync(join(outside, 'private.zone'), ZONE)
  symlinkSync(join(outside, 'secret.yaml'), join(server.directory, 'link.yaml'))
})
afterAll(async () => {
  await api.close()
  await server.close()
  rmSync(outside, { recursive: true })
})

describe.each(['simulate', 'replay'])('%s', (route) => {
  async function ask(token: string, sent: object) {
    const headers = { ...AUTHORIZED, authorization: `Bearer ${token}`, 'content-type': 'application/json' }
    const { statusCode, body } = await api.call(
      'POST',
      `/api/v1/${route}`,
      headers,
      JSON.stringify({ queries: 'www.gslb.example', ...sent }),
    )
    return { status: statusCode, quotes: body.includes(SECRET), body }
  }
  const send = (text: string, more = {}) => ask(READER, { config: 'new.yaml', files: { 'new.yaml': text, ...more } })

  test('a reader may name no path outside the folder of the configuration, or in the state directory', async () => {
    const paths = [
      join(outside, 'secret.yaml'),
      join(outside, 'missing'),
      join(server.directory, 'link.yaml'),
      join(stateDir, 'secret.yaml'),
    ]
    for (const config of paths) expect(await ask(READER, { config })).toMatchObject({ status: 403, quotes: false })
  })

  test('a reader may try a file in the folder, and sees where its errors are but not its text', async () => {
    expect((await ask(READER, { config: server.configFile })).status).toBe(200)
    const refused = await ask(READER, { config: join(server.directory, 'secret.yaml') })
    expect(refused).toMatchObject({ status: 422, quotes: false })
    expect(JSON.parse(refused.body).problems[0]).toMatchObject({ line: 1, column: 1 })
  })

  test('an administrator sees the text of a configuration anywhere, but not of other files or the state directory', async () => {
    const quotes = async (...path: string[]) => (await ask(TOKEN, { config: join(...path) })).quotes
    expect([
      await quotes(outside, 'secret.yaml'),
      await quotes(outside, 'secret'),
      await quotes(stateDir, 'secret.yaml'),
    ]).toEqual([true, false, false])
  })

  test('a reader may send a configuration, which uses the zone files in force, and sees its errors', async () => {
    const moved = await send(CONFIG.replace('192.0.2.1', '192.0.2.77'))
    expect(moved.status).toBe(200)
    expect(moved.body).toContain('new.yaml')
    expect(await send(`${CONFIG}\n${SECRET}: 1`)).toMatchObject({ status: 422, quotes: true })
  })

  test('a sent configuration reads no file of the server, and cannot tell whether one exists', async () => {
    const texts = (path: string) => [
      CONFIG.replace(/records: [^\s,}]+/, `records: ${path}`),
      `${CONFIG}\ninclude: [${path}, "${path}*"]`,
      `${CONFIG}\ncontrol: { tokens: ${path}, cert_file: ${path}, key_file: ${path} }`,
      `${CONFIG}\nnotify: [{ command: ${path} }, { url_file: ${path} }]\n${'nonsense'}: 1`,
      `${CONFIG.replace(/^geo:.*$/m, '')}\ngeo: { databases: [${path}] }`,
    ]
    const outcomes = async (name: string) => {
      const found = []
      for (const text of texts(join(outside, name))) {
        const { status, quotes, body } = await send(text)
        expect(quotes).toBe(false)
        found.push(
          status === 200 ? status : JSON.parse(body).problems.map(({ message }) => message.replaceAll(name, 'FILE')),
        )
      }
      return found
    }
    const missing = await outcomes('missing')
    expect(missing[0]).toContainEqual(expect.stringContaining('it was not sent'))
    for (const name of ['secret.yaml', 'private.zone']) expect(await outcomes(name)).toEqual(missing)
  })

  test('a sent configuration does not get the text of the one in force by naming it as a zone', async () => {
    const { status, body } = await send(CONFIG.replace(/records: [^\s,}]+/, 'records: windrose.yaml'))
    expect(status).toBe(422)
    expect(body).not.toContain('192.0.2')
  })

  test('the configuration must be one of the sent files, or an absolute path', async () => {
    expect((await ask(READER, { config: join(outside, 'secret.yaml'), files: {} })).status).toBe(400)
    expect((await ask(TOKEN, { config: 'windrose.yaml' })).status).toBe(400)
  })
})
