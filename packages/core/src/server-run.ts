import type { Answering, AnsweringEvent, AnswerUpdate } from '@windrose/answering'
import type { Configuration } from '@windrose/config'
import type { Fleet, SavedFleet } from '@windrose/fleet'
import type { Value } from '@windrose/system'
import type { Logger } from 'pino'
import { FIRST_ANSWER_WAIT_MS } from './lifecycle.ts'
import { loadState } from './open-fleet.ts'
import type { Server } from './server.ts'

/** A server whose features have started. Its process takes it through these steps, and so can a simulation. */
export class ServerRun {
  readonly server: Server
  readonly #answering: Value<Answering | undefined>
  readonly #onUpdate: AnswerUpdate
  /** A reload does not change the sockets and threads. */
  readonly #atStart: Configuration
  #isStopping = false

  constructor(server: Server, answering: Value<Answering | undefined>, onUpdate: AnswerUpdate) {
    this.server = server
    this.#answering = answering
    this.#onUpdate = onUpdate
    this.#atStart = server.served.current.compiled.configuration
    server.readiness.waitFor('answering', () => {
      const { oldState } = server.catchUp
      return `DNS: not answering queries yet${oldState === undefined ? '' : `: ${oldState}, waiting for a store`}`
    })
    // Only now, because the first write recalls the parts that the features have shared.
    void server.fleet.beat()
  }

