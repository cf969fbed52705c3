import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Libc } from '@windrose/system'
import { receiveWithSockets, unixAddress } from '../../packages/answering/src/sockets/pass-sockets.ts'
import { sharedOctets } from '../../packages/answering/src/sockets/udp-socket.ts'

/**
 * Simulates systemd: receives sd_notify(3) messages, keeps the sockets of FDSTORE=1, and starts a process with them
 * (sd_listen_fds(3)).
 */
export class SupervisorSocket {
  /** The received messages, except heartbeats and those about sockets. */
  readonly said: string[] = []
  heartbeats = 0
  /** The timeouts that were set for the watchdog, in microseconds and without repetitions. 0 turns it off. */
  readonly timeouts: number[] = []
  readonly #folder = mkdtempSync(join(tmpdir(), 'windrose-notify-'))
  readonly path: string = join(this.#folder, 'notify')
  readonly #libc: Libc
  readonly #fd: number
  #sockets: readonly number[] = []

  constructor(libc: Libc) {
    this.#libc = libc
    this.#fd = libc.socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK, 0)
    const text = unixAddress(this.path)
    const address = sharedOctets(text.length)
    address.set(text)
    if (libc.bind(this.#fd, libc.addressOf(address), text.length) !== 0) throw new Error(`bind: errno ${libc.errno()}`)
  }

  /** Reads the messages that have arrived. Returns the number of kept sockets. */
  hear(): number {
    for (;;) {
      const received = receiveWithSockets(this.#libc, this.#fd, 4096)
      if (received === undefined) return this.#sockets.length
      const text = Buffer.from(received.text).toString()
      const timeout = /^WATCHDOG_USEC=(\d+)$/m.exec(text)?.[1]
      if (timeout !== undefined && Number(timeout) !== this.timeouts.at(-1)) this.timeouts.push(Number(timeout))
      if (text.startsWith('WATCHDOG=1')) this.heartbeats++
      else if (text.startsWith('FDSTOREREMOVE=1')) this.#drop()
      else if (text.startsWith('FDSTORE=1')) this.#sockets = [...this.#sockets, ...received.fds]
      else this.said.push(text.split('\n')[0]!)
    }
  }

  /** Starts a program with the kept sockets, and with the address for its own messages if one is given. */
  start(args: readonly string[], notify = ''): ChildProcess {
    const script = `LISTEN_PID=$$ LISTEN_FDS=${this.#sockets.length} exec "$@"`
    return spawn('sh', ['-c', script, 'sh', process.execPath, ...args], {
      env: { ...process.env, NOTIFY_SOCKET: notify },
      stdio: ['ignore', 'ignore', 'inherit', ...this.#sockets],
    })
  }

  close(): void {
    this.#drop()
    this.#libc.close(this.#fd)
    rmSync(this.#folder, { recursive: true })
  }

  #drop(): void {
    for (const fd of this.#sockets) this.#libc.close(fd)
    this.#sockets = []
  }
}

const AF_UNIX = 1
const SOCK_DGRAM = 2
const SOCK_NONBLOCK = 0o4000
