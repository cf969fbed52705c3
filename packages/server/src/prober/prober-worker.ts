import { parentPort, workerData } from 'node:worker_threads'
import { type Sight, startProber } from '@windrose/agent'
import { type ProberNews, type ProberOrder, type ProberThreadData, STATE_MS } from './prober-messages.ts'

/** The entry point of the thread that probes for a server. */
const port = parentPort!
const tell = (news: ProberNews) => port.postMessage(news)
let sights = new Map<string, Sight>()
let isTelling = false
let toldRevision = -1

const tellSights = () => {
  isTelling = false
  tell({ kind: 'sights', isCut: prober.isCut, sights: [...sights] })
  sights = new Map()
}

const prober = startProber({
  ...(workerData as ProberThreadData),
  random: Math.random,
  now: Date.now,
  // Sends all changes of one turn of the event loop in one message.
  onTurn: () => {
    if (!isTelling) setImmediate(tellSights)
    isTelling = true
  },
  onSight: (id, sight) => sights.set(id, sight),
})

const rhythm = setInterval(() => {
  if (sights.size > 0) tellSights()
  const isNew = prober.revision !== toldRevision
  toldRevision = prober.revision
  tell({ kind: 'state', stats: prober.stats(), memory: isNew ? JSON.stringify(prober.memory()) : undefined })
}, STATE_MS)

port.on('message', (order: ProberOrder) => {
  if (order.kind === 'probe') {
    prober.setTargets(order.targets, order.control)
    return
  }
  if (order.kind === 'clock') {
    prober.doubtClock(order.isDoubted)
    return
  }
  clearInterval(rhythm)
  void prober.stop()
  // The thread ends when the last program started by a check has ended.
  port.close()
})
