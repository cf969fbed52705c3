import { execFileSync } from 'node:child_process'
import { lchownSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describeProcess } from '@windrose/server/host/process/process-identity'
import { readServerToken } from './read-server-token.ts'

const API = 'http://127.0.0.1:8053'

let folder: string
const at = (name: string): string => join(folder, name)
const lockFor = (description: string): void => {
  rmSync(at('lock'), { force: true })
  symlinkSync(description, at('lock'))
}

/** The state directory of a running server. */
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-token-'))
  lockFor(describeProcess(process.pid))
  writeFileSync(at('token'), 'of-the-server')
  writeFileSync(at('api'), `${process.pid} ${API} http://[::1]:9000\n`)
})
afterEach(() => rmSync(folder, { recursive: true }))

test('the token of a running server is read, also if that server sees no boot id', () => {
  expect(readServerToken(at('token'), API)).toEqual({ token: 'of-the-server', api: API })
  lockFor(`${describeProcess(process.pid).split(' ').slice(0, 2).join(' ')} \n`)
  expect(readServerToken(at('token'), API)).toEqual({ token: 'of-the-server', api: API })
})

test.each([
  ['http://localhost:8053', API],
  ['http://localhost:9000/', 'http://[::1]:9000'],
  ['http://127.0.0.1:9000', undefined],
  ['http://[::1]:8053', undefined],
  ['https://192.0.2.53:8053', undefined],
  ['http://localhost.example:8053', undefined],
])('the token for %s goes to %s, because only addresses of its server may get it', (asked, api) => {
  expect(readServerToken(at('token'), asked)?.api).toBe(api)
})

const isRoot = process.getuid!() === 0
test.each<[string, () => void]>([
  ['a server that was stopped', () => rmSync(at('lock'))],
  ['a server that does not listen yet', () => writeFileSync(at('api'), `999999999 ${API}\n`)],
  ['a server whose addresses are unknown', () => rmSync(at('api'))],
  ['a server that crashed', () => lockFor(`${process.pid} 1 x\n`)],
  [
    'somebody to whom a link leads',
    () => {
      renameSync(at('token'), at('secret'))
      symlinkSync('secret', at('token'))
    },
  ],
  [
    'a pipe, which would block',
    () => {
      rmSync(at('token'))
      execFileSync('mkfifo', [at('token')])
    },
  ],
  ...(isRoot ? [['another user', () => lchownSync(at('lock'), 12_345, 12_345)] as [string, () => void]] : []),
])('the token of %s is not read', (_whose, change) => {
  change()
  expect(readServerToken(at('token'), API)).toBeUndefined()
})

test('a file with another name is not read', () => {
  renameSync(at('token'), at('secret'))
  expect(readServerToken(at('secret'), API)).toBeUndefined()
})
