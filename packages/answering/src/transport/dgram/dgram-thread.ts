import { parentPort } from 'node:worker_threads'
import { Runtime } from '@windrose/nameserver'
import { proxyGateOf } from '../../proxy/proxy-gate.ts'
import { QueryRecorder } from '../../query-log/query-recorder.ts'
import { QueryRing } from '../../query-log/query-ring.ts'
import { ThreadRelay } from '../../relay/thread-relay.ts'
import { ExceptionBarrier } from '../../threads/exception-barrier.ts'
import { followOrders } from '../../threads/follow-orders.ts'
import { listenAll } from '../../threads/listen-all.ts'
import { createRandom } from '../../threads/random.ts'
import { receiveOrder } from '../../threads/receive-order.ts'
import { sign } from '../../threads/sign.ts'
import { SnapshotIntake } from '../../threads/snapshot-intake.ts'
import type { ListeningThreadData } from '../../threads/thread-data.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import { QuerySampler } from '../../traffic/sample-queries.ts'
import { SampleRing } from '../../traffic/sample-ring.ts'
import { checkTsig } from '../../transfer/tsig.ts'
import { DgramListener } from './dgram-listener.ts'

/** Entry point of the UDP thread on node:dgram, for systems without recvmmsg. */
const data = await receiveOrder<ListeningThreadData>()
const { counters, protection } = data
const relay = new ThreadRelay(parentPort!, data.cells)
const runtime = new Runtime(
  { random: createRandom(), counters, protection, sign, checkTsig, relay },
  data.snapshot,
  data.load,
  data.questions,
)
const recorder = new QueryRecorder(runtime, data.cells, new QueryRing(data.queries))
const sampler = new QuerySampler(new SampleRing(data.samples), data.cells, runtime.random())
const barrier = new ExceptionBarrier(runtime, (event) => parentPort!.postMessage(event))
const answer = barrier.around(sampler.around((exchange) => recorder.answer(exchange)))
const intake = new SnapshotIntake(runtime, data)
const takeUpdates = (): void => intake.keepUp()
const parts = { answer, relay: relay.listen(), cells: data.cells, takeUpdates }
const listeners = data.listen.map((address) => new DgramListener(address, parts, proxyGateOf(address, counters)))
parentPort!.postMessage(await listenAll(listeners))
Atomics.store(data.cells, WorkerCell.ready, 1)
followOrders(data, intake, () => {
  for (const listener of listeners) listener.close()
})
