import type { Answering, XdpRefusal } from '@windrose/answering'
import { attachmentsOf, checkListen, chooseTransport, printListenAddress, xdpTransport } from '@windrose/answering'
import { printBuild } from '@windrose/api'
import type { Fleet, Problems } from '@windrose/fleet'
import { Value } from '@windrose/system'
import { followGrants } from './control/access/follow-grants.ts'
import { createControl } from './control/open-control.ts'
import { compileFirst, followToken, withSavedState } from './core/first-load.ts'
import { waitForZones } from './features/zones/wait-for-zones.ts'
import { Closers } from './host/closers.ts'
import { findBeginning, refuseSecond } from './host/hand-over/begin.ts'
import type { Logger } from './host/log/log.ts'
import { lockStateDir } from './host/process/state-lock.ts'
import { inheritXdp, openXdp } from './host/xdp/open-xdp.ts'
import { openParts } from './open-parts.ts'
import { runServer } from './run-server.ts'
import type { RunningServer } from './running-server.ts'
import type { AssemblyOptions } from './start-options.ts'
import { makeStateDir } from './state/state-dir.ts'
import { BUILD } from './version.ts'

/** Assembles a server in the order of the dependencies of its parts. If a step fails, the steps before it are undone. */
export async function assembleServer(options: AssemblyOptions): Promise<RunningServer> {
  const { log, takeover = false } = options
  const closers = new Closers()
  try {
    const first = await compileFirst(options)
    const sockets = await chooseTransport(options.transport ?? 'auto')
    const mayStartAgain = options.args !== undefined
    const opened = await openXdp(first.configuration.server.xdp, sockets, { log, mayStartAgain })
    const compiled = await withSavedState(first, options)
    const { configuration } = compiled
    const { stateDir, control: wanted, revision } = configuration
    makeStateDir(stateDir)
    const addresses = [...configuration.listen, ...wanted.listen, ...(wanted.metrics ? [wanted.metrics] : [])]
    const { predecessor, held, patienceMs } = await findBeginning(stateDir, takeover, addresses, sockets)
    const xdp = predecessor === undefined ? opened : inheritXdp(sockets.libc!, opened, predecessor.xdp)
    if (predecessor === undefined) {
      await refuseSecond(stateDir)
      closers.add(lockStateDir(stateDir))
    }
    const ownToken = followToken(stateDir, log, closers)
    await checkListen(configuration.listen, held, patienceMs)
    const answering = new Value<Answering | undefined>(undefined)
    const { own, leave, ...parts } = openParts(compiled, options, predecessor?.state, answering, closers)
    const { readiness, fleet } = parts
    closers.add(surviveErrors(log, fleet.problems))
    // After a takeover the verdicts of the previous server are used, so there is no wait.
    if (predecessor === undefined) readiness.waitFor('health', () => describeMissingHealth(fleet))
    waitForZones(parts)
    readiness.waitFor('answering', () => 'DNS: not answering queries yet')
    const grants = followGrants(ownToken, parts)
    closers.add(() => grants.stop())
    const control = createControl(parts, wanted, grants)
    closers.add(() => control.close())
    // While another server still answers, it keeps the control API.
    const bound = predecessor === undefined ? await control.listen(held) : wanted.listen.map(printListenAddress)
    log.info(
      { component: 'server', event: 'starting', ...BUILD, revision, stateDir },
      `windrose ${printBuild(BUILD)} starting`,
    )
    return runServer(parts, {
      options,
      configuration,
      answering,
      closers,
      control,
      address: bound[0]!,
      predecessor,
      transport: xdp.length === 0 ? sockets : xdpTransport(sockets, xdp, (unused) => reportXdp(fleet.problems, unused)),
      xdp: attachmentsOf(xdp),
      held,
      own,
      leave,
    })
  } catch (error) {
    await closers.closeAll()
    throw error
  }
}

/**
 * Logs and reports unhandled rejections instead of ending the process: all servers read the same entries from the stores, so an
 * error in reading one would end them all at once, and again after each restart. Returns a function that undoes this.
 */
function surviveErrors(log: Logger, problems: Problems): () => void {
  const report = (err: unknown): void => {
    log.error({ component: 'server', event: 'unhandled_rejection', err }, `unhandled rejection: ${err}`)
    const message = `internal error (a bug in windrose), still answering: ${err}; details are in the log`
    problems.set('unexpected_error', [{ level: 'error', subject: '', message }])
  }
  process.on('unhandledRejection', report)
  return () => process.off('unhandledRejection', report)
}

function reportXdp(problems: Problems, unused: readonly XdpRefusal[]): void {
  const effectOf = ({ name, isPartial, isGuess }: XdpRefusal): string => {
    if (isGuess) return `AF_XDP may lose answers on ${name}`
    const sockets = isPartial
      ? `takes only some queries on ${name}, sockets answer the others`
      : `is not in use on ${name}, sockets answer instead`
    return `AF_XDP ${sockets} if the firewall and rp_filter allow it`
  }
  const found = unused.map((one) => ({
    level: 'warn' as const,
    subject: one.name,
    message: `${effectOf(one)}: ${one.problem}`,
  }))
  problems.set('xdp_unused', found)
}

/** The server is not ready until it knows the health of at least one endpoint. */
function describeMissingHealth(fleet: Fleet): string | undefined {
  if (fleet.hasSeenHealth) return undefined
  const lost = fleet.problems.all.find(({ kind }) => kind === 'stores_lost')
  return `health: no verdict yet, ${lost?.message ?? `${fleet.countUnseen()} targets not probed`}`
}
