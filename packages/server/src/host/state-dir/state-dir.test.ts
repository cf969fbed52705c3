import fs, {
  chmodSync,
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { tokenFile } from '@windrose/core'
import { realDisk, StateFile } from '@windrose/system'
import { obtainServerName } from './server-name.ts'
import { makeStateDir } from './state-dir.ts'
import { lockStateDir, passLock, takePassedLock } from './state-lock.ts'
import { keepToken, obtainToken } from './token.ts'

let parent: string
let dir: string

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'windrose-state-'))
  dir = join(parent, 'deep', 'state')
})
afterEach(() => rmSync(parent, { recursive: true, force: true }))

const modeOf = (path: string): number => statSync(path).mode & 0o777

describe('the state directory', () => {
  test('the state directory is made with its parents, for its owner alone', () => {
    makeStateDir(dir)
    expect(modeOf(dir)).toBe(0o700)
  })

  test('loses write access for others', () => {
    mkdirSync(dir, { recursive: true })
    chmodSync(dir, 0o777)
    makeStateDir(dir)
    expect(modeOf(dir)).toBe(0o755)
  })

  test('the state directory is refused if it is a file, with one line that names it', () => {
    writeFileSync(join(parent, 'file'), '')
    expect(() => makeStateDir(join(parent, 'file'))).toThrow(/file/)
    expect(() => makeStateDir(join(parent, 'file', 'below'))).toThrow(/a part of the path is a file/)
  })
})

test('a state directory in an impossible place is refused, without endless attempts', () => {
  expect(() => makeStateDir('/proc/nope/state')).toThrow(
    /cannot use state_dir \/proc\/nope\/state: it cannot be created/,
  )
})

describe('the token', () => {
  beforeEach(() => makeStateDir(dir))

  test('the token is made once, of 32 random octets, in a file for its owner alone', () => {
    const { token, warning } = obtainToken(dir)
    expect(Buffer.from(token, 'base64url')).toHaveLength(32)
    expect(readFileSync(tokenFile(dir), 'utf8')).toBe(`${token}\n`)
    expect(modeOf(tokenFile(dir))).toBe(0o600)
    expect(warning).toBeUndefined()
    expect(obtainToken(dir)).toEqual({ token, isKept: true })
  })

  test('differs between directories', () => {
    const other = join(parent, 'other')
    makeStateDir(other)
    expect(obtainToken(dir).token).not.toBe(obtainToken(other).token)
  })

  test('loses read access for others, with a warning', () => {
    const { token } = obtainToken(dir)
    chmodSync(tokenFile(dir), 0o644)
    expect(obtainToken(dir)).toEqual({
      token,
      warning: expect.stringContaining('mode 644'),
      isKept: true,
    })
    expect(modeOf(tokenFile(dir))).toBe(0o600)
  })

  test.each([['short'], ['two words that are long enough']])('file with %j is refused', (text) => {
    writeFileSync(tokenFile(dir), text)
    expect(() => obtainToken(dir)).toThrow(/no token of 16 characters/)
  })
})

describe('the lock', () => {
  beforeEach(() => makeStateDir(dir))
  const file = (): string => join(dir, 'lock')

  test('the lock can be taken again after its release', () => {
    lockStateDir(dir)()
    expect(readdirSync(dir)).toEqual([])
    lockStateDir(dir)()
  })

  test('the lock is refused to a second server in the same process', () => {
    const release = lockStateDir(dir)
    expect(() => lockStateDir(dir)).toThrow(`pid ${process.pid}`)
    release()
  })

  test('the lock is refused while its process lives, with the pid, also if that process sees no boot id', () => {
    writeLock(lockOfParent())
    expect(() => lockStateDir(dir)).toThrow(`pid ${process.ppid}`)
    // With ProcSubset=pid, as in the service of systemd.
    writeLock(lockOfParent().replace(/ [^ ]*$/, ' \n'))
    expect(() => lockStateDir(dir)).toThrow(`pid ${process.ppid}`)
  })

  test.each([
    ['a process that is gone', '999999999 1 x\n'],
    ['an earlier life of this pid', `${process.pid} 1 x\n`],
    ['an earlier life of a pid in use', `${process.ppid} 1 x\n`],
  ])('the lock of %s is taken over', (_whose, text) => {
    writeLock(text)
    const release = lockStateDir(dir)
    expect(readlinkSync(file())).toMatch(new RegExp(`^${process.pid} `))
    release()
  })

  test('a file in place of the lock is replaced', () => {
    writeFileSync(file(), '')
    lockStateDir(dir)()
    expect(readdirSync(dir)).toEqual([])
  })

  test('the lock is not removed if another process has taken it over in the meantime', () => {
    const release = lockStateDir(dir)
    writeLock('another')
    release()
    expect(readlinkSync(file())).toBe('another')
  })
})