  /** Waits for what the first answers must know, then answers queries. Undefined if the server has begun to stop before. */
  async answer(): Promise<Answering | undefined> {
    const { host, lifecycle, served, readiness, log } = this.server
    // After a takeover the verdicts of the previous process are used, so there is no wait for them.
    const verdicts = (lifecycle.ownsState.current ? firstVerdicts : firstVotes)(this.server, () => this.#isStopping)
    await Promise.all([verdicts, lifecycle.prepareFirstAnswer()])
    await served.joined()
    if (this.#isStopping) return undefined
    const { listen, proxyProtocol, server: settings } = this.#atStart
    const started = await host.startAnswering({
      listen,
      proxyProtocol,
      snapshot: served.current.snapshot,
      udpThreads: settings.udpThreads,
      tcp: settings.tcp,
      onEvent: (event) => logEvent(log, event),
      onUpdate: this.#onUpdate,
    })
    lifecycle.onStop(() => started.stop())
    this.#answering.set(started)
    readiness.done('answering')
    return started
  }

  /**
   * Begins to write this server's entry. Call it as soon as the previous process was told to end: that one stops its beats, but
   * may wait for its disk for longer than the fleet waits for a beat.
   */
  takeEntry(): void {
    const { lifecycle, fleet } = this.server
    lifecycle.ownsEntry = true
    void fleet.beat()
  }

  /**
   * Takes the state directory from the previous process, with what that has learnt since this one started. Without its `last` state,
   * the state file has the instructions that it confirmed. The pushes there are left out, because they would seem younger than they are.
   */
  async takeOver(last: SavedFleet | undefined): Promise<void> {
    const { lifecycle, fleet } = this.server
    lifecycle.ownsState.set(true)
    await fleet.recall(last ?? { ...loadState(this.server), pushes: undefined })
    await fleet.save()
  }

  /** Resolves to the last state when the process that takes over can read the state directory. `stop` follows. */
  async leave(): Promise<SavedFleet> {
    const last = this.server.fleet.state
    await this.server.lifecycle.leave()
    return last
  }

  /** Is not ready from now on, waits for `starting`, answers for another `delayMs`, and closes everything. */
  async stop(delayMs: number, starting: Promise<unknown>): Promise<void> {
    const { host, lifecycle, readiness, log } = this.server
    this.#isStopping = true
    readiness.waitFor('stopping', () => 'stopping')
    await starting.catch(() => undefined)
    // Load balancers and other senders of queries need time to notice that the server is not ready.
    if (this.#answering.current !== undefined) await host.clock.sleep(delayMs)
    await lifecycle.stop()
    log.info({ component: 'server', event: 'stopped' }, 'stopped')
  }
}

/** Enough for a busy machine. A probe that takes longer will hardly pass. */
const FIRST_VOTES_MS = 5000
/** Short enough not to delay the first answer. */
const POLL_MS = 10
const BEAT_POLLS = 10
const READING_MS = 15_000
/** With the 30 s that serving the fleet's state may take, this stays below the 90 s that systemd allows for a start. */
const OLD_STATE_MS = 45_000

/** First probes are spread over a second at most; in addition, each may take its whole timeout. */
const FIRST_SPREAD_MS = 1250

function firstVerdictsMs(probeTargets: Fleet['endpointIndex']['targets']): number {
  return Math.max(
    FIRST_ANSWER_WAIT_MS,
    probeTargets.reduce((max, { check }) => Math.max(max, check.timeoutMs + FIRST_SPREAD_MS), 0),
  )
}

/**
 * Resolves when this process has probed every target and read the lists of the others, after a time limit, or when `isOver`
 * returns true. Until then the previous process goes on voting, so the other servers never miss this vantage.
 */
async function firstVotes({ fleet, host: { clock } }: Server, isOver: () => boolean): Promise<void> {
  const end = clock.monotonicMs() + FIRST_VOTES_MS
  const isWaiting = (): boolean =>
    !fleet.replication.replicator.hasReadStores || fleet.countUnseen(fleet.prober.states(fleet.endpointIndex.list)) > 0
  for (let i = 1; fleet.replication.hasStores && clock.monotonicMs() < end && isWaiting() && !isOver(); i++) {
    if (i % BEAT_POLLS === 0 && !fleet.replication.replicator.hasReadStores) void fleet.beat()
    await clock.sleep(POLL_MS)
  }
}

/**
 * Resolves when every target has a result and the stores were read, after a time limit, or when `isOver` returns true. It waits
 * longer to catch up with a store that answers, or with any store if its state is days old. If another server disagrees with its
 * checks, it also waits to hear that one.
 */
async function firstVerdicts({ fleet, catchUp, log, host: { clock } }: Server, isOver: () => boolean): Promise<void> {
  const verdictsEnd = (): number => clock.monotonicMs() + firstVerdictsMs(fleet.endpointIndex.targets)
  let end = verdictsEnd()
  let { revision } = fleet.endpointIndex.configuration
  const { oldState } = catchUp
  const isOld = oldState !== undefined
  if (isOld) log.warn({ event: 'state_old' }, `${oldState}: waiting up to ${OLD_STATE_MS / 1000} s for a store`)
  const readingEnd = clock.monotonicMs() + (isOld ? OLD_STATE_MS : READING_MS)
  const isWaiting = (): boolean => {
    // The revision in force brings targets of its own.
    if (revision !== fleet.endpointIndex.configuration.revision)
      [end, { revision }] = [verdictsEnd(), fleet.endpointIndex.configuration]
    if (clock.monotonicMs() < end && (fleet.countUnseen() > 0 || !fleet.replication.replicator.hasReadStores))
      return true
    if (catchUp.isServed) return false
    return (
      fleet.replication.hasCaughtUp ||
      (clock.monotonicMs() < readingEnd && (isOld || fleet.replication.replicator.reachesStore))
    )
  }
  for (let i = 1; (isWaiting() || fleet.expectsDissent) && !isOver(); i++) {
    // The first beat came before the connections to the stores.
    if (
      i % BEAT_POLLS === 0 &&
      (!fleet.replication.replicator.hasReadStores || !fleet.replication.hasCaughtUp || fleet.expectsDissent)
    )
      void fleet.beat()
    await clock.sleep(POLL_MS)
  }
  // The first answers must know everything that has arrived.
  fleet.step()
}

function logEvent(log: Logger, { kind, message, ...fields }: AnsweringEvent): void {
  const level = kind === 'thread_failed' || kind === 'answer_failed' ? 'error' : kind === 'zone_sent' ? 'info' : 'warn'
  log[level]({ component: 'answering', ...fields, event: kind }, message)
}
