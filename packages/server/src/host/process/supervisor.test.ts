import { readSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadLibc } from '@windrose/system'
import { notifySystemd } from './supervisor.ts'

test.each([
  ['a path', join(tmpdir(), `windrose-notify-${process.pid}`)],
  ['an abstract name', `@windrose-notify-${process.pid}`],
])('systemd is notified that the server is ready at %s', async (_, socketPath) => {
  const libc = await loadLibc()
  if ('problem' in libc) throw new Error(libc.problem)
  const address = new Uint8Array(new SharedArrayBuffer(2 + socketPath.length))
  address.set([1, 0, ...Buffer.from(socketPath.replace('@', '\0'))])
  const systemd = libc.socket(1, 2, 0)
  expect(libc.bind(systemd, libc.addressOf(address), address.length)).toBe(0)
  process.env['NOTIFY_SOCKET'] = socketPath
  try {
    await notifySystemd('READY=1')
    const received = Buffer.alloc(100)
    expect(received.toString('utf8', 0, readSync(systemd, received))).toBe('READY=1')
  } finally {
    delete process.env['NOTIFY_SOCKET']
    libc.close(systemd)
    rmSync(socketPath, { force: true })
  }
})
