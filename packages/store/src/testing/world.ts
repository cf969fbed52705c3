import { BEAT_MS, readWriterKey } from '@windrose/system'
import type { PeerEntry } from '../peer-entry.ts'
import { Replicator, type ReplicatorOptions, type StoreProblem } from '../replicator.ts'
import { MemoryStore, SharedMemory } from './memory-store.ts'

export const AMS = 'server:ams/ns1'
export const ORD = 'server:ord/ns2'
export const SIN = 'server:sin/ns3'
export const PROBE = 'agent:fra/probe-1'

const limit = { maxOctets: 4 * 1024 * 1024 }
export const PARTS = { checks: limit, detail: limit, overrides: limit, revoked: limit }

/** Processes and their shared stores, with a simulated clock. */
export class World {
  readonly memories: readonly SharedMemory[]
  /** The time of all processes, in milliseconds of LivedClock. */
  now = 0
  #timers: { readonly run: () => void; readonly at: number }[] = []
  /** Unlike those of a TestClock, its timers run at the end of the time that `pass` skips, as in a process that was paused. */
  readonly clock = {
    monotonicMs: () => this.now,
    after: (ms: number, run: () => void) => {
      const timer = { run, at: this.now + ms }
      this.#timers.push(timer)
      return () => {
        this.#timers = this.#timers.filter((other) => other !== timer)
      }
    },
  }

  constructor(stores = 2) {
    this.memories = Array.from({ length: stores }, () => new SharedMemory())
  }

  start(key: string, change: Partial<ReplicatorOptions> = {}): Process {
    return new Process(this, key, change)
  }

  /** Lets every process run this many beats. */
  async beats(count: number, ...processes: readonly Process[]): Promise<void> {
    for (let i = 0; i < count; i++) {
      await this.pass(BEAT_MS)
      for (const { replicator } of processes) await replicator.beat()
    }
  }

  async pass(ms: number): Promise<void> {
    this.now += ms
    const due = this.#timers.filter(({ at }) => at <= this.now)
    this.#timers = this.#timers.filter(({ at }) => at > this.now)
    for (const { run } of due) run()
    await settled()
  }
}

/**
 * Waits until all consequences of the last step have happened: nothing in a MemoryStore takes longer than one turn of the event
 * loop.
 */
export function settled(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve))
}

export class Process {
  readonly stores: readonly MemoryStore[]
  readonly replicator: Replicator
  readonly problems: StoreProblem[] = []
  readonly changed: string[] = []

  constructor(world: World, key: string, change: Partial<ReplicatorOptions>) {
    this.stores = world.memories.map((memory) => new MemoryStore(memory))
    this.replicator = new Replicator({
      self: readWriterKey(key)!,
      namespace: 'test',
      stores: this.stores,
      parts: PARTS,
      clock: world.clock,
      startedAt: 1_000_000 + world.now,
      onReceived: (writers) => this.changed.push(...writers.map((writer) => writer.key)),
      onProblem: (problem) => this.problems.push(problem),
      ...change,
    })
  }

  entryOf(key: string): PeerEntry | undefined {
    return this.replicator.received.get(key)
  }

  /** From now on this process reaches only these stores. */
  reach(...stores: readonly number[]): void {
    for (const [i, store] of this.stores.entries()) store.isCut = !stores.includes(i)
  }
}
