import { formatListenAddress, type HeldSockets, type TransportChoice, type XdpAttachment } from '@windrose/answering'
import { formatBuild } from '@windrose/api'
import type { ServerRun } from '@windrose/core'
import type { SavedFleet } from '@windrose/fleet'
import type { SocketAddress } from '@windrose/ip'
import type { ReloadOutcome, ReloadTrigger } from '@windrose/snapshot'
import { loadLibc, standBeside } from '@windrose/system'
import type { Logger } from 'pino'
import { changedSince } from '../hand-over/changed-since.ts'
import { offerHandOver } from '../hand-over/offer.ts'
import type { PredecessorServer } from '../hand-over/take-over.ts'
import type { DashboardOption } from '../http/add-dashboard.ts'
import type { ControlListeners } from '../http/open-control.ts'
import { findSupervisor } from '../process/supervisor.ts'
import { keepOwnProgram } from '../state-dir/own-program.ts'
import { passLock, takePassedLock } from '../state-dir/state-lock.ts'

/** Options for the start of a server. */
export interface StartOptions {
  readonly configFile: string
  /** `ADDRESS:PORT`, instead of the addresses in the configuration. */
  readonly listen?: readonly string[]
  readonly dashboard?: DashboardOption | undefined
  readonly log: Logger
  /** The UDP transport. Default: the fastest one that works on this machine. */
  readonly transport?: TransportChoice
  /** Whether to take over from a server that uses the same state directory, if there is one. */
  readonly takeover?: boolean
  /** Command-line arguments that start another process like this one, for upgrades. */
  readonly args?: readonly string[]
  /** The folder of the installed program. The server copies it, so that another version can be installed while it runs. */
  readonly program?: URL
}

/** A started server. */
export interface RunningServer {
  /**
   * Resolves when queries are answered, or if the server was stopped before. Rejects with a ListenError if an address cannot be
   * used.
   */
  readonly ready: Promise<void>
  /** The addresses that it answers on; empty before `ready`. */
  addresses(): readonly SocketAddress[]
  /** The address of the control API, such as `127.0.0.1:8053`. */
  readonly control: string
  readonly stateDir: string
  /** Reloads the configuration. The outcome is also in the log and the status. */
  reload(trigger: ReloadTrigger): Promise<ReloadOutcome>
  /** Resolves when another process has taken over and this one has stopped. */
  readonly replaced: Promise<void>
  /** Answers the queries that have arrived, then closes everything. */
  stop(): Promise<void>
}

/** What the process has claimed or inherited at its start. */
interface Claimed {
  readonly control: ControlListeners
  /** The address of the control API. */
  readonly address: string
  readonly predecessor: PredecessorServer | undefined
  readonly held: HeldSockets
  /** Handed to a successor, but not to systemd: they must end with the process. */
  readonly xdp: readonly XdpAttachment[]
}

/** Runs a started server: it answers queries until it is stopped or replaced by another process. */
export function runProcess(run: ServerRun, options: StartOptions, claimed: Claimed): RunningServer {
  const { lifecycle, served, loader, answering, fleet, log, stateDir } = run.server
  const { control, predecessor, held } = claimed
  const supervisor = findSupervisor()
  let stopped: Promise<void> | undefined
  let resolveReplaced: () => void
  const replaced = new Promise<void>((resolve) => {
    resolveReplaced = resolve
  })

  async function begin(): Promise<void> {
    const started = await run.answer()
    if (started === undefined) return
    const { ready, feedWatchdog } = await supervisor
    if (predecessor === undefined) feedWatchdog()
    else await replace(predecessor)
    lifecycle.run()
    held.closeExcept([])
    const sockets = (): readonly number[] => {
      const ofDns = started.sockets()
      return ofDns.length === 0 ? [] : [...ofDns, ...control.sockets()]
    }
    await offer(sockets)
    ready(sockets())
    const addresses = started.addresses.map(formatListenAddress)
    const { name, reason } = started.transport
    log.info(
      { component: 'server', event: 'answering', addresses, transport: name, reason },
      `answering on ${addresses.join(', ')}`,
    )
    if (options.program === undefined) return
    const kept = keepOwnProgram(options.program, stateDir, log, predecessor?.pid)
    lifecycle.onStop(async () => (await kept)())
  }

  /** Both processes answer now. The old one ends, and this one adds its latest changes. */
  async function replace(before: PredecessorServer): Promise<void> {
    const { feedWatchdog } = await supervisor
    await control.listen(held)
    const ended = before.end()
    run.takeEntry()
    const last = await ended
    feedWatchdog()
    standBeside()
    lifecycle.onStop(takePassedLock(stateDir))
    await run.takeOver(last)
    const { pid, version, commit } = before
    log.info(
      { event: 'took_over', pid, version, commit },
      `took over from windrose ${formatBuild(before)} (pid ${pid})`,
    )
    if (last === undefined) {
      log.warn(
        { event: 'takeover_incomplete', pid },
        `process ${pid} ended before it had sent its last state; using its state file, which may lack an override sent at that very moment`,
      )
    }
    // It may have reloaded, or transferred a zone, after this process read the files.
    // DNSSEC keys are not among the files.
    const { configuration: read, keys } = served.current.compiled
    const isOld = keys !== undefined || (await changedSince(read.files, performance.timeOrigin))
    if (isOld) void loader.reloader.reload('takeover')
  }

  async function offer(sockets: () => readonly number[]): Promise<void> {
    const libc = await loadLibc()
    if ('problem' in libc) return
    const { replacedBy } = await supervisor
    const leaveTo = (pid: number, feedsWatchdog: boolean): Promise<SavedFleet> => {
      replacedBy(pid, feedsWatchdog)
      passLock(stateDir, pid)
      // What comes from now on is for the next process, which has the same sockets: a drain that came here would be lost.
      void control.close()
      const last = run.leave()
      stopped ??= last.then(() => run.stop(0, ready))
      void stopped.then(resolveReplaced)
      return last
    }
    const { args } = options
    try {
      lifecycle.onStop(
        await offerHandOver({
          libc,
          stateDir,
          log,
          sockets,
          xdp: claimed.xdp,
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

  const ready = begin()
  // The caller may await this promise later.
  ready.catch(() => undefined)
  return {
    ready,
    replaced,
    addresses: () => answering.current?.addresses ?? [],
    control: claimed.address,
    stateDir,
    reload: async (trigger) => {
      const { reloading, reloaded } = await supervisor
      reloading()
      return loader.reloader.reload(trigger).finally(reloaded)
    },
    stop: () => {
      // A process that never answered may have been about to replace another one, which keeps running.
      if (answering.current !== undefined) void supervisor.then(({ stopping }) => stopping())
      stopped ??= run.stop(served.current.compiled.configuration.server.stopDelayMs, ready)
      return stopped
    },
  }
}

/** The package manager waits for an upgrade. The largest configurations compile within a minute. */
const UPGRADE_MS = 180_000
