import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import type { Contacts } from '../../evidence/contacts.ts'
import type { SimulatedMachine } from '../../host/machine.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import type { World } from '../../world/world.ts'
import { webAddresses } from '../services/static-services.ts'
import { CONTROL_MS } from '../services/votes.ts'

/** When a probe of one address by one machine could last have passed, and failed. */
interface Probes {
  passedAt: number
  failedAt: number
  /** For how long it has passed in the present process. */
  passedMs: number
}

/** What the probes of some addresses can show to each server, by the world alone. It knows no votes and no verdicts. */
export class ProbeEvidence {
  readonly #world: World
  readonly #contacts: Contacts
  readonly #probes: ReadonlyMap<SimulatedMachine, ReadonlyMap<string, Probes>>
  /** From when each machine surely probes and reports. */
  readonly #steadyAt = new Map<SimulatedMachine, number>()

  constructor(world: World, contacts: Contacts, addresses: readonly string[]) {
    this.#world = world
    this.#contacts = contacts
    const none = { passedAt: Number.NEGATIVE_INFINITY, failedAt: Number.NEGATIVE_INFINITY, passedMs: 0 }
    this.#probes = new Map(
      world.machines.map((machine) => [machine, new Map(addresses.map((at) => [at, { ...none }]))]),
    )
  }

  observe(elapsedMs: number): void {
    const { network, timeline } = this.#world
    const { now } = timeline
    for (const [machine, probes] of this.#probes) {
      const isAlive = machine.process!.isAlive && this.#contacts.hasStarted(machine)
      const isStarved = network.has('starved', machine.name)
      const waitMs = !isAlive || isStarved ? SILENCE_MS : this.#isCutOff(machine) ? CONTROL_MS : 0
      if (waitMs > 0) this.#steadyAt.set(machine, now + waitMs)
      for (const [address, own] of probes) {
        const outcome = network.probe(machine.member, address)
        // A process that is paused, or cannot run its checks, may go on reporting its last result.
        const stands = (at: number): boolean => (isStarved || outcome === 'inconclusive') && now - at <= LATE_MS
        if (outcome === 'success' || network.origins.hadGap(address, now - elapsedMs) || stands(own.passedAt))
          own.passedAt = now
        if (outcome === 'failure' || network.origins.mayHaveFailed(address, now) || stands(own.failedAt))
          own.failedAt = now
        own.passedMs = isAlive ? own.passedMs + (outcome === 'success' && waitMs === 0 ? elapsedMs : 0) : 0
      }
    }
  }

  /** Whether a machine runs, is not cut off, and reaches the receiver. */
  isSteady(machine: SimulatedMachine): boolean {
    return this.#world.timeline.now >= this.#steadyAt.get(machine)!
  }

  /** Whether an address is failing in the sense of A5, whichever of the uncertain vantages the server hears. */
  isFailing(server: ServerMachine, address: string): boolean {
    const { network, timeline } = this.#world
    const passing = new Set<string>()
    const failing = new Set<string>()
    for (const [machine, probes] of this.#probes) {
      const { isLost, unsureMs, staleMs } = this.#contacts.between(server, machine)
      const { passedAt, passedMs } = probes.get(address)!
      if (!isLost && passedAt >= timeline.now - staleMs) passing.add(machine.member.site)
      const counts = unsureMs === 0 && this.isSteady(machine) && passedMs >= REACHED_MS
      if (counts && network.probe(machine.member, address) === 'failure') failing.add(machine.member.site)
    }
    if (passing.size === 0 && network.probe(server.member, address) === 'failure') return true
    return [...failing].filter((site) => !passing.has(site)).length >= Math.max(1, passing.size)
  }

  /** Whether any result that a server may have says that an address fails. */
  mayFail(server: ServerMachine, address: string): boolean {
    return this.#probes.entries().some(([machine, probes]) => {
      const { isLost, staleMs } = this.#contacts.between(server, machine)
      return !isLost && probes.get(address)!.failedAt >= this.#world.timeline.now - staleMs - LATE_MS
    })
  }

  /** Whether the present process of a server has surely reached an address. */
  hasReached(server: ServerMachine, address: string): boolean {
    return this.#probes.get(server)!.get(address)!.passedMs >= REACHED_MS
  }

  /** A6: blocked control servers do not cut off a server that hears another site, as long as one of its probes passes. */
  #isCutOff(machine: SimulatedMachine): boolean {
    const { network, machines } = this.#world
    const { member } = machine
    const isHeard = (other: SimulatedMachine): boolean =>
      other.member.site !== member.site && this.#contacts.between(machine, other).unsureMs === 0
    if (network.reachesControl(member)) return false
    const hasPassing = webAddresses(this.#world).some((address) => network.probe(member, address) === 'success')
    return !(hasPassing && network.reaches(member, OUTSIDE) && machines.some(isHeard))
  }
}

/** The slowest check of the simulator has had a result by then. */
const REACHED_MS = 8000
const LATE_MS = REACHED_MS + 2 * BEAT_MS
