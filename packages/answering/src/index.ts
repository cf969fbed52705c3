/**
 * The sockets and threads that answer queries, and their supervision.
 *
 * Read `answering.ts` first. `threads/` runs and replaces the threads, `transport/` moves the packets, and `relay/` passes
 * NOTIFY and UPDATE to the main thread.
 */

export {
  type Answering,
  type AnsweringOptions,
  startAnswering,
  type ThreadStatus,
} from './answering.ts'
export type { AnsweringEvent } from './answering-event.ts'
export { checkListen } from './check-listen.ts'
export { connectionShares, descriptorLimit } from './descriptor-limit.ts'
export { ListenError, printListenAddress } from './listen-error.ts'
export type { AnswerUpdate } from './relay/main-relay.ts'
export type { RelayedUpdate } from './relay/relayed.ts'
export { SpareThreads } from './threads/spare-threads.ts'
export type { CountedLoad } from './threads/thread-load.ts'
export type { QuerySample } from './traffic/thread-samples.ts'
export { packetRoom } from './transport/arena.ts'
export { descriptorOf } from './transport/bound-client-memory.ts'
export { chooseTransport, type Transport, type TransportWish } from './transport/choose-transport.ts'
export { HeldSockets } from './transport/held-sockets.ts'
export {
  connectUnix,
  FDS_MAX,
  receiveWithSockets,
  sendToUnix,
  sendWithSockets,
} from './transport/pass-sockets.ts'
