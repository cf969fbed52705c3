import type { FoundProblem } from '@windrose/fleet'
import type { GuaranteeProof } from '@windrose/guarantees'
import type { Server } from '../../core/server.ts'
import { type ProvingParts, provePresent, underPresentLoad } from './prove-present.ts'

const POLL_MS = 1000
/** After a proof the thread rests this many times as long, because sources may change all the time. */
const REST_FACTOR = 4

export function startGuarantees(server: Server): void {
  const watch = new GuaranteeWatch(server)
  watch.start()
  server.lifecycle.onStop(() => watch.stop())
}

/** Lists broken guarantees as problems. It proves them again after a change, and once for changes that come quickly. */
export class GuaranteeWatch {
  readonly #parts: ProvingParts
  #proofs: readonly GuaranteeProof[] = []
  #failure: string | undefined
  /** What the proofs were made from. */
  #inputs: readonly unknown[] = []
  #timer: NodeJS.Timeout | undefined
  #isStopped = false

  constructor(parts: ProvingParts) {
    this.#parts = parts
  }

  start(): void {
    const began = performance.now()
    void this.poll().then(() => {
      const restMs = Math.max(POLL_MS, REST_FACTOR * (performance.now() - began))
      if (!this.#isStopped) this.#timer = setTimeout(() => this.start(), restMs).unref()
    })
  }

  stop(): void {
    this.#isStopped = true
    clearTimeout(this.#timer)
  }

  /** Brings the problems up to date. */
  async poll(): Promise<void> {
    const { served, fleet } = this.#parts
    const { configuration, geography } = served.current.compiled
    const { inForce } = fleet.overrides
    const inputs = [
      configuration.guarantees,
      configuration.services,
      geography.maps,
      inForce.map(({ id }) => id).join(),
    ]
    if (inputs.some((input, i) => input !== this.#inputs[i])) {
      const proofs = await provePresent(this.#parts, inForce)
      if (this.#isStopped) return
      this.#failure = typeof proofs === 'string' ? proofs : undefined
      if (typeof proofs !== 'string') [this.#proofs, this.#inputs] = [proofs, inputs]
    }
    const proofs = underPresentLoad(this.#parts, this.#proofs)
    const list = (wanted: GuaranteeProof['result'], level: FoundProblem['level'], words: string): FoundProblem[] =>
      proofs.flatMap(({ name, result, message }) =>
        result === wanted ? { level, subject: name, message: `${name} ${words}: ${message}` } : [],
      )
    const unproven = list('unproven', 'warn', 'is not proven')
    if (this.#failure !== undefined) {
      unproven.push({ level: 'warn', subject: 'guarantees', message: `guarantees not proven: ${this.#failure}` })
    }
    fleet.problems.set('guarantee_broken', list('broken', 'error', 'is broken'))
    fleet.problems.set('guarantee_unproven', unproven)
  }
}
