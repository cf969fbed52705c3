import { execFileSync } from 'node:child_process'
import { chmodSync, chownSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type KeptToken, readTokens } from '@windrose/config'
import type { Role } from '@windrose/system'
import { findToken } from '@windrose/system'
import { readFleetKeys } from '@windrose/system/credentials/fleet-keys'
import { formatPublicKey, readPrivateKey } from '@windrose/system/credentials/signing-key'
import { RedisServer } from '../../../store/src/testing/redis-server.ts'
import { makeFleetKeys } from './fleet-verb.ts'
import { showAcl } from './store-acl-verb.ts'
import { listTokens, makeToken, revokeToken } from './token-verbs.ts'

let folder: string
const printed: string[] = []
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-fleet-'))
  printed.length = 0
  jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  jest.spyOn(process.stdout, 'write').mockImplementation((text) => printed.push(String(text)) > 0)
})
afterEach(() => {
  jest.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

describe('windrose keys fleet', () => {
  const make = (servers: string[], agents: string[], rotate = false) =>
    makeFleetKeys({ servers, agent: agents, dir: join(folder, 'keys'), rotate })
  const fleet = () => {
    const keys = readFleetKeys(readFileSync(join(folder, 'keys/fleet.yaml'), 'utf8')) as ReadonlyMap<string, never[]>
    return new Map([...keys].map(([member, own]) => [member, own.map(formatPublicKey)]))
  }
  const publicKeyOf = (file: string) =>
    formatPublicKey(readPrivateKey(readFileSync(join(folder, 'keys', file), 'utf8')) as never)

  test('makes a private key for each member, which only its owner may read, and fleet.yaml', () => {
    make(['ams/ns1', 'ord/ns1'], ['ams/ns1'])
    const files = ['agent-ams-ns1.pem', 'server-ams-ns1.pem', 'server-ord-ns1.pem']
    expect(readdirSync(join(folder, 'keys')).sort()).toEqual([files[0], 'fleet.yaml', files[1], files[2]])
    for (const file of files) expect(statSync(join(folder, 'keys', file)).mode & 0o777).toBe(0o600)
    expect(fleet().get('agent:ams/ns1')).toEqual([publicKeyOf('agent-ams-ns1.pem')])
  })

  test('adds members, and with --rotate additional keys; existing keys stay', () => {
    make(['ams/ns1'], [])
    const first = publicKeyOf('server-ams-ns1.pem')
    make(['ams/ns1'], ['sin/probe-1'])
    expect(fleet().get('server:ams/ns1')).toEqual([first])
    expect(fleet().size).toBe(2)
    make(['ams/ns1'], [], true)
    expect(fleet().get('server:ams/ns1')).toEqual([first, publicKeyOf('server-ams-ns1.2.pem')])
    expect(publicKeyOf('server-ams-ns1.pem')).toBe(first)
  })

  test('refuses a name without its vantage', () => {
    expect(() => make(['ns1'], [])).toThrow('invalid name "ns1": expected VANTAGE/NAME, such as ams/ns1')
  })
})

describe('windrose keys token', () => {
  const file = () => join(folder, 'tokens.yaml')
  const make = (name: string, role: Role, check?: string): string => {
    makeToken({ name, role, check, file: file() })
    return printed.at(-1)!.trim()
  }
  const holderOf = (token: string) => findToken(readTokens(readFileSync(file(), 'utf8')) as KeptToken[], token)

  test("a team's token administers by default, and any other needs a role", () => {
    makeToken({ name: 'shop-ci', team: 'shop', file: file() })
    expect(holderOf(printed.at(-1)!.trim())).toMatchObject({ role: 'administer', team: 'shop' })
    expect(() => makeToken({ name: 'nobody', file: file() })).toThrow('add --role')
    expect(() => makeToken({ name: 'nobody', team: '', file: file() })).toThrow('invalid team ""')
  })

  test('limits a token to domains, lists them, and says that older servers need an upgrade', () => {
    makeToken({ name: 'web1', role: 'acme', domain: ['www.example.com', '*.example.org'], file: file() })
    expect(holderOf(printed.at(-1)!.trim())).toMatchObject({ domains: ['www.example.com', '*.example.org'] })
    expect(jest.mocked(process.stderr.write).mock.calls.join()).toContain('upgrade all servers first')
    listTokens({ file: file() })
    expect(printed.at(-1)).toContain('domain www.example.com, *.example.org')
  })

  test('says that a register token needs --network for a service whose check has a secret', () => {
    const warningOf = (name: string, role: Role, limits = {}): string => {
      const write = jest.mocked(process.stderr.write).mockClear()
      makeToken({ name, role, check: undefined, file: file(), ...limits })
      return write.mock.calls.join()
    }
    expect(warningOf('a', 'register')).toMatch(/without --network.*secret/)
    expect(warningOf('b', 'register', { network: ['192.0.2.0/24'] })).not.toContain('secret')
    expect(warningOf('c', 'read')).not.toContain('secret')
  })

  test('shows a token once and keeps its hash; several are valid until each is revoked', () => {
    const grafana = make('grafana', 'read')
    const batch = make('batch', 'push', 'heartbeat')
    expect(readFileSync(file(), 'utf8')).not.toMatch(grafana)
    expect(holderOf(grafana)).toMatchObject({ name: 'grafana', role: 'read' })
    expect(holderOf(batch)).toMatchObject({ name: 'batch', role: 'push', check: 'heartbeat' })
    expect(holderOf(`${batch}x`)).toBeUndefined()
    revokeToken({ name: 'grafana', file: file() })
    expect(holderOf(grafana)).toBeUndefined()
    expect(holderOf(batch)).toBeDefined()
    listTokens({ file: file() })
    expect(printed.at(-1)).toBe('NAME   ROLE  CHECK      EXPIRES  LIMITS\nbatch  push  heartbeat\n')
  })

  test('a new token file can be read by everybody, and a changed one keeps its owner, group and mode', () => {
    const umask = process.umask(0o027)
    try {
      make('a', 'read')
      expect(statSync(file()).mode & 0o777).toBe(0o644)
      const [uid, gid] = process.getuid!() === 0 ? [12_345, 12_346] : [process.getuid!(), process.getgid!()]
      chownSync(file(), uid, gid)
      chmodSync(file(), 0o604)
      revokeToken({ name: 'a', file: file() })
      expect(statSync(file())).toMatchObject({ uid, gid, mode: 0o100604 })
    } finally {
      process.umask(umask)
    }
  })

  test('refuses a name that is taken, a push without its check, and what it cannot read', () => {
    make('a', 'read')
    expect(() => make('a', 'read')).toThrow('has a token "a": choose another name')
    expect(() => make('b', 'push')).toThrow('the role push needs --check NAME')
    expect(() => make('b', 'read', 'web')).toThrow('--check is for the role push, not read')
    expect(() => revokeToken({ name: 'b', file: file() })).toThrow('has no token "b"')
    writeFileSync(file(), 'a: { role: king }')
    expect(() => make('b', 'read')).toThrow(`${file()}: invalid token "a": expected a role`)
  })
})

test.each(['redis.conf', 'users.acl'])('windrose store acl shows the lines for a managed %s', async (name) => {
  showAcl({ namespace: 'prod', agent: 'sin/probe', passwordFile: join(folder, 'password') })
  const notes = jest.mocked(process.stderr.write).mock.calls.map(([text]) => text)
  expect(notes.join('')).toContain('every replica')
  const isAclFile = name === 'users.acl'
  writeFileSync(join(folder, name), notes.filter((line) => !isAclFile || line.startsWith('user ')).join(''))
  const redis = await RedisServer.start(isAclFile ? ['--aclfile', join(folder, name)] : [join(folder, name)])
  try {
    const password = readFileSync(join(folder, 'password'), 'utf8').trim()
    const input = `ACL GETUSER windrose-agent-sin-probe\nCONFIG GET proto-max-bulk-len\nAUTH windrose-agent-sin-probe ${password}\n`
    const answers = execFileSync('redis-cli', ['-p', String(redis.port)], { input }).toString()
    expect(answers).toMatch(/agent:sin\/probe:detail.*\nOK\n$/s)
    expect(answers.includes(`${32 * 2 ** 20}`)).toBe(!isAclFile)
  } finally {
    await redis.stop()
  }
})

test('windrose store acl prints what redis-cli takes, and keeps the rules and limits over a restart', async () => {
  const file = join(folder, 'redis.conf')
  const aclFile = join(folder, 'users.acl')
  for (const path of [file, aclFile]) writeFileSync(path, '')
  const redis = await RedisServer.start([file, '--aclfile', aclFile])
  // The passwords are written to the working directory.
  const before = process.cwd()
  process.chdir(folder)
  try {
    showAcl({ namespace: 'prod' })
    showAcl({ namespace: 'prod', agent: 'sin/probe-1' })
    showAcl({ namespace: 'prod', agent: 'sin/agent', user: 'windrose-agent-sin' })
  } finally {
    process.chdir(before)
  }
  const answers = execFileSync('redis-cli', ['-p', String(redis.port)], { input: printed.join('') }).toString()
  expect(answers.trim().split('\n')).toEqual(Array(12).fill('OK'))
  expect(readFileSync(file, 'utf8')).toMatch(/^proto-max-bulk-len 32mb$/m)
  const users = readFileSync(aclFile, 'utf8')
  expect(users).toMatch(/^user windrose-server on /m)
  expect(users).toMatch(/^user windrose-agent-sin-probe-1 on .*agent:sin\/probe-1:detail/m)
  expect(users).toMatch(/^user windrose-agent-sin on .*agent:sin\/agent:detail/m)
  expect(() => showAcl({ namespace: 'prod', user: 'two words' })).toThrow('--user')
  expect(() => showAcl({ namespace: 'prod', agent: 'sin/*' })).toThrow('invalid agent "sin/*"')
  await redis.stop()
})
