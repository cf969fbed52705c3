import { rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { receiveWithSockets } from '@windrose/answering'
import { type Libc, loadLibc } from '@windrose/system'
import { findSupervisor, notifyReady } from './supervisor.ts'

const PATH = join(tmpdir(), `windrose-notify-${process.pid}`)
const HEARTBEAT = 'WATCHDOG=1\nWATCHDOG_USEC=60000000'
const AF_UNIX = 1
const SOCK_DGRAM = 2
const SOCK_NONBLOCK = 0o4000
let libc: Libc
let systemd: number

beforeEach(async () => {
  libc = (await loadLibc()) as Libc
  systemd = libc.socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK, 0)
  jest.useFakeTimers()
})

afterEach(() => {
  jest.useRealTimers().restoreAllMocks()
  libc.close(systemd)
  rmSync(PATH, { force: true })
})

function listen(env: NodeJS.ProcessEnv, path = PATH): void {
  const address = new Uint8Array(new SharedArrayBuffer(2 + path.length))
  address.set([AF_UNIX, 0, ...Buffer.from(path.replace('@', '\0'))])
  expect(libc.bind(systemd, libc.addressOf(address), address.length)).toBe(0)
  jest.replaceProperty(process, 'env', { ...env, NOTIFY_SOCKET: path })
}

/** The messages that have arrived when this time has passed. */
function receivedAfter(ms: number): string[] {
  jest.advanceTimersByTime(ms)
  const texts: string[] = []
  for (;;) {
    const message = receiveWithSockets(libc, systemd, 100)
    if (message === undefined) return texts
    texts.push(Buffer.from(message.text).toString())
  }
}

test.each([
  ['a path', PATH],
  ['an abstract name', `@windrose-notify-${process.pid}`],
])('systemd is notified that the process is ready at %s', async (_, path) => {
  listen({}, path)
  await notifyReady()
  expect(receivedAfter(60_000)).toEqual(['READY=1'])
})

test.each(['', '0', '-1', 'soon'])('no heartbeats are sent if WATCHDOG_USEC is "%s"', async (timeout) => {
  listen({ WATCHDOG_USEC: timeout })
  await notifyReady()
  expect(receivedAfter(60_000)).toEqual(['READY=1'])
})

test.each([
  ['leaves the watchdog on for a successor that feeds it', true, 'WATCHDOG=1'],
  ['turns the watchdog off for any other successor', false, 'WATCHDOG_USEC=0'],
])('a server sends heartbeats until it is replaced, and %s', async (_, feedsWatchdog, last) => {
  listen({ WATCHDOG_USEC: '60000000' })
  const supervisor = await findSupervisor()
  expect(receivedAfter(4000)).toEqual([])
  supervisor.feedWatchdog()
  expect(receivedAfter(4000)).toEqual([HEARTBEAT, HEARTBEAT, HEARTBEAT])
  supervisor.replacedBy(4711, feedsWatchdog)
  expect(receivedAfter(4000)).toEqual([`MAINPID=4711\n${last}`])
})

test('heartbeats are dropped while systemd reads none, and arrive again afterwards', async () => {
  listen({ WATCHDOG_USEC: '60000000' })
  await notifyReady()
  expect(receivedAfter(2000 * 2000).length).toBeLessThan(2000)
  expect(receivedAfter(2000)).toEqual([HEARTBEAT])
})
