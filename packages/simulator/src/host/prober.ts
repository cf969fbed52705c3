import { type ProbeHooks, type Prober, type ProberHost, startProber } from '@windrose/agent'
import type { Check, ProbeResult, ProbeTarget } from '@windrose/health'
import type { ProberOptions } from '@windrose/server'
import { OUTSIDE } from '../world/layout.ts'
import { lossyProbe } from '../world/lossy-probe.ts'
import type { SimulatedProcess } from './process.ts'

/** The real prober, with its schedule and its rules. Only the packets are simulated. */
export function startSimulatedProber(
  process: SimulatedProcess,
  { name, memory, onStateChange }: Pick<ProberOptions, 'name' | 'memory' | 'onStateChange'>,
): Prober {
  const { clock, chance, network, member } = process
  const host: ProberHost = {
    clock,
    renewalsPerSecond: 1,
    probe: (target, _surroundings, _signal, hooks = {}) => probe(process, target, hooks),
    askControl: async (_, timeoutMs) => {
      const isAnswered = network.reachesControl(member)
      await clock.sleep(isAnswered ? 2 * network.delayMs(member, OUTSIDE, chance) : timeoutMs)
      return isAnswered
    },
  }
  // A server's prober runs in a thread, so it never calls back during a call.
  const notify = (): void => void clock.after(0, onStateChange)
  const prober = startProber(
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
  if (!member.isOld) return prober
  const { setTargets, changeTargets } = prober
  prober.setTargets = (targets, control) => setTargets(targets.map(withoutDownAfter), control)
  prober.changeTargets = (added, gone) => changeTargets(added.map(withoutDownAfter), gone)
  return prober
}

function withoutDownAfter(target: ProbeTarget): ProbeTarget {
  const {
    downAfterMs: _ms,
    keepConnectionMs: _kept,
    ownTiming: _timing,
    ...check
  } = target.check as Check & { readonly ownTiming?: object }
  return { ...target, check }
}

async function probe(
  process: SimulatedProcess,
  target: ProbeTarget,
  { onConnect, reuse }: ProbeHooks,
): Promise<ProbeResult> {
  const { clock, network } = process
  const { timeoutMs } = target.check
  const startedAt = clock.monotonicMs()
  network.probes++
  if (reuse?.idle !== undefined && process.chance.chance(RESET_SHARE)) return RESET
  const { connectMs = NEVER, endMs, ...ended } = drawCourse(process, target)
  if (reuse?.idle === undefined && onConnect !== undefined && connectMs < timeoutMs) clock.after(connectMs, onConnect)
  await clock.sleep(Math.min(endMs, timeoutMs))
  if (reuse !== undefined && Math.max(connectMs, endMs) < timeoutMs)
    reuse.left = { isOpen: true, close: () => undefined }
  const result = endMs < timeoutMs ? ended : connectMs < timeoutMs ? NO_ANSWER : NO_CONNECTION
  return { ...result, degraded: false, durationMs: clock.monotonicMs() - startedAt }
}

/** How a probe would go without its timeout. The times count from its start. */
interface Course extends Pick<ProbeResult, 'outcome' | 'reason' | 'kind'> {
  /** Left out if it gets no connection. */
  readonly connectMs?: number
  readonly endMs: number
}

function drawCourse({ chance, network, member }: SimulatedProcess, target: ProbeTarget): Course {
  const { address, family, connectTo, check } = target
  const host = connectTo ?? (family === 'name' ? network.findHost(address, member) : undefined) ?? address
  const port = 'port' in check ? check.port : undefined
  const outcome = network.probe(member, host, port)
  if (outcome === 'failure' && !network.isHeard(member, host, port)) return { ...NO_CONNECTION, endMs: NEVER }
  if (outcome === 'success' && network.loss > 0) {
    const roundTripMs = 2 * network.delayMs(member, OUTSIDE, chance)
    return { ...PASSED, ...lossyProbe(network.loss, roundTripMs, network.isSlow(address), chance) }
  }
  const endMs = chance.between(1, Math.min(200, check.timeoutMs / 2))
  if (outcome === 'inconclusive') return { outcome, reason: 'the check cannot run', endMs }
  const usual = { ...PASSED, connectMs: Math.floor(endMs / 2), endMs }
  switch (network.has('flatterer', member.name) ? undefined : network.origins.conditionOf(host)) {
    case 'restarting':
      return { outcome, reason: 'connection refused', kind: 'closed', endMs }
    case 'erring':
      return { ...usual, outcome, reason: 'status 503' }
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
const NO_ANSWER = { outcome: 'failure', reason: 'no answer' } as const
const NO_CONNECTION = { outcome: 'failure', reason: 'connection timed out', kind: 'silent' } as const
