import { type Prober, type ProberHost, startProber } from '@windrose/agent'
import type { ProbeResult, ProbeTarget } from '@windrose/health'
import type { ProberOptions } from '@windrose/server'
import { OUTSIDE } from '../world/layout.ts'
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
  return startProber({ name, memory, random: chance.fraction, now: clock.wallMs, onStateChange: notify }, host)
}

async function probe(process: SimulatedProcess, { address, connectTo, check }: ProbeTarget): Promise<ProbeResult> {
  const { clock, chance, network, member } = process
  const startedAt = clock.monotonicMs()
  const outcome = network.probe(member, connectTo ?? address, 'port' in check ? check.port : undefined)
  await clock.sleep(outcome === 'failure' ? check.timeoutMs : chance.between(1, Math.min(200, check.timeoutMs / 2)))
  return { outcome, reason: REASONS[outcome], degraded: false, durationMs: clock.monotonicMs() - startedAt }
}

const REASONS = { success: 'connected', failure: 'timeout', inconclusive: 'the check cannot run' } as const
