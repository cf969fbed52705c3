import { parentPort } from 'node:worker_threads'
import {
  type Ambient,
  type Exchange,
  type PacketBatch,
  prefetch,
  type Relay,
  Runtime,
  respond,
} from '@windrose/nameserver'
import { QueryRecorder } from '../query-log/query-recorder.ts'
import { QueryRing } from '../query-log/query-ring.ts'
import { ExceptionBarrier } from '../threads/exception-barrier.ts'
import { noteBatch, raiseInliningLimits } from '../threads/inlining-limits.ts'
import { createRandom } from '../threads/random.ts'
import { sign } from '../threads/sign.ts'
import { SnapshotIntake } from '../threads/snapshot-intake.ts'
import type { ThreadData } from '../threads/thread-data.ts'
import { WorkerCell } from '../threads/worker-cells.ts'
import { QuerySampler } from '../traffic/sample-queries.ts'
import { SampleRing } from '../traffic/sample-ring.ts'
import { checkTsig } from '../transfer/tsig.ts'
import { type DryWork, dryRun } from './dry-run.ts'

/** The name server, as a loop over batches of packets uses it. */
export interface BatchAnswering {
  /** Reads a batch before its first query is answered. */
  readonly prefetch: (batch: PacketBatch) => void
  /** Writes one response over its query, and returns the length. */
  readonly answer: (exchange: Exchange) => number
  /** Replaces `answer` while the query log is on. */
  readonly answerAndLog?: (exchange: Exchange) => number
  readonly cells: Int32Array
  /**
   * Takes a newer snapshot. Call it after a batch is received and before it is answered, so that a new snapshot applies to every
   * query that arrives after it was published.
   */
  readonly takeUpdates: () => void
  /** Whether the loop should go on. */
  readonly goesOn: () => boolean
}

/** Sets up the name server in a thread that has no event loop. */
export function answerInBatches(
  data: ThreadData,
  relay?: Relay,
): BatchAnswering & { readonly dryRun: (work: DryWork) => void } {
  raiseInliningLimits()
  const { cells, counters, protection, snapshot } = data
  const ambient: Ambient = { random: createRandom(), counters, protection, sign, checkTsig, ...(relay && { relay }) }
  const runtime = new Runtime(ambient, snapshot, data.load, data.questions)
  const intake = new SnapshotIntake(runtime, data)
  const sampler = new QuerySampler(new SampleRing(data.samples), cells, runtime.random())
  const recorder = new QueryRecorder(runtime, cells, new QueryRing(data.queries))
  let isDry = false
  const barrier = new ExceptionBarrier(runtime, (event) => {
    if (!isDry) parentPort!.postMessage(event)
  })
  return {
    cells,
    prefetch: (batch) => {
      try {
        prefetch(batch, runtime)
      } catch (error) {
        // The answers do not depend on it.
        barrier.report(error)
      }
    },
    // Not `around`: V8 inlines `respond` only where a call has a single target.
    answer: (exchange) => {
      try {
        const weight = sampler.begin()
        const length = respond(exchange, runtime)
        if (weight > 0) sampler.end(exchange, length, weight)
        return length
      } catch (error) {
        return barrier.fail(exchange, error)
      }
    },
    answerAndLog: barrier.around(sampler.around((exchange) => recorder.answer(exchange))),
    takeUpdates: () => {
      noteBatch(cells)
      intake.keepUp()
    },
    goesOn: () => {
      intake.release()
      return Atomics.load(cells, WorkerCell.stop) === 0
    },
    dryRun: (work) => {
      isDry = true
      dryRun(runtime, data, work)
      isDry = false
    },
  }
}
