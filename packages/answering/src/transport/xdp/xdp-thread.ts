import { parentPort } from 'node:worker_threads'
import { loadLibc, nameThread, preferThread, shrinkHeap } from '@windrose/system'
import { receiveOrder } from '../../threads/receive-order.ts'
import type { ListenOutcome, ThreadData } from '../../threads/thread-data.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import { answerInBatches } from '../batch-answering.ts'
import { enterSocket, removeSocket } from './bpf.ts'
import type { XdpOrder } from './interface-threads.ts'
import { XdpLoop } from './xdp-loop.ts'
import { lockRings, unlockRings } from './xdp-socket.ts'

/**
 * Entry point of the thread for one queue of an interface. Its socket is in the filter's map only while it or a successor answers.
 * Otherwise the queries go on to the ordinary sockets.
 */
const [data] = await Promise.all([receiveOrder<ThreadData & XdpOrder>(), shrinkHeap()])
const { cells, socket, sockets, queue } = data
const libc = await loadLibc()
if ('problem' in libc) throw new Error(libc.problem)

const TURN_POLL_US = 1000
const SUCCESSOR_US = 20_000
const announce = (): void => parentPort!.postMessage({ kind: 'listening', addresses: [] } satisfies ListenOutcome)

nameThread(libc, data.name)
const answering = answerInBatches(data)
const loop = new XdpLoop({ ...answering, libc, fd: socket.fd, mappings: data.mappings, batch: data.batch })
if (data.warmUp) answering.dryRun((setTime) => loop.warmUp(setTime))
preferThread()
if (!lockRings(libc, socket)) {
  // The process that is being replaced lets go only after this one has reported that it is ready.
  announce()
  while (answering.goesOn() && !lockRings(libc, socket)) {
    cells[WorkerCell.heartbeat]!++
    libc.usleep(TURN_POLL_US)
  }
}
if (lockRings(libc, socket)) {
  enterSocket(libc, sockets, queue, socket.fd)
  Atomics.store(cells, WorkerCell.ready, 1)
  announce()
  loop.run()
  unlockRings(libc, socket)
  // A successor goes on with the same rings. Its ordinary sockets have had no queries yet, and would be slow.
  libc.usleep(SUCCESSOR_US)
}
if (lockRings(libc, socket)) {
  removeSocket(libc, sockets, queue)
  loop.finish()
  unlockRings(libc, socket)
}
data.port.close()
