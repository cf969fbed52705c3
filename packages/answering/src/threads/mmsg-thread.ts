import { setFlagsFromString } from 'node:v8'
import { parentPort } from 'node:worker_threads'
import {
  type Ambient,
  COUNTER_CELLS,
  createGains,
  type Exchange,
  type PacketBatch,
  prefetch,
  Runtime,
  respond,
} from '@windrose/nameserver'
import { loadLibc, nameThread, preferThread } from '@windrose/system'
import { checkTsig } from '@windrose/transfer'
import { QueryRecorder } from '../query-log/query-recorder.ts'
import { QueryRing } from '../query-log/query-ring.ts'
import { ThreadRelay } from '../relay/thread-relay.ts'
import { QuerySampler } from '../traffic/sample-queries.ts'
import { SampleRing } from '../traffic/sample-ring.ts'
import { Arena } from '../transport/arena.ts'
import { MmsgLoop } from '../transport/mmsg-loop.ts'
import { createRandom } from '../transport/random.ts'
import { sign } from '../transport/sign.ts'
import { WorkerCell } from '../transport/worker-cells.ts'
import { receiveOrder } from './receive-order.ts'
import { SnapshotIntake } from './snapshot-intake.ts'
import type { ListenOutcome, MmsgThreadData } from './thread-data.ts'

// A query passes through many small functions. This lets V8 inline more of them, which saves a fifth of their time.
setFlagsFromString('--max-inlined-bytecode-size-cumulative=4000')

/** Entry point of a batched UDP thread. It answers until it is stopped, and has nothing to close. */
const data = await receiveOrder<MmsgThreadData>()
const { cells, port, sockets } = data
const libc = await loadLibc()
if ('problem' in libc) throw new Error(libc.problem)

nameThread(libc, data.name)
const { counters, protection, snapshot } = data
const ambient: Ambient = { random: createRandom(), counters, protection, sign, checkTsig }
const relay = new ThreadRelay(parentPort!, cells)
const runtime = new Runtime({ ...ambient, relay }, snapshot, data.load, data.questions)
const arena = new Arena(data.arena, data.room, libc.addressOf)
const intake = new SnapshotIntake(runtime, port, cells)
const takeNews = (): void => intake.keepUp()
const goesOn = (): boolean => {
  // Also while there are no queries: otherwise an old snapshot would stay in memory.
  takeNews()
  return Atomics.load(cells, WorkerCell.stop) === 0
}
let used = runtime
const sampler = new QuerySampler(new SampleRing(data.samples), data.cells, runtime.random())
// Not `sampler.around`: V8 inlines `respond` only where a call has a single target.
const answer = (exchange: Exchange): number => {
  const weight = sampler.begin()
  const length = respond(exchange, used)
  if (weight > 0 && used === runtime) sampler.end(exchange, length, weight)
  return length
}
const recorder = new QueryRecorder(runtime, cells, new QueryRing(data.queries))
const answerAndLog = sampler.around((exchange) => recorder.answer(exchange))
const readAhead = (batch: PacketBatch): void => prefetch(batch, used)
const loop = new MmsgLoop({
  libc,
  arena,
  sockets,
  prefetch: readAhead,
  answer,
  answerAndLog,
  relay,
  cells,
  takeNews,
  goesOn,
})
if (data.warmUp) {
  // Not counted, limited or relayed.
  const apart = { counters: new Float64Array(COUNTER_CELLS), protection: { ...protection, gains: createGains(0) } }
  used = new Runtime({ ...ambient, ...apart }, snapshot)
  loop.warmUp(() => used.protection!.setTime(Date.now()))
  used = runtime
}
preferThread()
parentPort!.postMessage({ kind: 'listening', addresses: [] } satisfies ListenOutcome)
Atomics.store(cells, WorkerCell.ready, 1)
loop.run()
port.close()
