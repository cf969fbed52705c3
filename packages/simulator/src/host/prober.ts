import { type ProbeHooks, type Prober, type ProberHost, startProber } from '@windrose/agent'
import type { HostProberOptions } from '@windrose/core'
import { asksApplication, hasRoles, type ProbeResult, type ProbeTarget } from '@windrose/health'
import { OUTSIDE } from '../layout.ts'
import type { OriginLimit } from '../world/origin-limits.ts'
import { lossyProbe } from './lossy-probe.ts'
import type { SimulatedProcess } from './process.ts'

/** The real prober, with its schedule and its rules. Only the packets are simulated. */
export function startSimulatedProber(
  process: SimulatedProcess,
  { name, memory, onStateChange }: Pick<HostProberOptions, 'name' | 'memory' | 'onStateChange'>,
): Prober {
  const { clock, chance, network, member } = process
  const host: ProberHost = {
    clock,
    renewalsPerSecond: network.renewalsPerSecond,
    probe: (target, _surroundings, signal, hooks = {}) => probe(process, target, signal, hooks),
    askControl: async (_, timeoutMs) => {
      const share = network.controlLoss(member)
      const isAnswered = network.reachesControl(member) && !(share > 0 && chance.chance(share))
      await clock.sleep(isAnswered ? 2 * network.delayMs(member, OUTSIDE, chance) : timeoutMs)
      return isAnswered
    },
  }
  // A server's prober runs in a thread, so it never calls back during a call.
  const notify = (): void => void clock.after(0, onStateChange)
  return startProber(
    {
      name,
      vantage: member.site,
      memory,
      descriptors: 10_000,
      random: chance.fraction,
      now: clock.wallMs,
      onStateChange: notify,
    },
    host,
  )
}

type Signal = Parameters<ProberHost['probe']>[2]

async function probe(
  process: SimulatedProcess,
  target: ProbeTarget,
  signal: Signal,
  { onConnect, reuse }: ProbeHooks,
): Promise<ProbeResult> {
  const { clock, network } = process
  const { timeoutMs } = target.check
  const startedAt = clock.monotonicMs()
  network.probes++
  const isConnected = reuse?.idle !== undefined
  if (isConnected && process.chance.chance(RESET_SHARE)) return RESET
  const limit = network.origins.limits.get(target.address)
  const course = drawCourse(process, target, isConnected)
  const { connectMs = NEVER, endMs, ...ended } = limit ? limitCourse(process, limit, course, isConnected) : course
  if (reuse?.idle === undefined && onConnect !== undefined && connectMs < timeoutMs)
    clock.after(connectMs, () => signal.aborted || onConnect())
  await sleepUnlessAborted(process, Math.min(endMs, timeoutMs), signal)
  if (signal.aborted) return { ...ABORTED, degraded: false, durationMs: clock.monotonicMs() - startedAt }
  if (reuse !== undefined && Math.max(connectMs, endMs) < timeoutMs)
    reuse.left = reuse.idle ?? { isOpen: true, close: limit?.hold?.(process.member.name) ?? (() => undefined) }
  const result = endMs < timeoutMs ? ended : connectMs < timeoutMs ? NO_ANSWER : NO_CONNECTION
  const isPassive =
    result.outcome === 'success' && hasRoles(target.check) && network.origins.passive.has(target.address)
  return { ...result, ...(isPassive && PASSIVE), degraded: false, durationMs: clock.monotonicMs() - startedAt }
}

function sleepUnlessAborted({ clock }: SimulatedProcess, ms: number, signal: Signal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      cancel()
      signal.removeEventListener('abort', end)
      resolve()
    }
    const cancel = clock.after(ms, end)
    signal.addEventListener('abort', end)
    if (signal.aborted) end()
  })
}

/** How a probe would go without its timeout. The times count from its start. */
interface Course extends Pick<ProbeResult, 'outcome' | 'reason' | 'kind' | 'isRateLimited' | 'showsLife'> {
  /** Left out if it gets no connection. */
  readonly connectMs?: number
  readonly endMs: number
}

