/**
 * The sockets and threads that answer queries, their supervision, and zone transfers.
 *
 * Read `answering.ts` first. `supervisor/` starts and replaces the threads, and `threads/` has what runs in each. `transport/` moves the
 * packets of UDP and `tcp/` those of TCP, `sockets/` has the system calls for both, and `relay/` passes NOTIFY and UPDATE to the main thread.
 * `transfer/` fetches zones from primaries and sends them to secondaries, with TSIG. `query-log/` and `traffic/` take queries
 * out of the threads, for the log and for statistics.
 */

export {
  type Answering,
  type AnsweringOptions,
  startAnswering,
  type ThreadStatus,
} from './answering.ts'
export type { AnsweringEvent } from './answering-event.ts'
export { checkListen } from './check-listen.ts'
export { connectionShares, descriptorLimit, descriptorsForProbes } from './descriptor-limit.ts'
export { formatListenAddress, ListenError } from './listen-error.ts'
export type { AnswerUpdate } from './relay/main-relay.ts'
export { RELAYED_MAX, type RelayedUpdate } from './relay/relayed.ts'
export { HeldSockets, setCloseOnExec } from './sockets/held-sockets.ts'
export { isMissing } from './sockets/missing-address.ts'
export {
  connectUnix,
  FDS_MAX,
  receiveWithSockets,
  sendToUnix,
  sendWithSockets,
} from './sockets/pass-sockets.ts'
export type { CountedLoad } from './supervisor/thread-load.ts'
export { labelLoadCells } from './supervisor/thread-load.ts'
export { descriptorOf } from './tcp/bound-client-memory.ts'
export { sign } from './threads/sign.ts'
export { labelQuestionCells } from './traffic/counted-questions.ts'
export type { QuerySample } from './traffic/thread-samples.ts'
export { copyRecords } from './transfer/copy-records.ts'
export { type ReceivedZone, receiveZone } from './transfer/receive-zone.ts'
export { sendNotify } from './transfer/send-notify.ts'
export { sendZone } from './transfer/send-zone.ts'
export { checkTsig, openQuery, type Tsig } from './transfer/tsig.ts'
export { chooseTransport, type TransportChoice } from './transport/choose-transport.ts'
export { packetRoom } from './transport/mmsg/arena.ts'
export type { Transport } from './transport/transport.ts'
export {
  attachmentsOf,
  attachXdp,
  descriptorsOf,
  renumber,
  XDP_FORMAT,
  type XdpAttachment,
  type XdpInterfaces,
  type XdpRefusal,
} from './transport/xdp/attachment.ts'
export { xdpTransport } from './transport/xdp/xdp-transport.ts'
