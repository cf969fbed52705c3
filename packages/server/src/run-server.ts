import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Answering,
  type AnsweringEvent,
  type HeldSockets,
  printListenAddress,
  type Transport,
  type XdpAttachment,
} from '@windrose/answering'
import { printBuild } from '@windrose/api'
import type { Configuration } from '@windrose/config'
import type { Fleet, SavedFleet } from '@windrose/fleet'
import { loadLibc, standBeside, type Value } from '@windrose/system'
import type { Control } from './control/open-control.ts'
import { watchDrills } from './features/drills/watch-drills.ts'
import type { Closers } from './host/closers.ts'
import { changedSince } from './host/hand-over/changed-since.ts'
import { offerHandOver } from './host/hand-over/offer.ts'
import type { Predecessor } from './host/hand-over/take-over.ts'
import type { Logger } from './host/log/log.ts'
import { keepOwnProgram } from './host/process/own-program.ts'
import { passLock, takePassedLock } from './host/process/state-lock.ts'
import { findSupervisor } from './host/process/supervisor.ts'
import type { RunningParts } from './running-parts.ts'
import type { RunningServer } from './running-server.ts'
import type { AssemblyOptions } from './start-options.ts'
import { Migration } from './state/migrate-state.ts'

interface RunOptions {
  readonly options: AssemblyOptions
  readonly configuration: Configuration
  /** Set when queries are answered. */
  readonly answering: Value<Answering | undefined>
  readonly closers: Closers
  readonly control: Control
  /** The address of the control API. */
  readonly address: string
  readonly predecessor: Predecessor | undefined
  readonly transport: Transport
  /** Handed to a successor, but not to systemd: they must end with the process. */
  readonly xdp: readonly XdpAttachment[]
  readonly held: HeldSockets
  /** Lets this process save its state, after a takeover. */
  readonly own: () => void
  /** Returns the last state for the process that takes over. */
  readonly leave: () => SavedFleet
}

/** Runs an assembled server: it answers queries until it is stopped or replaced by another process. */
export function runServer(parts: RunningParts, run: RunOptions): RunningServer {
  const { readiness, served, reloader, aliases, fleet, log, stateDir } = parts
  const { options, configuration, answering, closers, control, predecessor, transport, held, own, leave } = run
  const supervisor = findSupervisor()
  let isStopping = false
  let stopped: Promise<void> | undefined
  let resolveReplaced: () => void
  const replaced = new Promise<void>((resolve) => {
    resolveReplaced = resolve
  })

  async function answer(): Promise<void> {
    await Promise.all([
      predecessor === undefined && firstVerdicts(fleet, firstVerdictsMs(fleet.endpointIndex.targets), () => isStopping),
      // A drain in a store must hold from the first answer on.
      predecessor === undefined && Promise.race([migrate(), sleep(FIRST_READ_MS, undefined, { ref: false })]),
      // Wait only briefly: a resolver that does not answer must not delay the start.
      Promise.race([aliases.settled(), sleep(FIRST_ALIASES_MS, undefined, { ref: false })]),
    ])
    await served.joined()
    if (isStopping) return
    const started = await options.startAnswering({
      listen: configuration.listen,
      snapshot: served.current.snapshot,
      udpThreads: configuration.server.udpThreads,
      transport,
      tcp: configuration.server.tcp,
      onEvent: (event) => logEvent(log, event),
      onUpdate: (update) => parts.updates.answer(update),
      held,
      isSuccessor: predecessor !== undefined,
    })
    closers.add(() => started.stop())
    closers.add(watchDrills(parts))
    answering.set(started)
    readiness.done('answering')
    if (predecessor !== undefined) await replace(predecessor)
    parts.rollouts.start()
    held.closeExcept([])
    const sockets = (): readonly number[] => {
      const ofDns = started.sockets()
      return ofDns.length === 0 ? [] : [...ofDns, ...control.sockets()]
    }
    await offer(sockets)
    const { ready } = await supervisor
    ready(sockets())
    const addresses = started.addresses.map(printListenAddress)
    const { name, reason } = started.transport
    log.info(
      { component: 'server', event: 'answering', addresses, transport: name, reason },
      `answering on ${addresses.join(', ')}`,
    )
    if (options.program === undefined) return
    const kept = keepOwnProgram(options.program, stateDir, log, predecessor?.pid)
    closers.add(async () => (await kept)())
  }

  /** Call it when this process owns the state directory. */
  function migrate(): Promise<unknown> {
    const migration = new Migration(parts, configuration.health)
    closers.add(() => migration.stop())
    return migration.tried
  }

  /** Both processes answer now. The old one ends, and this one adds its latest changes. */
  async function replace(before: Predecessor): Promise<void> {
    await control.listen(held)
    const last = await before.end()
    standBeside()
    closers.add(takePassedLock(stateDir))
    own()
    if (last !== undefined) await fleet.recall(last)
    await fleet.save()
    void migrate()
    const { pid, version, commit } = before
    log.info({ event: 'took_over', pid, version, commit }, `took over from windrose ${printBuild(before)} (pid ${pid})`)
    // It may have reloaded, or transferred a zone, after this process read the files.
    // DNSSEC keys are not among the files.
    const { configuration: read, keys } = served.current.compiled
    const isOld = keys !== undefined || (await changedSince(read.files, performance.timeOrigin))
    if (isOld) void reloader.reload('takeover')
  }

  async function offer(sockets: () => readonly number[]): Promise<void> {
    const libc = await loadLibc()
    if ('problem' in libc) return
    const { replacedBy } = await supervisor
    const leaveTo = (pid: number): SavedFleet => {
      replacedBy(pid)
      passLock(stateDir, pid)
      // What comes from now on is for the next process, which has the same sockets: a drain that came here would be lost.
      void control.close()
      const last = leave()
      stopped ??= stop(0)
      void stopped.then(resolveReplaced)
      return last
    }
    const { args } = options
    try {
      closers.add(
        await offerHandOver({
          libc,
          stateDir,
          log,
          sockets,
          xdp: run.xdp,
          state: () => fleet.state,
          leaveTo,
          args,
          upgradeMs: UPGRADE_MS,
        }),
      )
    } catch (error) {
      log.warn({ event: 'takeover_impossible', err: error }, 'no other process can take over from this one')
    }
  }

  async function stop(delayMs: number): Promise<void> {
    isStopping = true
    readiness.waitFor('stopping', () => 'stopping')
    await ready.catch(() => undefined)
    // Load balancers and other senders of queries need time to notice that the server is not ready.
    if (answering.current !== undefined) await sleep(delayMs)
    await closers.closeAll()
    log.info({ component: 'server', event: 'stopped' }, 'stopped')
  }

  const ready = answer()
  // The caller may await this promise later.
  ready.catch(() => undefined)
  return {
    ready,
    replaced,
    addresses: () => answering.current?.addresses ?? [],
    control: run.address,
    stateDir,
    reload: async (trigger) => {
      const { reloading, reloaded } = await supervisor
      reloading()
      return reloader.reload(trigger).finally(reloaded)
    },
    stop: () => {
      // A process that never answered may have been about to replace another one, which keeps running.
      if (answering.current !== undefined) void supervisor.then(({ stopping }) => stopping())
      stopped ??= stop(served.current.compiled.configuration.server.stopDelayMs)
      return stopped
    },
  }
}

