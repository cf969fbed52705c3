import type { About } from '@windrose/api'
import { type Configuration, teamOfService } from '@windrose/config'
import type { Server } from '@windrose/core'
import { type FoundProblem, THIS_SERVER } from '@windrose/fleet'
import type { GuaranteeProof } from '@windrose/guarantees'
import { provePresent, withPresentLoad } from './prove-present.ts'

const POLL_MS = 1000
/** After a proof the thread rests this many times as long, because sources may change all the time. What a person changes need not wait. */
const REST_FACTOR = 4

/**
 * Lists broken guarantees as problems. They are proven again after a change of the configuration, the endpoints or the overrides,
 * and once for changes that come quickly. The proofs are made by the package `guarantees`; `prove-present.ts` asks for them.
 */
export function startGuarantees(server: Server): void {
  const { clock } = server.host
  const watch = new GuaranteeWatch(server)
  const poll = async (): Promise<void> => {
    await watch.poll()
    clock.after(POLL_MS, poll)
  }
  void poll()
}

class GuaranteeWatch {
  readonly #server: Server
  #proofs: readonly GuaranteeProof[] = []
  #failure: string | undefined
  /** What the proofs were made from. */
  #inputs: readonly unknown[] = []
  /** Monotonic milliseconds. */
  #restsUntil = 0

  constructor(server: Server) {
    this.#server = server
  }

  /** Brings the problems up to date. */
  async poll(): Promise<void> {
    const { served, fleet, lifecycle, host } = this.#server
    const { configuration, geography } = served.current.compiled
    const { inForce } = fleet.overrides
    const asked = [configuration.revision, inForce.map(({ id }) => id).join()]
    const inputs = [...asked, configuration.services, geography.maps]
    const differs = (input: unknown, i: number): boolean => input !== this.#inputs[i]
    const began = host.clock.monotonicMs()
    if (began < this.#restsUntil && (this.#failure !== undefined || !asked.some(differs))) return
    if (inputs.some(differs)) {
      const proofs = await provePresent(this.#server, inForce, lifecycle.stopping)
      if (lifecycle.stopping.aborted) return
      this.#failure = typeof proofs === 'string' ? proofs : undefined
      if (typeof proofs !== 'string') [this.#proofs, this.#inputs] = [proofs, inputs]
    }
    const proofs = withPresentLoad(this.#server, this.#proofs)
    const list = (wanted: GuaranteeProof['result'], level: FoundProblem['level'], words: string): FoundProblem[] =>
      proofs.flatMap(({ name, result, message, counterexample }) =>
        result === wanted
          ? {
              level,
              subject: name,
              about: aboutGuarantee(configuration, name, counterexample?.service),
              message: `${name} ${words}: ${message}`,
            }
          : [],
      )
    const unproven = list('unproven', 'warn', 'is not proven')
    if (this.#failure !== undefined) {
      unproven.push({
        level: 'warn',
        subject: 'guarantees',
        about: THIS_SERVER,
        message: `guarantees not proven: ${this.#failure}`,
      })
    }
    fleet.problems.set('guarantee_broken', list('broken', 'error', 'is broken'))
    fleet.problems.set('guarantee_unproven', unproven)
    const ended = host.clock.monotonicMs()
    this.#restsUntil = ended + REST_FACTOR * (ended - began)
  }
}

/** A guarantee of the platform may cover the services of all teams. Then only the one that breaks it is told. */
function aboutGuarantee(configuration: Configuration, name: string, breaking: string | undefined): About {
  const positions = configuration.guarantees?.find((guarantee) => guarantee.name === name)?.services ?? []
  const services = positions.map((position) => configuration.services[position]!.name)
  if (new Set(services.map((service) => teamOfService(configuration, service))).size === 1) return { services }
  return breaking === undefined ? THIS_SERVER : { services: [breaking] }
}
