import { execFileSync } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import type { Libc } from '@windrose/system'

/** A network namespace without a name, which vanishes with the test. */
export interface Namespace {
  /** Moves the test into the namespace, with the sockets and programs that it starts. Returns a function that moves it back. */
  enter(): () => void
  /** Enters it for the time of `work`. */
  within<T>(work: () => T | Promise<T>): Promise<T>
  /** Runs a shell script there and returns its output. */
  run(script: string): Promise<string>
}

const CLONE_NEWNET = 0x4000_0000
const [UNSHARE, SETNS] = process.arch === 'arm64' ? [97, 268] : [272, 308]

const openOwn = (): number => openSync('/proc/thread-self/ns/net', 'r')

function moveTo(libc: Libc, fd: number): void {
  if (libc.syscall(SETNS, fd, BigInt(CLONE_NEWNET), 0) < 0) throw new Error(`setns: errno ${libc.errno()}`)
}

/** Returns its file descriptor. */
export function newNamespace(libc: Libc): number {
  const before = openOwn()
  if (libc.syscall(UNSHARE, CLONE_NEWNET, 0n, 0) < 0) throw new Error(`unshare: errno ${libc.errno()}`)
  const fd = openOwn()
  moveTo(libc, before)
  closeSync(before)
  return fd
}

/** Without `fd` it is the namespace that the test is in. */
export function namespaceOf(libc: Libc, fd?: number): Namespace {
  const enter: Namespace['enter'] = () => {
    if (fd === undefined) return () => undefined
    const before = openOwn()
    moveTo(libc, fd)
    return () => {
      moveTo(libc, before)
      closeSync(before)
    }
  }
  const within: Namespace['within'] = async (work) => {
    const leave = enter()
    try {
      return await work()
    } finally {
      leave()
    }
  }
  const env = { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin` }
  return {
    enter,
    within,
    run: (script) => within(() => execFileSync('sh', ['-ec', script], { env, encoding: 'utf8' })),
  }
}
