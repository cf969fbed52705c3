import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { loadLibc } from '@windrose/system'
import { createLog } from '../log/log.ts'
import { offerHandOver } from './offer.ts'
import { requestUpgrade } from './request-upgrade.ts'

test('an upgrade whose new process hangs or does not exist is given up, another one may follow, and none is made for a server elsewhere', async () => {
  const libc = await loadLibc()
  if ('problem' in libc) throw new Error(libc.problem)
  const stateDir = mkdtempSync(join(tmpdir(), 'windrose-offer-'))
  const nothing = (): never => {
    throw new Error('not reached')
  }
  const stop = await offerHandOver({
    libc,
    stateDir,
    log: await createLog({ level: 'fatal' }),
    sockets: nothing,
    state: nothing,
    leaveTo: nothing,
    args: ['1000'],
    upgradeMs: 100,
  })
  for (let i = 0; i < 2; i++) {
    expect(await requestUpgrade(stateDir, ['sleep'], process.pid)).toEqual({
      problem: 'the new version did not answer within 0.1 s; the old server keeps running; see its log',
    })
  }
  expect(await requestUpgrade(stateDir, ['no-such-program'], process.pid)).toEqual({
    problem: 'the new version does not start: no such file or directory; the old server keeps running; see its log',
  })
  expect(await requestUpgrade(stateDir, ['sleep'], 1)).toEqual({
    problem: 'that server runs elsewhere: run "windrose upgrade" on its own machine',
  })
  await stop()
  rmSync(stateDir, { recursive: true })
})

test('the old process does not stop before it has sent a last state that is larger than the buffer of the socket', async () => {
  const stateDir = mkdtempSync(join(tmpdir(), 'windrose-offer-'))
  const octets = 32_000_000
  let onLeft: () => void
  const left = new Promise<void>((resolve) => {
    onLeft = resolve
  })
  const stop = await offerHandOver({
    libc: await loadLibc(),
    stateDir,
    log: await createLog({ level: 'fatal' }),
    sockets: () => [0],
    state: () => ({}),
    leaveTo: async () => {
      onLeft()
      return { verdicts: 'x'.repeat(octets) }
    },
    upgradeMs: 180_000,
  })
  const successor = connect(join(stateDir, 'takeover')).resume()
  successor.write('{"ask":"sockets","pid":1}\n{"ask":"end"}\n')
  await left
  await stop()
  const { bytesRead } = successor
  successor.destroy()
  rmSync(stateDir, { recursive: true })
  // The kernel still holds the rest, and keeps it when the sender exits.
  expect(bytesRead).toBeGreaterThan(octets / 2)
})

test('an upgrade fails if its new process dies before it has the last state', async () => {
  const stateDir = mkdtempSync(join(tmpdir(), 'windrose-offer-'))
  const stop = await offerHandOver({
    libc: await loadLibc(),
    stateDir,
    log: await createLog({ level: 'fatal' }),
    sockets: () => [0],
    state: () => ({}),
    leaveTo: async (pid) => {
      process.kill(pid, 'SIGKILL')
      return { verdicts: 'x'.repeat(32_000_000) }
    },
    args: [join(stateDir, 'takeover')],
    upgradeMs: 180_000,
  })
  const successor = `require('node:net').connect(process.argv[1]).resume()
    .write('{"ask":"sockets","pid":' + process.pid + '}\\n{"ask":"end"}\\n')`
  const outcome = await requestUpgrade(stateDir, [process.execPath, '-e', successor], process.pid)
  await stop()
  rmSync(stateDir, { recursive: true })
  expect(outcome).toEqual({ problem: expect.stringMatching(/died or hangs, .*restart the server$/) })
})

test('a refused upgrade gives the reason of the new process, also if the old one sees the exit first', async () => {
  const stateDir = mkdtempSync(join(tmpdir(), 'windrose-offer-'))
  let pid: number
  // The next turn of the event loop runs the timers before it reads the sockets.
  const blockUntilExit = () => {
    const sleep = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60)
    do sleep()
    while (!/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8')))
    sleep()
  }
  const stop = await offerHandOver({
    libc: await loadLibc(),
    stateDir,
    log: { info: (fields) => (pid = fields.pid), warn: () => undefined },
    sockets: () => [0],
    state: () => {
      setImmediate(blockUntilExit)
      return {}
    },
    args: [join(stateDir, 'takeover')],
    upgradeMs: 180_000,
  })
  const successor = `const socket = require('node:net').connect(process.argv[1])
    socket.write('{"ask":"sockets","pid":' + process.pid + '}\\n')
    socket.on('data', (data) => data.includes(10) && socket.write('{"ask":"refuse","problem":"it needs a restart"}\\n', () => process.exit(3)))`
  const outcome = await requestUpgrade(stateDir, [process.execPath, '-e', successor], process.pid)
  await stop()
  rmSync(stateDir, { recursive: true })
  expect(outcome).toEqual({ problem: 'it needs a restart; the old server keeps running; see its log' })
})

test.each([
  ['stays on', 'an upgrade'],
  ['goes off', 'a person'],
])('the watchdog %s for a new process if %s has started it', async (watchdog, starter) => {
  const stateDir = mkdtempSync(join(tmpdir(), 'windrose-offer-'))
  const leaveTo = jest.fn(async () => ({}))
  const args = [join(stateDir, 'takeover')]
  const libc = await loadLibc()
  const log = await createLog({ level: 'fatal' })
  const stop = await offerHandOver({
    libc,
    stateDir,
    log,
    sockets: () => [0],
    state: () => ({}),
    leaveTo,
    args,
    upgradeMs: 180_000,
  })
  const successor = `require('node:net').connect(process.argv[1]).resume()
    .end('{"ask":"sockets","pid":' + process.pid + '}\\n{"ask":"end"}\\n')`
  if (starter === 'a person') await once(spawn(process.execPath, ['-e', successor, ...args]), 'close')
  else await requestUpgrade(stateDir, [process.execPath, '-e', successor], process.pid)
  await stop()
  rmSync(stateDir, { recursive: true })
  expect(leaveTo.mock.calls).toEqual([[expect.any(Number), watchdog === 'stays on']])
})
