import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { endProcess, eventually, WINDROSE, windrose } from '../support/processes.ts'
import { buildRelease, programIn } from '../support/release-build.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

const FILES = {
  'windrose.yaml': `
sites: { ams: { country: NL }, ord: { country: US }, sin: { country: SG } }
services: { web: { policy: failover, pools: { ams: [192.0.2.1], ord: [192.0.2.2], sin: [192.0.2.3] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
server: { udp_threads: 1, stop_delay: 0s, resolvers: ["127.0.0.1:1"] }
health: { control: [] }
`,
  zone: '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n',
}

const programs: Record<string, string> = { today: WINDROSE }
let folder: string
let tokens: string
let server: TestServer

// The first run installs and builds the releases.
beforeAll(() => {
  for (const release of ['b7b9a8c8', '3ca5e60c', 'bcc11872']) programs[release] = programIn(buildRelease(release))
}, 1_800_000)

// The server has no store, so that only its state directory remembers. It drains parts of two sites and revokes two tokens.
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-going-back-'))
  tokens = join(folder, 'tokens.yaml')
  for (const name of ['stays', 'returns', 'leaves']) {
    await windrose('keys', 'token', name, '--role', 'read', '--file', tokens)
    writeFileSync(join(folder, `with-${name}`), readFileSync(tokens))
  }
  symlinkSync(WINDROSE, join(folder, 'windrose'))
  const control = (own: string): string => `listen: ${own}, tokens: ${tokens}`
  server = await startServer(FILES, { control, warmUp: true, program: join(folder, 'windrose') })
  for (const site of ['ams', 'ord']) await server.verb('drain', site, '--share', '25%', '--reason', 'test')
  await putTokens('stays', 2)
})

afterEach(async () => {
  // After an upgrade, the server is not the process that the test started.
  await endProcess((await statusOf(server)).pid)
  await server.stop()
  rmSync(folder, { recursive: true })
})

/** Puts back the token file as it was when it got this token, and waits until so many tokens are revoked. */
async function putTokens(last: string, revoked: number): Promise<void> {
  writeFileSync(tokens, readFileSync(join(folder, `with-${last}`)))
  await eventually(countRevoked, (count) => count === revoked)
}

/** The revocations that the server would send to others. They show nowhere else: its own file lacks these tokens. */
function countRevoked(): number {
  const { made = [], cleared = [] } = JSON.parse(server.read('state/state.json').split('\n')[1]!).revoked ?? {}
  return made.filter(({ id }) => !cleared.some((clearing) => clearing.id === id)).length
}

async function restartAs(release: string): Promise<void> {
  await server.halt()
  rmSync(join(folder, 'windrose'))
  symlinkSync(programs[release]!, join(folder, 'windrose'))
  await server.start()
}

async function drains(): Promise<string[]> {
  return (await statusOf(server)).overrides.map(({ target, share }) => `${target} ${share}`).sort()
}

test.each([
  ['a restart', () => restartAs('today')],
  ['windrose upgrade', async () => expect((await server.verb('upgrade')).code).toBe(0)],
])('partial drains and revocations return from b7b9a8c8 with %s', async (_, goForward) => {
  await restartAs('b7b9a8c8')
  await server.verb('drain', 'sin', '--reason', 'makes b7b9a8c8 write its state')
  expect([await drains(), countRevoked()]).toEqual([['site:sin undefined'], 0])
  await goForward()
  expect(await drains()).toEqual(['site:ams 0.25', 'site:ord 0.25', expect.stringContaining('site:sin')])
  await eventually(countRevoked, (count) => count === 2)
})

test.each(['3ca5e60c', 'bcc11872'])(
  '%s keeps partial drains and revocations in force, and what it clears stays cleared',
  async (release) => {
    await restartAs(release)
    expect(await drains()).toEqual(['site:ams 0.25', 'site:ord 0.25'])
    expect((await server.verb('undrain', 'ams')).code).toBe(0)
    expect(countRevoked()).toBe(2)
    await putTokens('returns', 1)
    await restartAs('today')
    expect(await drains()).toEqual(['site:ord 0.25'])
    await server.verb('undrain', 'ord')
    expect(countRevoked()).toBe(1)
  },
)
