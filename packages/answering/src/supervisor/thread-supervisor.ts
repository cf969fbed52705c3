import { randomBytes, randomInt } from 'node:crypto'
import { createGains, type ProtectionMemory, type Snapshot } from '@windrose/nameserver'
import type { AnsweringEvent } from '../answering-event.ts'
import { INLINING_PERIOD_MS, lowerInliningLimitsIfIdle } from '../threads/inlining-limits.ts'
import { WorkerCell } from '../threads/worker-cells.ts'
import { AnsweringThread, type ThreadEvents } from './answering-thread.ts'
import { SnapshotPublisher } from './snapshot-publisher.ts'

/** Keeps the answering threads running: one that fails or hangs starts again with the latest snapshot. */
export class ThreadSupervisor {
  readonly snapshots: SnapshotPublisher
  readonly #threads: AnsweringThread[] = []
  readonly #onEvent: (event: AnsweringEvent) => void
  readonly #relayed: ThreadEvents['relayed']
  readonly #protection: ProtectionMemory = { gains: createGains(randomInt(2 ** 32)), cookieSecret: randomBytes(16) }
  #stopWatching: (() => void) | undefined
  #inliningTimer: NodeJS.Timeout | undefined
  #stopping = false

  constructor(first: Snapshot, onEvent: (event: AnsweringEvent) => void, relayed: ThreadEvents['relayed']) {
    this.#relayed = relayed
    this.snapshots = new SnapshotPublisher(this.#threads, first)
    this.#onEvent = onEvent
  }

  get threads(): readonly AnsweringThread[] {
    return this.#threads
  }

  /** Adds a thread, which the caller starts the first time. `own` is its start data, and is read again at each restart. */
  add(name: string, parts: { file: URL; own: object; readBatch?: ReadBatch; onFailure?: () => void }): AnsweringThread {
    let startedAt = performance.now()
    let delayMs = 0
    const died = (reason: string): void => {
      if (this.#stopping) return
      parts.onFailure?.()
      const message = `thread ${name} failed: ${reason}${heldBatch(thread, parts.readBatch)}`
      this.#onEvent({ kind: 'thread_failed', thread: name, message })
      if (performance.now() - startedAt > RESTART_FORGIVEN_MS) delayMs = 0
      setTimeout(() => {
        if (this.#stopping) return
        startedAt = performance.now()
        thread.restarts++
        try {
          thread.load()
        } catch (error) {
          // The system may allow no more threads at the moment.
          died((error as Error).message)
          return
        }
        thread.start(this.snapshots.latest).then(
          (outcome) => {
            // Another process took the port in the meantime. It may be free at the next try.
            if (outcome.kind === 'refused') thread.abandon(`its port was taken (${outcome.code})`)
            else this.#onEvent({ kind: 'thread_restarted', thread: name, message: `thread ${name} restarted` })
          },
          // `died` is also called if the start fails.
          () => undefined,
        )
      }, delayMs)
      delayMs = Math.min(RESTART_DELAY_MAX_MS, Math.max(100, delayMs * 2))
    }
    const log: ThreadEvents['log'] = (event) => this.#onEvent({ ...event, thread: name })
    const events = { died, log, relayed: this.#relayed }
    const thread = new AnsweringThread({ name, file: parts.file, own: parts.own, protection: this.#protection, events })
    this.#threads.push(thread)
    return thread
  }

  /** Starts to watch the threads. Call it when all of them answer. */
  watch(): void {
    this.#stopWatching = watchHeartbeats(this.#threads)
    this.#inliningTimer = setInterval(lowerInliningLimitsIfIdle, INLINING_PERIOD_MS, this.#threads).unref()
  }

  async stop(): Promise<void> {
    this.#stopping = true
    await Promise.all(this.#threads.map((thread) => thread.stop(STOP_GRACE_MS)))
    this.#stopWatching?.()
    clearInterval(this.#inliningTimer)
  }
}

/**
 * The longest delay before a restart. A thread that fails restarts at once, then with growing delays, so that a permanent fault does not
 * cause a busy loop.
 */
const RESTART_DELAY_MAX_MS = 5000
/** After this time, a thread that fails restarts without delay again. */
const RESTART_FORGIVEN_MS = 60_000
const STOP_GRACE_MS = 3000

/** Returns the packets from `first` up to `end` of the batch that a thread had when it failed. */
type ReadBatch = (first: number, end: number) => readonly Uint8Array[]

/** For the log: the query that a thread was answering when it failed, and the packets of the batch after it. */
function heldBatch({ cells }: AnsweringThread, readBatch: ReadBatch | undefined): string {
  const end = cells[WorkerCell.held]!
  if (readBatch === undefined || end === 0) return ''
  cells[WorkerCell.held] = 0
  const packets = readBatch(cells[WorkerCell.atHand]!, end)
  const [first, ...rest] = packets.map((packet) => packet.toHex())
  return `; lost ${end} packets, while answering ${first}, before ${rest.join(' ') || 'no other'}`
}

/**
 * Ends threads whose heartbeat stops, within two seconds. Their supervisor restarts them. Returns a function that stops watching.
 *
 * It counts checks instead of time, so that threads are not ended after the whole process was paused.
 */
export function watchHeartbeats(threads: readonly AnsweringThread[]): () => void {
  const seen = new Map<AnsweringThread, { beat: number; polls: number }>()
  const timer = setInterval(() => {
    for (const thread of threads) {
      const beat = thread.cells[WorkerCell.heartbeat]!
      const last = seen.get(thread)
      const isHanging = thread.cells[WorkerCell.ready] === 1 && last?.beat === beat
      const polls = isHanging ? last.polls + 1 : 0
      seen.set(thread, { beat, polls })
      if (polls < POLLS) continue
      seen.delete(thread)
      thread.abandon(`did not respond for ${(POLLS * POLL_MS) / 1000} s`)
    }
  }, POLL_MS)
  timer.unref()
  return () => clearInterval(timer)
}

/** How often the heartbeats are checked. They change every 100 ms, even if there are no queries. */
const POLL_MS = 150
const POLLS = 10
