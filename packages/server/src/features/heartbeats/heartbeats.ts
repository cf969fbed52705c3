import type { ReceiverUrl } from '@windrose/config'
import { type FoundProblem, lacksContact } from '@windrose/fleet'
import { NoticeRefused } from '../../core/host.ts'
import type { Server } from '../../core/server.ts'
import { hasScope, nameOf } from '../notices/receivers/receivers.ts'

interface Paging {
  /** When the notifier last completed a poll, in milliseconds of LivedClock. */
  readonly polledAt: number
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
      const reason = error instanceof NoticeRefused ? error.summary : (error as Error).message
      return [`${target.urlFile ?? new URL(target.url!).host}: ${reason}`]
    }
  }

  function report(reasons: readonly string[]): void {
    const message = `the heartbeat of ${id} has stopped: ${reasons.join('; ')}`
    // One missed call is within the grace time of a switch.
    const problem: FoundProblem = { level: 'warn', subject: id, message, afterMs: PERIOD_MS + 2 * POLL_MS }
    fleet.problems.set('heartbeat_failing', reasons.length === 0 ? [] : [problem])
  }

  async function poll(): Promise<void> {
    const { heartbeats } = served.current.compiled.configuration
    if (heartbeats === undefined) return report([])
    const fault = findAnsweringFault() ?? findProbingFault(server) ?? findPagingFault(server, notifier)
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

/** A failed probe is a result too. The results of a prober that hangs are dropped. */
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

/** One working receiver is enough, because it can be told about the others. That of a team counts only without general ones. */
function findPagingFault({ fleet, served, id }: Server, { polledAt }: Paging): string | undefined {
  if (fleet.clock.now() - polledAt > POLL_MS) return 'the notifier does not run'
  const { notify } = served.current.compiled.configuration
  const receivers = notify.every(hasScope) ? notify : notify.filter((one) => !hasScope(one))
  const unusable = fleet.problems.all.filter(({ kind }) => kind === 'receiver_unusable').map(({ subject }) => subject)
  return receivers.every((one) => unusable.includes(`${id}/${nameOf(one)}`)) ? 'no receiver can be paged' : undefined
}
