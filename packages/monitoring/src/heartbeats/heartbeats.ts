import type { NotifyTarget, ReceiverUrl } from '@windrose/config'
import { NotificationRefused, type Server } from '@windrose/core'
import { type FoundProblem, lacksContact, THIS_SERVER } from '@windrose/fleet'
import { formatReceiverUrl, hasScope } from '../notifications/receivers/receivers.ts'

interface Paging {
  /** When the notifier last completed a poll, in milliseconds of LivedClock. */
  readonly polledAt: number
  isRetrying(target: NotifyTarget): boolean
}

/**
 * Calls the URLs of dead man's switches while this server answers, probes and can page. A switch alerts when the calls stop, so it
 * covers the failures that keep windrose from saying anything. `heartbeat_failing` has the reason, if the server still runs.
 */
export function startHeartbeats(server: Server, notifier: Paging): void {
  const { host, served, fleet, lifecycle, id } = server
  const findAnsweringFault = watchAnswering(server)
  let sentAt = Number.NEGATIVE_INFINITY
  let failures: readonly string[] = []

  async function call(target: ReceiverUrl): Promise<readonly string[]> {
    try {
      await host.sendHeartbeat(target)
      return []
    } catch (error) {
      // The path of the URL is a secret, and the reply may quote it.
      const reason = error instanceof NotificationRefused ? error.summary : (error as Error).message
      return [`${formatReceiverUrl(target)}: ${reason}`]
    }
  }

  function report(reasons: readonly string[]): void {
    const message = `the heartbeat of ${id} has stopped: ${reasons.join('; ')}`
    // One missed call is within the grace time of a switch.
    const problem: FoundProblem = {
      level: 'warn',
      subject: id,
      about: THIS_SERVER,
      message,
      afterMs: PERIOD_MS + 2 * POLL_MS,
    }
    fleet.problems.set('heartbeat_failing', reasons.length === 0 ? [] : [problem])
  }

  async function poll(): Promise<void> {
    const { heartbeats } = served.current.compiled.configuration
    if (heartbeats === undefined) return report([])
    const fault = findAnsweringFault() ?? findProbingFault(server) ?? (await findPagingFault(server, notifier))
    if (fault !== undefined) return report([fault])
    // A timer may fire a moment early.
    if (fleet.clock.now() - sentAt > PERIOD_MS - POLL_MS / 2) {
      sentAt = fleet.clock.now()
      failures = (await Promise.all(heartbeats.map(call))).flat()
    }
    if (!lifecycle.stopping.aborted) report(failures)
  }

  lifecycle.onRunning(() => host.clock.every(POLL_MS, () => void poll()))
}

const PERIOD_MS = 60_000
/** After a start or a repair, the next call comes within this time. */
const POLL_MS = 10_000

/** Returns a function that says why the server does not answer, if so. Each thread must have run since its last call. */
function watchAnswering({ answering, readiness }: Server): () => string | undefined {
  let seen: ReadonlyMap<string, number> = new Map()
  return () => {
    const threads = answering.current?.threads() ?? []
    const stuck = threads.find(({ name, heartbeat }) => seen.get(name) === heartbeat)
    seen = new Map(threads.map(({ name, heartbeat }) => [name, heartbeat]))
    if (stuck !== undefined) return `thread ${stuck.name} does not run`
    return readiness.ready ? undefined : `the server is not ready (${readiness.waitingFor().join('; ')})`
  }
}

/** Says why this server does not probe, if it does not. A failed probe is a result too. The results of a prober that hangs are dropped. */
function findProbingFault({ fleet }: Server): string | undefined {
  if (lacksContact(fleet.contact)) return 'the server is cut off'
  const { targets, pushing } = fleet.endpointIndex
  const detailAt = fleet.details()
  const hasResult = targets.some((_, position) => {
    const detail = detailAt(position)
    return detail !== undefined && !detail.isBlind
  })
  return hasResult || targets.length === pushing.length ? undefined : 'no check runs'
}

/**
 * Says why this server cannot page, if it cannot. A receiver that gets tickets is told if another one is broken. That of a team counts only
 * without general ones.
 */
async function findPagingFault({ fleet, served, host }: Server, notifier: Paging): Promise<string | undefined> {
  if (fleet.clock.now() - notifier.polledAt > POLL_MS) return 'the notifier does not run'
  const { notify } = served.current.compiled.configuration
  const receivers = notify.every(hasScope) ? notify : notify.filter((receiver) => !hasScope(receiver))
  const faults = await Promise.all(receivers.map((receiver) => host.checkReceiver(receiver)))
  const working = receivers.filter((receiver, i) => faults[i] === undefined && !notifier.isRetrying(receiver))
  if (working.length === 0) return 'no receiver can be paged'
  const isKnown = working.length === receivers.length || working.some(({ problems }) => problems === 'ticket')
  return isKnown ? undefined : 'a receiver cannot be paged, and no other one gets tickets'
}
