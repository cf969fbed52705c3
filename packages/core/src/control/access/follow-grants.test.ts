import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatTokens } from '@windrose/config'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { hashToken } from '@windrose/system'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { Lifecycle } from '../../lifecycle.ts'
import { followGrants } from './follow-grants.ts'

const OWN = 'the-token-of-the-state-directory'
const textOf = (...names: string[]) =>
  formatTokens(names.map((name) => ({ name, role: 'operate', sha256: hashToken(name) })))

const closers: (() => Promise<void>)[] = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

async function open(options = {}) {
  const server: ServerFixture = await openFixture(CONFIG, options)
  const file = join(server.directory, 'tokens.yaml')
  writeFileSync(file, textOf('alice', 'bob'))
  server.writeConfig(`${CONFIG}\ncontrol: { tokens: tokens.yaml }`)
  await server.reloader.reload('api')
  let poll = () => {}
  const served = {
    get current() {
      return server.served.current
    },
    followFiles: (onChange) => {
      poll = onChange
    },
  }
  const lifecycle = new Lifecycle(server.host.clock, true)
  const start = () => followGrants(() => OWN, { ...server, served, lifecycle })
  let grants = start()
  closers.push(
    () => server.close(),
    () => lifecycle.stop(),
  )
  return {
    server,
    get grants() {
      return grants
    },
    write(text?: string) {
      if (text === undefined) rmSync(file)
      else writeFileSync(file, text)
      return poll()
    },
    async restart(text?: string) {
      await lifecycle.stop()
      if (text !== undefined) writeFileSync(file, text)
      grants = start()
    },
    poll: () => poll(),
    working: () => ['alice', 'bob'].filter((token) => grants.ofToken(token, server.host.clock.wallMs()) !== undefined),
    problems: () => server.fleet.problems.all.filter(({ kind }) => kind === 'tokens_unusable'),
  }
}

async function openTwo() {
  const memory = new SharedMemory()
  const a = await open({ memory, name: 'a' })
  const b = await open({ memory, name: 'b' })
  const exchange = async () => {
    for (const { server } of [a, b, a, b, a, b]) await server.fleet.beat()
    for (const { server } of [a, b]) server.fleet.step()
  }
  await exchange()
  return { a, b, exchange }
}

test('a token that leaves the file of one server ends on both, with its sessions, until it returns to that file', async () => {
  const { a, b, exchange } = await openTwo()
  const session = b.grants.openSession(b.grants.ofToken('bob', 0)!, b.server.host.clock.wallMs())
  await a.write(textOf('alice'))
  await exchange()
  expect([a.working(), b.working()]).toEqual([['alice'], ['alice']])
  expect(b.grants.ofSession(session, b.server.host.clock.wallMs())).toBeUndefined()
  await b.write(`${textOf('alice', 'bob')}# copied again`)
  await exchange()
  expect(b.working()).toEqual(['alice'])
  await a.write(textOf('alice', 'bob'))
  await exchange()
  expect([a.working().length, b.working().length]).toEqual([2, 2])
})

test('a token that was removed while its server was stopped ends on the others', async () => {
  const { a, b, exchange } = await openTwo()
  await a.restart(textOf('bob'))
  await exchange()
  expect(b.working()).toEqual(['bob'])
})

test.each([
  ['removed', textOf('alice')],
  ['commented out', textOf('alice') + textOf('bob').replace(/^/gm, '# ')],
])(
  'a token that is %s ends although the file has a mistake; the others work, and the status says so',
  async (_, text) => {
    const { a, b, exchange } = await openTwo()
    await a.write(text.replace('operate', 'Operate'))
    await exchange()
    expect([a.working(), b.working()]).toEqual([['alice'], ['alice']])
    expect(a.problems()).toMatchObject([{ message: expect.stringContaining('invalid token "alice"') }])
    await a.write(textOf('alice'))
    expect(a.problems()).toEqual([])
  },
)

test.each([
  ['missing', undefined],
  ['empty', ''],
  ['too large', ' '.repeat(4 * 1024 * 1024 + 1)],
])('a token file that is %s ends its tokens on this server only', async (_, text) => {
  const { a, b, exchange } = await openTwo()
  await a.write(text)
  await exchange()
  expect([a.working(), b.working(), a.problems().length]).toEqual([[], ['alice', 'bob'], 1])
  expect(a.grants.ofToken(OWN, 0)?.role).toBe('administer')
  await a.write(textOf('alice', 'bob'))
  expect(a.working()).toEqual(['alice', 'bob'])
})

test('tokens end with the reload that removes control.tokens, and are not revoked elsewhere', async () => {
  const a = await open()
  a.server.writeConfig(CONFIG)
  await a.server.reloader.reload('api')
  await a.poll()
  expect([a.working(), a.server.fleet.revoked.inForce, a.server.loadStatus.restartNeeded]).toEqual([[], [], []])
})

test('a token and its sessions end when it expires', async () => {
  const a = await open()
  const end = Date.parse('2031-03-01T12:00:00+01:00')
  await a.write(`${textOf('bob')}  expires: 2031-03-01T12:00:00+01:00\n`)
  const session = a.grants.openSession(a.grants.ofToken('bob', end - 1)!, end - 1)
  expect(a.grants.ofSession(session, end - 1)?.name).toBe('bob')
  expect([a.grants.ofToken('bob', end), a.grants.ofSession(session, end)]).toEqual([undefined, undefined])
  await a.write(`${textOf('bob')}  expires: soon\n`)
  expect(a.problems()[0]!.message).toContain('invalid "expires" of token "bob"')
})

test('a session that was signed out stays ended after a restart, and others of its token go on', async () => {
  const a = await open()
  const now = a.server.host.clock.wallMs()
  const [first, second] = [1, 2].map(() => a.grants.openSession(a.grants.ofToken('bob', now)!, now))
  a.grants.closeSession(first!, now)
  await a.restart()
  expect([first, second].map((session) => a.grants.ofSession(session!, now)?.name)).toEqual([undefined, 'bob'])
})

test('no session comes back after more sign-outs than are remembered', async () => {
  const { grants } = await open()
  const sessions = Array.from({ length: 150 }, (_, i) => grants.openSession(grants.ofToken('bob', i)!, i))
  for (const session of sessions) grants.closeSession(session, 200)
  expect(sessions.filter((session) => grants.ofSession(session, 200) !== undefined)).toEqual([])
})

test('a token without a name cannot name another author', async () => {
  const a = await open()
  await a.write(formatTokens([{ name: '', role: 'operate', sha256: hashToken('bob') }]))
  expect(a.grants.ofToken('bob', 0)?.name).toBe('unnamed token')
})
