import { Worker } from 'node:worker_threads'
import {
  ALONE,
  Observations,
  type Prober,
  type ProberMemory,
  type ProberStats,
  type SampleListener,
  type Turn,
} from '@windrose/agent'
import { descriptorLimit, descriptorsForProbes } from '@windrose/answering'
import type { HostProberOptions } from '@windrose/core'
import {
  type CountedProbes,
  type EarlyScores,
  findTwins,
  type ProbeTarget,
  type SampleCounts,
  type TargetDetail,
  type TargetIds,
} from '@windrose/health'
import { keptFile } from '@windrose/system'
import { type ProberMessage, type ProberOrder, type ProberThreadData, STATE_MS } from './prober-messages.ts'

interface ProberThreadOptions extends HostProberOptions {
  /** The code of the thread. */
  readonly entry?: URL
}

/**
 * Starts a prober in its own thread, so that even very many endpoints cost the calling thread almost nothing. The thread starts
 * with the first target.
 */
export function startProberThread(options: ProberThreadOptions): Prober {
  return new ProberThread(options)
}

/** If the thread dies or hangs, a new one continues with its saved state. */
class ProberThread implements Prober {
  readonly #options: ProberThreadOptions
  readonly #observations = new Observations()
  #watchdog: NodeJS.Timeout | undefined
  #worker: Worker | undefined
  #targets = new Map<string, ProbeTarget>()
  #control: readonly string[] | undefined
  #memory: string | undefined
  #stats: ProberStats = NOTHING_DONE
  /**
   * Number of consecutive checks without a message from the thread. It counts checks, not time, because after a pause of the
   * process all threads are late.
   */
  #silentPolls = 0
  #isNotifyDue = false
  #restUntil = 0
  #isClockDoubted = false
  #turn = ALONE
  readonly #doubts: string[] = []
  #onSample: SampleListener | undefined
  #restartTimer: NodeJS.Timeout | undefined
  #isStopping = false

  constructor(options: ProberThreadOptions) {
    this.#options = options
    this.#memory = JSON.stringify(options.memory)
  }