const asRoot = process.geteuid?.() === 0 ? test : test.skip
asRoot('a state directory of another user is refused, with what to do', () => {
  makeStateDir(dir)
  chownSync(dir, 12_345, 12_345)
  expect(() => makeStateDir(dir)).toThrow(
    /belongs to uid 12345, and this runs as uid 0: run it as uid 12345, .*chown -R 0/,
  )
})

function writeLock(text: string): void {
  rmSync(join(dir, 'lock'), { force: true })
  symlinkSync(text, join(dir, 'lock'))
}

/** The parent of the test lives, too: its lock, as it would have written it. */
function lockOfParent(): string {
  const stat = readFileSync(`/proc/${process.ppid}/stat`, 'utf8')
  const start = stat.slice(stat.lastIndexOf(')') + 2).split(' ')[19]
  const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
  return `${process.ppid} ${start} ${boot}\n`
}

describe('on a full disk', () => {
  const full = (): never => {
    throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' })
  }
  /** Like a full disk: creates the file, but it stays empty. */
  const writeNothing = (file: fs.PathOrFileDescriptor): never => {
    if (typeof file === 'string') fs.closeSync(fs.openSync(file, 'a'))
    return full()
  }
  afterEach(() => jest.restoreAllMocks())

  test('a server starts with a lock, a name and a token in memory only, and leaves nothing behind', async () => {
    makeStateDir(dir)
    jest.spyOn(fs, 'writeFileSync').mockImplementation(writeNothing)
    lockStateDir(dir)()
    expect(obtainServerName(dir)).toMatch(/-[0-9a-f]{8}$/)
    const { token, warning, isKept } = obtainToken(dir)
    expect([token.length, isKept]).toEqual([43, false])
    expect(warning).toContain(tokenFile(dir))
    jest.spyOn(fs.promises, 'open').mockImplementation(async (file) => {
      fs.closeSync(fs.openSync(file as string, 'a'))
      return {
        writeFile: async () => full(),
        [Symbol.asyncDispose]: async () => undefined,
      } as unknown as fs.promises.FileHandle
    })
    await expect(new StateFile(realDisk, join(dir, 'state.json')).save(() => ({}))).rejects.toThrow('ENOSPC')
    expect(readdirSync(dir)).toEqual(['server-id'])
    expect(await keepToken(realDisk, dir, token)).toBe(false)
    jest.restoreAllMocks()
    expect(await keepToken(realDisk, dir, token)).toBe(true)
    expect(obtainToken(dir)).toEqual({ token, isKept: true })
  })

  test('a server starts without a state directory', () => {
    jest.spyOn(fs, 'mkdirSync').mockImplementation(full)
    makeStateDir(dir)
    lockStateDir(dir)()
    expect(obtainServerName(dir)).toMatch(/-[0-9a-f]{8}$/)
    expect(obtainToken(dir).isKept).toBe(false)
  })

  test('a server that takes over from another one gets its state directory', () => {
    makeStateDir(dir)
    writeLock(lockOfParent())
    jest.spyOn(fs, 'writeFileSync').mockImplementation(writeNothing)
    // What the parent does when this process takes over.
    passLock(dir, process.pid)
    takePassedLock(dir)()
    expect(readdirSync(dir)).toEqual([])
  })

  test('a server locks its state directory all the same', () => {
    makeStateDir(dir)
    jest.spyOn(fs, 'writeFileSync').mockImplementation(writeNothing)
    const release = lockStateDir(dir)
    expect(() => lockStateDir(dir)).toThrow(`pid ${process.pid}`)
    release()
  })
})

test('a lock that a power failure left behind is removed, even if a hidden process of another user has its pid now', () => {
  makeStateDir(dir)
  writeLock(`${UNUSED_PID} 1523 \n`)
  jest.spyOn(process, 'kill').mockImplementation(() => {
    throw Object.assign(new Error('not permitted'), { code: 'EPERM' })
  })
  expect(() => lockStateDir(dir)()).not.toThrow()
})

test('a process takes the lock that was passed to it, even if the other process could not see the boot id', () => {
  makeStateDir(dir)
  const release = lockStateDir(dir)
  const [pid, start] = readlinkSync(join(dir, 'lock')).split(' ')
  release()
  writeLock(`${pid} ${start} \n`)
  takePassedLock(dir)()
  expect(readdirSync(dir)).toEqual([])
})

/** Above the highest pid of Linux. */
const UNUSED_PID = 2 ** 22 + 1

test('a token file that a power failure left empty gets a new token', () => {
  makeStateDir(dir)
  writeFileSync(join(dir, 'token'), '')
  expect(obtainToken(dir)).toEqual({ token: expect.stringMatching(/^.{43}$/), isKept: true })
})
