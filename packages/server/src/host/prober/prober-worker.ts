import { parentPort, workerData } from 'node:worker_threads'
import { type Observation, startProber } from '@windrose/agent'
import { realClock, shrinkHeapSoon, Throttle } from '@windrose/system'
import { type ProberMessage, type ProberOrder, type ProberThreadData, STATE_MS } from './prober-messages.ts'

const MANY_TARGETS = 500
const POST_MS = 250

/** The entry point of the thread that probes for a server. */
const port = parentPort!
const post = (report: ProberMessage) => port.postMessage(report)
const postSample = (id: string, hasFailed: boolean): void => post({ kind: 'sample', id, hasFailed })
let updates = new Map<string, Observation>()
let isPostDue = false
let postedRevision = -1
let isLarge = false

const postObservations = () => {
  isPostDue = false
  post({ kind: 'observations', isCut: prober.isCut, updates: [...updates], doubts: prober.takeDoubts() })
  updates = new Map()
}

/** Each message costs the main thread a look at all targets, and on one core the probes need that time. */
const throttle = new Throttle(realClock, POST_MS, postObservations)

const prober = startProber({
  ...(workerData as ProberThreadData),
  random: Math.random,
  now: Date.now,
  // Sends all changes of one turn of the event loop in one message.
  onStateChange: () => {
    if (!isPostDue) setImmediate(() => (isLarge ? throttle.ask() : postObservations()))
    isPostDue = true
  },
  onObservation: (id, observation) => updates.set(id, observation),
})

void shrinkHeapSoon()

const rhythm = setInterval(() => {
  if (updates.size > 0) postObservations()
  const hasChanged = prober.revision !== postedRevision
  postedRevision = prober.revision
  const stats = prober.stats()
  isLarge = stats.targets > MANY_TARGETS
  post({ kind: 'state', stats, memory: hasChanged ? JSON.stringify(prober.memory()) : undefined })
}, STATE_MS)

port.on('message', (order: ProberOrder) => {
  switch (order.kind) {
    case 'probe':
      return prober.setTargets(order.targets, order.control)
    case 'change':
      for (const id of order.gone) updates.delete(id)
      return prober.changeTargets(order.added, order.gone)
    case 'clock':
      return prober.doubtClock(order.isDoubted)
    case 'turn':
      return prober.takeTurn(order.turn)
    case 'doubts':
      return prober.hearDoubts(order.ids)
    case 'sample':
      return prober.sample(order.ids, order.hasListener ? postSample : undefined)
    case 'stop':
      clearInterval(rhythm)
      void prober.stop()
      // The thread ends when the last program started by a check has ended.
      return port.close()
  }
})