  setTargets(targets: readonly ProbeTarget[], control: readonly string[]): void {
    const probed = targets.filter(({ check }) => check.type !== 'push')
    const twins = findTwins([...this.#targets.values()], probed)
    this.#targets = new Map(probed.map((target) => [target.id, target]))
    this.#control = control
    this.#observations.retain(this.#targets, twins)
    if (this.#watchdog === undefined) this.#beginIfNeeded()
    else this.#postTargets()
  }

  changeTargets(targets: readonly ProbeTarget[], gone: readonly string[]): void {
    const added = targets.filter(({ check }) => check.type !== 'push')
    for (const id of gone) this.#targets.delete(id)
    for (const target of added) this.#targets.set(target.id, target)
    this.#observations.change(added, gone)
    if (this.#watchdog === undefined) this.#beginIfNeeded()
    else this.#post({ kind: 'change', added, gone })
  }

  #beginIfNeeded(): void {
    if (this.#targets.size === 0 || this.#isStopping) return
    this.#watchdog = setInterval(() => this.#watch(), STATE_MS).unref()
    this.#run()
  }

  #post(order: ProberOrder): void {
    this.#worker?.postMessage(order)
  }

  #postTargets(): void {
    const targets = [...this.#targets.values()]
    const control = this.#control
    if (control !== undefined) this.#post({ kind: 'probe', targets, control })
  }

  doubtClock(isDoubted: boolean): void {
    if (isDoubted !== this.#isClockDoubted) this.#post({ kind: 'clock', isDoubted })
    this.#isClockDoubted = isDoubted
  }

  takeTurn(turn: Turn): void {
    if (turn.index !== this.#turn.index || turn.of !== this.#turn.of) this.#post({ kind: 'turn', turn })
    this.#turn = turn
  }

  takeDoubts(): readonly string[] {
    return this.#doubts.splice(0)
  }

  hearDoubts(ids: readonly string[]): void {
    this.#post({ kind: 'doubts', ids })
  }

  sample(ids: readonly string[], listener: SampleListener | undefined): void {
    this.#onSample = listener
    this.#post({ kind: 'sample', ids, hasListener: listener !== undefined })
  }

  get isCut(): boolean {
    return this.#observations.isCut
  }

  get revision(): number {
    return this.#observations.revision
  }

  states(list: TargetIds): Uint8Array {
    return this.#observations.states(list)
  }

  detail(id: string): TargetDetail | undefined {
    return this.#observations.get(id)?.detail
  }

  unreliable(): readonly string[] {
    return this.#observations.unreliable()
  }

  passive(): ReadonlySet<string> {
    return this.#observations.passive()
  }

  counted(): CountedProbes | undefined {
    return this.#observations.counted()
  }

  early(): EarlyScores | undefined {
    return this.#observations.early()
  }

  sampled(): SampleCounts | undefined {
    return this.#observations.sampled()
  }

  /** The state of a few seconds ago. */
  memory(): ProberMemory | undefined {
    return this.#memory === undefined ? undefined : JSON.parse(this.#memory)
  }

  /** The figures of a few seconds ago. */
  stats(): ProberStats {
    return this.#stats
  }

  async stop(): Promise<void> {
    this.#isStopping = true
    clearInterval(this.#watchdog)
    clearTimeout(this.#restartTimer)
    const worker = this.#worker
    // A thread that has already died sends no exit event.
    if (worker === undefined || worker.threadId === -1) return
    const late = setTimeout(() => void worker.terminate(), STOP_MS)
    const gone = new Promise((resolve) => worker.once('exit', resolve))
    this.#post({ kind: 'stop' })
    await gone
    clearTimeout(late)
  }

  /** Starts a thread, and tells it everything. */
  #run(): void {
    try {
      this.#worker = this.#start()
    } catch (error) {
      // The system may allow no more threads at the moment.
      this.#restart((error as Error).message)
      return
    }
    this.#postTargets()
    if (this.#turn.of > 1) this.#post({ kind: 'turn', turn: this.#turn })
    if (this.#isClockDoubted) this.#post({ kind: 'clock', isDoubted: true })
  }

  #start(): Worker {
    const {
      name,
      vantage,
      resolvers,
      localDir,
      maxRunning,
      beside = { tcpConnections: 0, listeners: 1 },
      entry = new URL('./prober-worker.js', import.meta.url),
    } = this.#options
    const descriptors = descriptorsForProbes(descriptorLimit(), beside.tcpConnections, beside.listeners)
    const memory = this.memory()
    const worker = new Worker(keptFile(entry), {
      workerData: { name, vantage, resolvers, localDir, descriptors, maxRunning, memory } satisfies ProberThreadData,
      name: 'prober',
    })
    let reason = 'it exited or hung without an error'
    worker.on('message', (report: ProberMessage) => this.#take(report))
    worker.on('error', (error: Error) => {
      reason = error.stack ?? error.message
    })
    worker.once('exit', () => {
      if (!this.#isStopping) this.#restart(reason)
    })
    return worker
  }

  #restart(reason: string): void {
    const { log } = this.#options
    log.error({ component: 'prober', event: 'prober_restarted' }, `prober thread failed, restarting it: ${reason}`)
    this.#restartTimer = setTimeout(() => this.#run(), RESTART_MS)
  }

  #take(report: ProberMessage): void {
    this.#silentPolls = 0
    if (report.kind === 'observations') {
      this.#observations.isCut = report.isCut
      for (const [id, observation] of report.updates) this.#observations.set(id, observation)
      for (const id of report.doubts) this.#doubts.push(id)
      this.#notifySoon()
    } else if (report.kind === 'sample') this.#onSample?.(report.id, report.hasFailed)
    else {
      this.#stats = report.stats
      this.#memory = report.memory ?? this.#memory
    }
  }

  /**
   * Node hands over all waiting messages in a row, and a turn takes time for every target. With one turn for each message, a
   * hundred thousand targets would leave no time for timers and signals. So turns get at most half of this thread.
   */
  #notifySoon(): void {
    if (this.#isNotifyDue) return
    this.#isNotifyDue = true
    const notify = (): void => {
      this.#isNotifyDue = false
      if (this.#isStopping) return
      const start = performance.now()
      this.#options.onStateChange()
      this.#restUntil = 2 * performance.now() - start
    }
    const restMs = this.#restUntil - performance.now()
    if (restMs > 1) setTimeout(notify, restMs).unref()
    else setImmediate(notify)
  }

  #watch(): void {
    this.#silentPolls++
    if (this.#silentPolls % SILENT_POLLS_MAX !== 0) return
    // Its last results are too old to use.
    this.#observations.forget()
    this.#options.onStateChange()
    void this.#worker?.terminate()
  }
}

const SILENT_POLLS_MAX = 15
const RESTART_MS = 1000
/** Longer than a second, which programs started by checks have to end by themselves. */
const STOP_MS = 3000
const NOTHING_DONE: ProberStats = {
  isCut: false,
  targets: 0,
  running: 0,
  results: { success: 0, failure: 0, inconclusive: 0 },
  skipped: { still_running: 0, too_many_running: 0, max_concurrent: 0, max_rate: 0 },
  checks: [],
  durations: [],
}
