import { type Prober, type ProberHost, startProber } from '@windrose/agent'
import type { Check, ProbeResult, ProbeTarget } from '@windrose/health'
import type { ProberOptions } from '@windrose/server'
import { OUTSIDE } from '../world/layout.ts'
import { lossyProbeMs } from '../world/lossy-probe.ts'
import type { SimulatedProcess } from './process.ts'

/** The real prober, with its schedule and its rules. Only the packets are simulated. */
export function startSimulatedProber(
  process: SimulatedProcess,
  { name, memory, onStateChange }: Pick<ProberOptions, 'name' | 'memory' | 'onStateChange'>,
): Prober {
  const { clock, chance, network, member } = process
  const host: ProberHost = {
    clock,
    utilization: () => 0,
    probe: (target) => probe(process, target),
    askControl: async (_, timeoutMs) => {
      const isAnswered = network.reaches(member, OUTSIDE)
      await clock.sleep(isAnswered ? 2 * network.delayMs(member, OUTSIDE, chance) : timeoutMs)
      return isAnswered
    },
  }
  // A server's prober runs in a thread, so it never calls back during a call.
  const notify = (): void => void clock.after(0, onStateChange)
  const prober = startProber({ name, memory, random: chance.fraction, now: clock.wallMs, onStateChange: notify }, host)
  if (!member.isOld) return prober
  const { setTargets, changeTargets } = prober
  prober.setTargets = (targets, control) => setTargets(targets.map(withoutDownAfter), control)
  prober.changeTargets = (added, gone) => changeTargets(added.map(withoutDownAfter), gone)
  return prober
}

function withoutDownAfter(target: ProbeTarget): ProbeTarget {
  const { downAfterMs: _ms, ownTiming: _timing, ...check } = target.check as Check & { readonly ownTiming?: object }
  return { ...target, check }
}

async function probe(process: SimulatedProcess, target: ProbeTarget): Promise<ProbeResult> {
  const { address, family, connectTo, check } = target
  const { clock, chance, network, member } = process
  const startedAt = clock.monotonicMs()
  network.probes++
  const host = connectTo ?? (family === 'name' ? network.findHost(address, member) : undefined) ?? address
  const found = network.probe(member, host, 'port' in check ? check.port : undefined)
  const takesMs =
    found === 'failure'
      ? check.timeoutMs
      : network.loss === 0
        ? chance.between(1, Math.min(200, check.timeoutMs / 2))
        : lossyMs(process, address)
  await clock.sleep(Math.min(takesMs, check.timeoutMs))
  const outcome = takesMs < check.timeoutMs ? found : 'failure'
  return { outcome, reason: REASONS[outcome], degraded: false, durationMs: clock.monotonicMs() - startedAt }
}

function lossyMs({ chance, network, member }: SimulatedProcess, address: string): number {
  return lossyProbeMs(network.loss, 2 * network.delayMs(member, OUTSIDE, chance), network.isSlow(address), chance)
}

const REASONS = { success: 'connected', failure: 'timeout', inconclusive: 'the check cannot run' } as const
