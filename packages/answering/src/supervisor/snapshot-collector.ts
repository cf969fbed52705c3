import { setTimeout } from 'node:timers/promises'
import { getHeapStatistics } from 'node:v8'
import type { Snapshot } from '@windrose/nameserver'
import { collectGarbage } from '@windrose/system'
import { WorkerCell } from '../threads/worker-cells.ts'

/**
 * Frees the shared buffers of replaced snapshots. A buffer stays until every thread that got it has collected its garbage. V8 does
 * not count shared buffers as a reason to collect, and an answering thread allocates almost nothing else.
 */
export class SnapshotCollector {
  readonly #threads: readonly { readonly cells: Int32Array }[]
  /** The size of the buffers that were replaced since the last collection was planned. */
  #octets = 0
  #isCollecting = false

  constructor(threads: readonly { readonly cells: Int32Array }[]) {
    this.#threads = threads
  }

  /** Notes that a snapshot was replaced. Call it when `after` has been sent to the threads. */
  noteReplaced(before: Snapshot, after: Snapshot): void {
    this.#octets += replacedOctets(before, after)
    if (!this.#isCollecting) void this.#collect()
  }

  async #collect(): Promise<void> {
    this.#isCollecting = true
    // The pauses grow with the heaps, so a server with a large heap waits until there is more to gain.
    while (this.#octets >= OCTETS_MIN && this.#octets >= getHeapStatistics().used_heap_size / 4) {
      this.#octets = 0
      await pause(SETTLE_MS)
      // Threads that collected at the same time would compete for the cores, and each pause would be longer.
      for (const { cells } of this.#threads) {
        Atomics.add(cells, WorkerCell.collections, 1)
        await pause(STEP_MS)
      }
      collectGarbage()
    }
    this.#isCollecting = false
  }
}

/**
 * The size of the buffers that only the old snapshot has. It is an upper bound: a buffer that comes back unchanged from the compile thread
 * is a new object, and counts as replaced.
 */
export function replacedOctets(before: Snapshot, after: Snapshot): number {
  const kept = largeBuffers(after)
  return [...largeBuffers(before)].reduce((sum, buffer) => (kept.has(buffer) ? sum : sum + buffer.byteLength), 0)
}

function largeBuffers({ zones, bodies, copies = [], maps, health, signing }: Snapshot): ReadonlySet<ArrayBufferLike> {
  return new Set([
    ...zones.images.buffers,
    ...bodies.buffers,
    ...copies.map(({ image }) => image.words.buffer),
    ...maps.flatMap(({ world, surroundings, classOf }) => [world.buffer, surroundings.buffer, classOf.buffer]),
    ...[health.cells, health.changesAt, health.roundTrips].map(({ buffer }) => buffer),
    ...(signing === undefined ? [] : [signing.table.buffer]),
  ])
}

const pause = (ms: number): Promise<void> => setTimeout(ms, undefined, { ref: false })

const OCTETS_MIN = 16 << 20
/**
 * How long to wait before a collection. By then the threads have filled their caches again, and the statistics have read the samples of the
 * old snapshot.
 */
const SETTLE_MS = 1200
/**
 * The pause between two steps of a collection. An idle thread sees an order within 100 ms, and V8's helpers free the buffers a little after
 * a collection.
 */
const STEP_MS = 250
