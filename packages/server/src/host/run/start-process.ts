import type { Answering, AnsweringOptions, XdpRefusal } from '@windrose/answering'
import { attachmentsOf, checkListen, chooseTransport, formatListenAddress, xdpTransport } from '@windrose/answering'
import { formatBuild } from '@windrose/api'
import type { Server } from '@windrose/core'
import { followGrants, Lifecycle } from '@windrose/core'
import { type Problems, THIS_SERVER } from '@windrose/fleet'
import type { Compiler } from '@windrose/snapshot'
import { guardDisk, realClock, realMachine } from '@windrose/system'
import { startFeatures } from '../../features.ts'
import { compileFirst, withSavedState } from '../../first-load.ts'
import { BUILD, MAP_BUILD } from '../../version.ts'
import { findBeginning, refuseSecond } from '../hand-over/begin.ts'
import { addDashboard } from '../http/add-dashboard.ts'
import { createControl } from '../http/open-control.ts'
import { KERNEL_METRICS } from '../metrics/kernel-metrics.ts'
import { watchLoopLag } from '../metrics/loop-lag.ts'
import { PROCESS_METRICS } from '../metrics/process-metrics.ts'
import { realHost } from '../real-host.ts'
import { refuseNewerState } from '../state-dir/newer-state.ts'
import { saveClientMaps } from '../state-dir/save-client-maps.ts'
import { obtainServerName } from '../state-dir/server-name.ts'
import { makeStateDir } from '../state-dir/state-dir.ts'
import { lockStateDir } from '../state-dir/state-lock.ts'
import { followToken } from '../state-dir/token.ts'
import { WhatIfThread } from '../threads/what-if-thread.ts'
import { inheritXdp, openXdp } from '../xdp/open-xdp.ts'
import { type RunningServer, runProcess, type StartOptions } from './run-process.ts'
import { watchAddresses } from './watch-addresses.ts'

/** The options of a start, with the threads that `serve.ts` has begun to load. */
export interface ProcessOptions extends StartOptions {
  readonly compiler: Compiler
  readonly startAnswering: (options: AnsweringOptions) => Promise<Answering>
}

/**
 * Starts a server in this process: claims the state directory and the addresses, or takes them over from a running server, and
 * starts the features on the real host. If a step fails, the steps before it are undone.
 */
export async function startProcess(options: ProcessOptions): Promise<RunningServer> {
  const { log, compiler, configFile, listen, takeover = false } = options
  const loading = { host: { ...realMachine, compiler }, configFile, listen, log }
  const first = await compileFirst(loading)
  const sockets = await chooseTransport(options.transport ?? 'auto')
  const opened = await openXdp(first.configuration.server.xdp, sockets, {
    log,
    mayStartAgain: options.args !== undefined,
  })
  await refuseNewerState(realMachine.disk, first.configuration.stateDir, log)
  const compiled = await withSavedState(first, loading)
  const { stateDir, proxyProtocol, control: configured, health, revision } = compiled.configuration
  makeStateDir(stateDir)
  const wanted = options.dashboard ? await addDashboard(configured, stateDir, options.dashboard) : configured
  const forQueries = [...compiled.configuration.listen, ...(proxyProtocol?.listen ?? [])]
  const addresses = [...forQueries, ...wanted.listen, ...(wanted.metrics ? [wanted.metrics] : [])]
  const { predecessor, held, patienceMs } = await findBeginning(stateDir, takeover, addresses, sockets)
  const isSuccessor = predecessor !== undefined
  const xdp = isSuccessor ? inheritXdp(sockets.libc!, opened, predecessor.xdp) : opened
  const lifecycle = new Lifecycle(realClock, !isSuccessor)
  lifecycle.onStop(() => void held.closeExcept([]))
  try {
    if (!isSuccessor) {
      await refuseSecond(stateDir)
      lifecycle.onStop(lockStateDir(stateDir))
    }
    const disk = guardDisk(realMachine.disk, realClock, stateDir)
    const ownToken = followToken(stateDir, log, { clock: lifecycle.clock, disk })
    await checkListen(forQueries, held, patienceMs)

    const whatIf = new WhatIfThread()
    lifecycle.onStop(() => whatIf.stop())
    const machine = { ...realMachine, disk }
    const host = realHost(machine, {
      compiler,
      whatIf,
      startAnswering: (answering) => {
        const report = (unused: readonly XdpRefusal[]): void => reportXdp(server.fleet.problems, unused)
        const transport = xdp.length === 0 ? sockets : xdpTransport(sockets, xdp, report)
        return options.startAnswering({ ...answering, transport, held, isSuccessor })
      },
    })
    const name = health.name ?? obtainServerName(stateDir)
    const self = { vantage: health.vantage ?? name, name }
    const { run } = startFeatures({ ...loading, host, lifecycle, self, compiled, inherited: predecessor?.state })
    const server: Server = run.server
    watchProcess(server)
    if (MAP_BUILD !== undefined) saveClientMaps(server, first.geography, MAP_BUILD)

    const control = createControl(server, wanted, followGrants(ownToken, server))
    lifecycle.onStop(() => control.close())
    // While another server still answers, it keeps the control API.
    const [address] = isSuccessor ? wanted.listen.map(formatListenAddress) : await control.listen(held)
    log.info(
      { component: 'server', event: 'starting', ...BUILD, revision, stateDir },
      `windrose ${formatBuild(BUILD)} starting`,
    )
    await watchAddresses(server, addresses, forQueries)
    return runProcess(run, options, { control, address: address!, predecessor, held, xdp: attachmentsOf(xdp) })
  } catch (error) {
    await lifecycle.stop()
    throw error
  }
}

/**
 * Adds the metrics of the process. Logs and reports unhandled rejections instead of ending it: all servers read the same entries
 * from the stores, so an error in reading one would end them all at once, and again after each restart.
 */
function watchProcess({ lifecycle, metrics, fleet, log }: Server): void {
  const loopLag = watchLoopLag()
  lifecycle.onStop(() => loopLag.stop())
  metrics.add([...PROCESS_METRICS, ...KERNEL_METRICS], { startedAt: lifecycle.startedAt, loopLag })

  const report = (err: unknown): void => {
    log.error({ component: 'server', event: 'unhandled_rejection', err }, `unhandled rejection: ${err}`)
    const message = `internal error (a bug in windrose), still answering: ${err}; details are in the log`
    fleet.problems.set('unexpected_error', [{ level: 'error', subject: '', about: THIS_SERVER, message }])
  }
  process.on('unhandledRejection', report)
  lifecycle.onStop(() => process.off('unhandledRejection', report))
}

function reportXdp(problems: Problems, unused: readonly XdpRefusal[]): void {
  const effectOf = ({ name, isPartial, isGuess }: XdpRefusal): string => {
    if (isGuess) return `AF_XDP may lose answers on ${name}`
    const sockets = isPartial
      ? `takes only some queries on ${name}, sockets answer the others`
      : `is not in use on ${name}, sockets answer instead`
    return `AF_XDP ${sockets} if the firewall and rp_filter allow it`
  }
  const found = unused.map((address) => ({
    level: 'warn' as const,
    subject: address.name,
    about: THIS_SERVER,
    message: `${effectOf(address)}: ${address.problem}`,
  }))
  problems.set('xdp_unused', found)
}