function drawCourse({ chance, network, member }: SimulatedProcess, target: ProbeTarget, isConnected: boolean): Course {
  const { address, family, connectTo, check } = target
  if (check.isAuxiliary) {
    const server = network.findNameServer(address, member)
    const isAnswered = server !== undefined && network.reaches(member, server)
    return isAnswered
      ? { ...PASSED, endMs: 2 * network.delayMs(member, server, chance) }
      : { ...NO_CONNECTION, endMs: NEVER }
  }
  const host = connectTo ?? (family === 'name' ? network.findHost(address, member) : undefined) ?? address
  const port = 'port' in check ? check.port : undefined
  const outcome = network.probe(member, host, port)
  if (outcome === 'failure' && !network.isHeard(member, host, port)) return { ...NO_CONNECTION, endMs: NEVER }
  const gray = outcome === 'success' ? network.grayFailureFor(member, host) : undefined
  const loss = gray?.effect === 'loss' ? gray.share : network.loss
  if (outcome === 'success' && loss > 0) {
    const roundTripMs = 2 * network.delayMs(member, OUTSIDE, chance)
    const times = lossyProbe(loss, roundTripMs, network.isSlow(address), chance)
    return { ...PASSED, ...(isConnected ? { connectMs: 0, endMs: times.endMs - times.connectMs } : times) }
  }
  const endMs = chance.between(1, Math.min(200, check.timeoutMs / 2))
  if (outcome === 'inconclusive') return { outcome, reason: 'the check cannot run', endMs }
  const usual = { ...PASSED, connectMs: Math.floor(endMs / 2), endMs }
  if (network.origins.failsOnce.delete(host)) return { ...usual, ...ERROR }
  if (asksApplication(check) && network.origins.deadApplications.has(`${host} ${check.application}`))
    return { ...usual, ...ERROR }
  if (gray !== undefined && chance.chance(gray.share)) {
    if (gray.effect === 'errors') return { ...usual, ...ERROR }
    return { ...(gray.effect === 'timeouts' ? usual : NO_CONNECTION), endMs: NEVER }
  }
  switch (network.has('flatterer', member.name) ? undefined : network.origins.conditionOf(host)) {
    case 'restarting':
      return { ...REFUSED, outcome, endMs }
    case 'erring':
      return { ...usual, ...ERROR }
    case 'redirecting':
      return { ...usual, ...REDIRECT }
    case 'overloaded':
      return { ...usual, endMs: NEVER }
    case 'patchy':
      return chance.chance(1 / 3) ? { ...usual, endMs: NEVER } : usual
    case 'slow':
      return { ...usual, endMs: chance.between(check.timeoutMs / 2, check.timeoutMs - 1) }
    default:
      return usual
  }
}

/** What a limit in front of the origin makes of a probe. It sees only those that get a connection. */
function limitCourse(process: SimulatedProcess, limit: OriginLimit, course: Course, isConnected: boolean): Course {
  const { connectMs, endMs } = course
  if (connectMs === undefined) return course
  const request = { client: process.member.name, now: process.network.now, isNewConnection: !isConnected }
  const admission = limit.admit(request)
  if (admission === 'rejected') return { ...REFUSED, endMs }
  if ('waitMs' in admission) return { ...course, endMs: endMs + admission.waitMs }
  return { ...(admission.status === 429 ? TOO_MANY_REQUESTS : ERROR), connectMs, endMs: connectMs + 1 }
}

const NEVER = Number.POSITIVE_INFINITY
/** The origin closes an idle connection just as the probe uses it. */
const RESET: ProbeResult = {
  outcome: 'failure',
  reason: 'connection reset',
  kind: 'closed',
  degraded: false,
  durationMs: 0,
}
const RESET_SHARE = 0.1
const PASSED = { outcome: 'success', reason: 'connected' } as const
const PASSIVE = { reason: 'status 429, passive', isPassive: true } as const
const ABORTED = { outcome: 'inconclusive', reason: 'the prober is stopping' } as const
const ERROR = { outcome: 'failure', reason: 'status 503' } as const
const REDIRECT = { outcome: 'failure', reason: 'status 302', showsLife: true } as const
const TOO_MANY_REQUESTS = { outcome: 'failure', reason: 'status 429', isRateLimited: true } as const
const REFUSED = { outcome: 'failure', reason: 'connection refused', kind: 'closed' } as const
const NO_ANSWER = { outcome: 'failure', reason: 'no answer' } as const
const NO_CONNECTION = { outcome: 'failure', reason: 'connection timed out', kind: 'silent' } as const
