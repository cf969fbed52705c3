import { type Prober, startProber } from '@windrose/agent'
import type { CertificateScan, Host } from '@windrose/core'
import type { ProbeResult, ProbeTarget } from '@windrose/health'
import { pino } from 'pino'
import { MemoryStore, SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { startAgent } from '../agent/start-agent.ts'
import { openFixture, type ServerFixture } from './server.ts'

/** Servers and agents with one store and real probers, in the time of a test. Only the results of the probes are made up. */
export class ProbingFleet {
  /** Probers take their turns by the time of day, so each run begins at a whole minute. */
  readonly clock: TestClock = new TestClock(Date.now() - (Date.now() % 60_000))
  readonly #memory = new SharedMemory()
  readonly #closers: (() => Promise<void>)[] = []
  /** How the result of a server's probe differs from a success. */
  resultOf: (server: string, target: ProbeTarget) => Partial<ProbeResult> = () => ({})
  controlAnswers: boolean = true
  /** What the agents find. */
  agentCertificates: CertificateScan['ends'] = []

  /** `ns1` is at the vantage `fra`, and all others are at `iad`. */
  async start(name: string, config: string, more: Partial<Host> = {}): Promise<ServerFixture> {
    const { clock } = this
    const host: Partial<Host> = { startProber: ({ onStateChange }) => this.#startProber(name, onStateChange), ...more }
    const server = await openFixture(config, { name, clock, memory: this.#memory, host })
    this.#closers.push(server.close)
    server.lifecycle.run()
    return server
  }

  /** Its name is its vantage. `read` changes each target before the agent probes it. Returns what stops it. */
  startAgent(name: string): () => Promise<void> {
    const agent = startAgent({
      host: {
        clock: this.clock,
        process: { version: '1.2.3', commit: 'unknown', pid: 1, startedAt: this.clock.wallMs() },
      },
      self: { vantage: name, name },
      namespace: 'default',
      stores: [new MemoryStore(this.#memory, 'store')],
      keys: {},
      control: [],
      startProber: (_, onStateChange) => this.#startProber(name, onStateChange),
      scanCertificates: async () => ({ ends: this.agentCertificates, unreadable: [] }),
      saved: {},
      save: async () => undefined,
      log: pino({ enabled: false }),
    })
    this.#closers.push(agent.stop)
    agent.run()
    return agent.stop
  }

  #startProber(name: string, onStateChange: () => void): Prober {
    const { clock } = this
    return startProber(
      { name, random: () => 0.5, now: clock.wallMs, onStateChange: () => clock.after(1, onStateChange) },
      {
        clock,
        probe: async (target) => ({ ...PASSED, ...this.resultOf(name, target) }),
        askControl: async () => this.controlAnswers,
      },
    )
  }

  async close(): Promise<void> {
    for (const close of this.#closers) await close()
  }
}

const PASSED: ProbeResult = { outcome: 'success', reason: 'passed', degraded: false, durationMs: 0 }
export const NO_ANSWER: Partial<ProbeResult> = { outcome: 'failure', reason: 'no answer', kind: 'silent' }
