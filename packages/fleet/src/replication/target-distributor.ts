import type { ProbeTarget } from '@windrose/health'
import type { Replicator } from '@windrose/store'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import { targetsBetween, targetsToProbe } from './entries/placed-targets.ts'
import { toPublishedChecks } from './entries/published-checks.ts'
import type { FleetProber } from './fleet-prober.ts'
import { TargetPublisher } from './keyed/wanted-targets.ts'

/** Gives the targets of a server to its own prober, and to the agents. */
export class TargetDistributor {
  readonly #replicator: Replicator
  readonly #prober: FleetProber
  readonly #wants: TargetPublisher
  #auxiliary: readonly ProbeTarget[] = []

  constructor(replicator: Replicator, prober: FleetProber) {
    this.#replicator = replicator
    this.#prober = prober
    this.#wants = new TargetPublisher(replicator)
  }

  set(endpointIndex: EndpointIndex): void {
    const { common } = endpointIndex
    const targets = this.#allOf(endpointIndex)
    this.#prober.setTargets(targets, controlOf(endpointIndex))
    this.#wants.set(targets.slice(common.ids.length))
    this.#replicator.publishPart('checks', toPublishedChecks(common, targets.slice(0, common.ids.length)), true)
  }

  /** Sends only the difference. Both must have the same common list. */
  change(before: EndpointIndex, after: EndpointIndex): void {
    const { added, gone } = targetsBetween(before, after)
    this.#send(added, gone, after)
  }

  /** Replaces the targets that no endpoint has. They travel like those of sources. */
  setAuxiliary(targets: readonly ProbeTarget[], endpointIndex: EndpointIndex): void {
    const gone = new Set(this.#auxiliary.map(({ id }) => id))
    const added = targets.filter(({ id }) => !gone.has(id))
    for (const { id } of targets) gone.delete(id)
    this.#auxiliary = targets
    this.#send(added, [...gone], endpointIndex)
  }

  #allOf(endpointIndex: EndpointIndex): readonly ProbeTarget[] {
    return targetsToProbe(endpointIndex).concat(this.#auxiliary)
  }

  #send(added: readonly ProbeTarget[], gone: readonly string[], after: EndpointIndex): void {
    if (added.length + gone.length === 0) return
    if (this.#prober.changeTargets === undefined) this.#prober.setTargets(this.#allOf(after), controlOf(after))
    else this.#prober.changeTargets(added, gone)
    this.#wants.change(added, gone)
  }
}

function controlOf({ configuration }: EndpointIndex): readonly string[] {
  return configuration.health.control ?? []
}
