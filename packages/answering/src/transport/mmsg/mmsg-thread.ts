import { parentPort } from 'node:worker_threads'
import { loadLibc, nameThread, preferThread, shrinkHeap, waitForHelpers } from '@windrose/system'
import { proxyGateOf } from '../../proxy/proxy-gate.ts'
import { ThreadRelay } from '../../relay/thread-relay.ts'
import { receiveOrder } from '../../threads/receive-order.ts'
import type { ListenOutcome, ThreadData } from '../../threads/thread-data.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import { answerInBatches } from '../batch-answering.ts'
import { Arena } from './arena.ts'
import { MmsgLoop } from './mmsg-loop.ts'
import type { MmsgOrder } from './mmsg-transport.ts'
import { warmUp } from './warm-up.ts'

/** The longest warm-up. On a very busy machine, slow answers are better than none. */
const WARM_UP_MS = 2000
/** The length of one turn of the warm-up. After it, V8's helpers may compile what has become hot. */
const TURN_MS = 10
/** The longest wait for V8's helpers. If another process keeps them from the core, the warm-up must still get on. */
const WAIT_MS = 100

/** Entry point of a batched UDP thread. It answers until it is stopped, and has nothing to close. */
const [data] = await Promise.all([receiveOrder<ThreadData & MmsgOrder>(), shrinkHeap()])
const { cells, port, sockets } = data
const libc = await loadLibc()
if ('problem' in libc) throw new Error(libc.problem)

nameThread(libc, data.name)
const relay = new ThreadRelay(parentPort!, cells)
const answering = answerInBatches(data, relay)
const arena = new Arena(data.arena, data.room, libc.addressOf)
const gates = sockets.map((socket) => proxyGateOf(socket, data.counters))
const loop = new MmsgLoop({ ...answering, libc, arena, sockets, gates, relay })
if (data.warmUp) {
  const end = performance.now() + WARM_UP_MS
  let turnEnd = performance.now() + TURN_MS
  answering.dryRun((beforeBatch) => {
    const goesOn = (): boolean => {
      if (performance.now() > turnEnd) {
        waitForHelpers(WAIT_MS)
        turnEnd = performance.now() + TURN_MS
      }
      beforeBatch()
      return performance.now() < end
    }
    warmUp({ arena, loop, sockets, zones: data.snapshot.zones, goesOn })
  })
}
preferThread()
parentPort!.postMessage({ kind: 'listening', addresses: [] } satisfies ListenOutcome)
Atomics.store(cells, WorkerCell.ready, 1)
loop.run()
port.close()