/** The package manager waits for an upgrade. The largest configurations compile within a minute. */
const UPGRADE_MS = 180_000

/** Short enough not to delay the first answer. */
const POLL_MS = 10
const BEAT_POLLS = 10

/** How long the first answers wait for the addresses of aliases. */
const FIRST_ALIASES_MS = 2000

/** First probes are spread over a second at most; in addition, each may take its whole timeout. */
const FIRST_SPREAD_MS = 1250

/** How long the first answers wait at least for stores that do not answer. */
const FIRST_READ_MS = 2000

function firstVerdictsMs(probeTargets: Fleet['endpointIndex']['targets']): number {
  return Math.max(
    FIRST_READ_MS,
    probeTargets.reduce((max, { check }) => Math.max(max, check.timeoutMs + FIRST_SPREAD_MS), 0),
  )
}

/**
 * Resolves when every target has a result and the stores were read, after `timeoutMs`, or when `isOver` returns true. Without its
 * disk, a server knows drains only from the stores. If another server disagrees with its checks, it also waits to hear that one.
 */
async function firstVerdicts(fleet: Fleet, timeoutMs: number, isOver: () => boolean): Promise<void> {
  const end = performance.now() + timeoutMs
  const isWaiting = (): boolean => fleet.countUnseen() > 0 || !fleet.replicator.hasReadStores
  for (let i = 1; ((performance.now() < end && isWaiting()) || fleet.awaitsPeers) && !isOver(); i++) {
    // The first beat came before the connections to the stores.
    if (i % BEAT_POLLS === 0 && (!fleet.replicator.hasReadStores || fleet.awaitsPeers)) void fleet.beat()
    await sleep(POLL_MS)
  }
  // The first answers must know everything that has arrived.
  fleet.step()
}

function logEvent(log: Logger, { kind, thread, message }: AnsweringEvent): void {
  const level = kind === 'thread_failed' ? 'error' : kind === 'zone_sent' ? 'info' : 'warn'
  log[level]({ component: 'answering', thread, event: kind }, message)
}
