import { createHook } from 'node:async_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '@windrose/core'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { realCompression } from '../host/real-host.ts'

const STEP_MS = 100
/** What Node calls a file operation that is under way. */
const FILE_REQUEST = /^(FSReq|CloseReq|FileHandleCloseReq)/

/** `readFile` and `writeFile` do all their steps in one job, which Node leaves out of its active resources. */
const fileJobs = new Set<number>()
const hook = createHook({
  trackPromises: false,
  init: (id, type) => void (type === 'FSREQCALLBACK' && fileJobs.add(id)),
  before: (id) => void fileJobs.delete(id),
  destroy: (id) => void fileJobs.delete(id),
}).enable()
afterAll(() => void hook.disable())

let endedTests = 0
afterEach(() => {
  endedTests++
})

/**
 * A test clock that stands still while files are read or written, so that a slow machine misses no deadline. That also holds for the
 * time that passes because the server sleeps.
 */
export class PatientClock extends TestClock {
  #compressing = 0

  /** For the host of the server. Node does not list the work of zlib, so the clock waits only for what goes through this. */
  readonly compression: Host['compression'] = {
    gzip: (...args) => this.#waitFor(realCompression.gzip(...args)),
    brotli: (content) => this.#waitFor(realCompression.brotli(content)),
    gunzip: (...args) => this.#waitFor(realCompression.gunzip(...args)),
  }

  override async advance(ms: number): Promise<void> {
    const end = this.monotonicMs() + ms
    do {
      while (this.#isBusy) await sleep(1)
      await super.advance(Math.min(STEP_MS, end - this.monotonicMs()))
    } while (this.monotonicMs() < end)
  }

  /** Lets time pass until something is so. Throws if the test ends first, as after its timeout. */
  async until(isSo: () => unknown): Promise<void> {
    const endedBefore = endedTests
    while (!isSo()) {
      await this.advance(STEP_MS)
      if (endedTests > endedBefore) throw new Error(`the test has ended while it waited for ${isSo}`)
    }
  }

  get #isBusy(): boolean {
    return (
      this.#compressing + fileJobs.size > 0 || process.getActiveResourcesInfo().some((kind) => FILE_REQUEST.test(kind))
    )
  }

  #waitFor<T>(work: Promise<T>): Promise<T> {
    this.#compressing++
    return work.finally(() => this.#compressing--)
  }
}
