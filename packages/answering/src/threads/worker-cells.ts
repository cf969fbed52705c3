/** Words shared by the main thread and an answering thread. Only one side writes each word, except `batches`. */
export const WorkerCell = {
  /** Main: changes when a snapshot is waiting on the port. */
  snapshotVersion: 0,
  /** Main: 1 asks the thread to stop after the current batch. */
  stop: 1,
  /** Worker: changes with each turn of its loop. If it stops changing, the thread hangs. */
  heartbeat: 2,
  /** Worker: packets in the current batch, 0 between batches. Logged if the thread fails. */
  held: 3,
  /** Worker: the slot being answered. The slots before it are answered. */
  atHand: 4,
  /** Worker: responses that could not be sent. */
  sendFailures: 5,
  /** Worker: the version of the snapshot that it uses. */
  takenVersion: 6,
  /** Worker: 1 when it is ready to answer. */
  ready: 7,
  /** Main: microseconds that the thread sleeps after a small batch, so that the next one is larger; 0 for none. */
  restUs: 8,
  /** Main: one query in this many is logged; 0 for none. */
  logOneIn: 9,
  /** Worker: messages that it has passed to the main thread. */
  updatesRelayed: 10,
  notifiesRelayed: 11,
  /** Main: how many of them it has finished. */
  updatesDone: 12,
  notifiesDone: 13,
  /** Main: the MTU of the interface, for a thread that composes its own frames. */
  mtu: 14,
  /** Main: changes when the thread should collect its garbage. */
  collections: 15,
  /** Worker: batches since the main thread last set this word to 0. */
  batches: 16,
} as const

/** The number of 32-bit cells that `WorkerCell` defines. */
export const WORKER_CELLS = 17
