import { parentPort } from 'node:worker_threads'
import { loadLibc, nameThread, preferThread, shrinkHeap } from '@windrose/system'
import { gateOf } from '../../proxy/proxy-gate.ts'
import { ThreadRelay } from '../../relay/thread-relay.ts'
import { receiveOrder } from '../../threads/receive-order.ts'
import type { ListenOutcome, ThreadData } from '../../threads/thread-data.ts'
import { WorkerCell } from '../../threads/worker-cells.ts'
import { answerInBatches } from '../batch-answering.ts'
import { Arena } from './arena.ts'
import { MmsgLoop } from './mmsg-loop.ts'
import type { MmsgOrder } from './mmsg-transport.ts'
import { warmUp } from './warm-up.ts'

/** Entry point of a batched UDP thread. It answers until it is stopped, and has nothing to close. */
const [data] = await Promise.all([receiveOrder<ThreadData & MmsgOrder>(), shrinkHeap()])
const { cells, port, sockets } = data
const libc = await loadLibc()
if ('problem' in libc) throw new Error(libc.problem)

nameThread(libc, data.name)
const relay = new ThreadRelay(parentPort!, cells)
const answering = answerInBatches(data, relay)
const arena = new Arena(data.arena, data.room, libc.addressOf)
const ordinary = sockets.filter(({ proxies }) => proxies === undefined)
if (data.warmUp) answering.dryRun((setTime) => warmUp({ ...answering, libc, arena, sockets: ordinary, setTime }))
const gates = sockets.map((socket) => gateOf(socket, data.counters))
const loop = new MmsgLoop({ ...answering, libc, arena, sockets, gates, relay })
preferThread()
parentPort!.postMessage({ kind: 'listening', addresses: [] } satisfies ListenOutcome)
Atomics.store(cells, WorkerCell.ready, 1)
loop.run()
port.close()
