import { startProber } from '@windrose/agent'
import type { ProbeResult, ProbeTarget } from '@windrose/health'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import type { Host } from '../core/host.ts'
import { openFixture, type ServerFixture } from './server.ts'

/** Servers with one store and real probers, in the time of a test. Only the results of the probes are made up. */
export class ProbingFleet {
  readonly clock: TestClock = new TestClock()
  readonly #memory = new SharedMemory()
  readonly #servers: ServerFixture[] = []
  /** How the result of a server's probe differs from a success. */
  resultOf: (server: string, target: ProbeTarget) => Partial<ProbeResult> = () => ({})
  controlAnswers: boolean = true

  /** `ns1` is at the vantage `fra`, and all others are at `iad`. */
  async start(name: string, config: string, more: Partial<Host> = {}): Promise<ServerFixture> {
    const { clock } = this
    const network = {
      clock,
      probe: async (target: ProbeTarget) => ({ ...PASSED, ...this.resultOf(name, target) }),
      askControl: async () => this.controlAnswers,
    }
    const host: Partial<Host> = {
      startProber: ({ onStateChange }) =>
        startProber(
          { name, random: () => 0.5, now: clock.wallMs, onStateChange: () => clock.after(1, onStateChange) },
          network,
        ),
      ...more,
    }
    const server = await openFixture(config, { name, clock, memory: this.#memory, host })
    this.#servers.push(server)
    server.lifecycle.run()
    return server
  }

  async close(): Promise<void> {
    for (const server of this.#servers) await server.close()
  }
}

const PASSED: ProbeResult = { outcome: 'success', reason: 'passed', degraded: false, durationMs: 0 }
export const NO_ANSWER: Partial<ProbeResult> = { outcome: 'failure', reason: 'no answer', kind: 'silent' }
