import { parentPort } from 'node:worker_threads'
import { COUNTER_CELLS, Counter, type Exchange, Runtime, respond } from '@windrose/nameserver'
import { loadLibc, preferThread, shrinkHeapSoon } from '@windrose/system'
import { proxyGateOf } from '../proxy/proxy-gate.ts'
import { QueryRecorder } from '../query-log/query-recorder.ts'
import { QueryRing } from '../query-log/query-ring.ts'
import { ThreadRelay } from '../relay/thread-relay.ts'
import { ExceptionBarrier } from '../threads/exception-barrier.ts'
import { followOrders } from '../threads/follow-orders.ts'
import { listenAll } from '../threads/listen-all.ts'
import { createRandom } from '../threads/random.ts'
import { receiveOrder } from '../threads/receive-order.ts'
import { sign } from '../threads/sign.ts'
import { SnapshotIntake } from '../threads/snapshot-intake.ts'
import type { TcpThreadData } from '../threads/thread-data.ts'
import { WorkerCell } from '../threads/worker-cells.ts'
import { QuerySampler } from '../traffic/sample-queries.ts'
import { SampleRing } from '../traffic/sample-ring.ts'
import { asksForZone, sendZone, type TransferEvent } from '../transfer/send-zone.ts'
import { checkTsig } from '../transfer/tsig.ts'
import { TcpConnections } from './tcp-connections.ts'
import { TcpListener } from './tcp-listener.ts'
import { warmUpTcp } from './warm-up-tcp.ts'

/** Entry point of the TCP thread, which serves the connections of all listen addresses. */
const data = await receiveOrder<TcpThreadData>()
const { counters, protection } = data
const ambient = { random: createRandom(), counters, protection, sign, checkTsig }
const relay = new ThreadRelay(parentPort!, data.cells)
const runtime = new Runtime({ ...ambient, relay }, data.snapshot, data.load, data.questions)
const recorder = new QueryRecorder(runtime, data.cells, new QueryRing(data.queries))
const intake = new SnapshotIntake(runtime, data)
const takeUpdates = (): void => intake.keepUp()
const onTransfer = reportTransfers(counters, (event) => parentPort!.postMessage(event))
const transfer = (exchange: Exchange): Iterator<Uint8Array, undefined> | undefined => {
  const { snapshot } = runtime
  const { copies = [], settings } = snapshot
  if ((copies.length === 0 && settings.siteKeys === undefined) || !asksForZone(exchange.packet)) return undefined
  const options = { copies, keys: settings.tsigKeys, snapshot, sign, now: Date.now, onTransfer }
  return sendZone(exchange.packet, exchange, options)
}
const sampler = new QuerySampler(new SampleRing(data.samples), data.cells, runtime.random())
const barrier = new ExceptionBarrier(runtime, (event) => parentPort!.postMessage(event))
const answer = barrier.around(sampler.around((exchange) => recorder.answer(exchange)))
const connections = new TcpConnections(answer, data.tcp, takeUpdates, barrier.aroundTransfer(transfer), relay.listen())
const listeners = data.listen.map((address) => new TcpListener(address, connections, proxyGateOf(address, counters)))
if (data.warmUp) {
  // Not counted.
  const apart = new Runtime({ ...ambient, counters: new Float64Array(COUNTER_CELLS) }, data.snapshot)
  await warmUpTcp((exchange) => respond(exchange, apart), data.tcp)
}
preferThread()
parentPort!.postMessage(await listenAll(listeners))
Atomics.store(data.cells, WorkerCell.ready, 1)
followOrders(data, intake, () => {
  for (const listener of listeners) listener.close()
  connections.close()
})
void shrinkHeapSoon()
// Last, because koffi takes a while to load.
const libc = await loadLibc()
if (!('problem' in libc)) for (const listener of listeners) listener.boundMemory(libc, data.tcp.idleTimeoutMs)

/**
 * Returns a function that counts the zone transfers of a thread and passes them to the log. Anybody can cause refusals, so at
 * most one in ten seconds is logged.
 */
function reportTransfers(counters: Float64Array, log: (event: TransferEvent) => void): (event: TransferEvent) => void {
  let quietUntil = 0
  return (event) => {
    const isSent = event.kind === 'zone_sent'
    counters[isSent ? Counter.zonesSent : Counter.zonesRefused]!++
    const now = performance.now()
    if (!isSent && now < quietUntil) return
    if (!isSent) quietUntil = now + REFUSAL_LOG_MS
    log(event)
  }
}

const REFUSAL_LOG_MS = 10_000
