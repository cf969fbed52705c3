import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import type { Contacts } from '../../evidence/contacts.ts'
import type { SimulatedMachine } from '../../host/machine.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import { OUTSIDE } from '../../layout.ts'
import type { World } from '../../world/world.ts'
import type { Timing } from './services.ts'

/**
 * What the present votes on an endpoint must say at a server.
 *
 *   sound      up, unless the votes are missing
 *   disputed   down, but some place may see it up
 *   never      it has failed every probe of every place
 */
export type Result = 'up' | 'sound' | 'disputed' | 'down' | 'never'

/** The time in which a changed vote reaches the servers that hear its writer. */
export const HEARD_MS: number = BEAT_MS

/** The same through a good store: the writer sends a hint, and the server reads at once. */
const HINTED_MS = 1000

/** When a prober could last have had each outcome for one address, on a clock that stands while the prober does. */
class Outcomes {
  passedAt = Number.NEGATIVE_INFINITY
  failedAt = Number.NEGATIVE_INFINITY
  /** It had no result, or no right to vote. */
  blindAt = 0
  /** Only a prober that has seen an address up votes it down. */
  hasSeenUp = false
}

interface Prober {
  process: SimulatedProcess | undefined
  livedMs: number
  readonly outcomes: ReadonlyMap<string, Outcomes>
}

/** 1 for up, -1 for down, 0 for no vote. */
type Vote = number

/**
 * Derives the votes from the world alone. For each voter it knows the worst and the best vote that a server can have from it. If
 * both give the same majority, the result is certain. So a judge waits only for the endpoint in question, whatever else goes on.
 */
export class Votes {
  readonly #timings: ReadonlyMap<string, Timing>
  readonly #contacts: Contacts
  readonly #probers = new Map<SimulatedMachine, Prober>()
  readonly #everPassed = new Set<string>()
  readonly #areNamed: boolean
  #now = 0

  /** `timings` are by address. `areNamed`: the check names all vantages, so they vote from their first probe (C9). */
  constructor(timings: ReadonlyMap<string, Timing>, contacts: Contacts, areNamed: boolean) {
    this.#areNamed = areNamed
    this.#timings = timings
    this.#contacts = contacts
  }

  /** Call it twice a second. `isProbed` tells whether a machine surely has an address among its targets. */
  observe(
    { machines, network, timeline }: World,
    isProbed: (machine: SimulatedMachine, address: string) => boolean,
  ): void {
    for (const machine of machines) {
      const { process, member, name } = machine
      const prober = this.#proberOf(machine)
      if (process?.isRunning) prober.livedMs += timeline.now - this.#now
      const now = prober.livedMs
      const isNew = prober.process !== process
      const isForgetful = isNew && network.episodes.some(({ fault }) => fault.at === name || fault.at === member.site)
      const mayBeCut = !network.reaches(member, OUTSIDE)
      const isUnsteady = isNew || network.has('starved', name) || !this.#contacts.hasStarted(machine)
      prober.process = process
      for (const [address, known] of process?.isAlive ? prober.outcomes : []) {
        const outcome = network.probe(member, address)
        // The disk may have a "down" of any age.
        const mayFail = isNew ? Number.isFinite(known.failedAt) : network.origins.conditionOf(address) === 'patchy'
        if (outcome === 'success') this.#everPassed.add(address)
        // A probe may have passed between two looks.
        if (outcome === 'success' || (Number.isFinite(known.passedAt) && network.origins.hadGap(address, this.#now)))
          known.passedAt = now
        if (outcome === 'failure' || mayFail) known.failedAt = now
        if (outcome === 'inconclusive' || isUnsteady || !isProbed(machine, address))
          known.blindAt = Math.max(known.blindAt, now)
        if (mayBeCut) known.blindAt = now + CONTROL_MS
        const wellMs = now - Math.max(known.failedAt, known.blindAt)
        known.hasSeenUp = !isForgetful && (known.hasSeenUp || wellMs > this.#timings.get(address)!.intervalMs + 1000)
      }
    }
    this.#now = timeline.now
  }

  /** Undefined if the votes may say one thing or another, or nothing. */
  resultAt(server: SimulatedMachine, address: string): Result | undefined {
    const { fallMs, riseMs } = this.#timings.get(address)!
    const places = new Map<string, [worst: Vote, best: Vote]>()
    let mayBeSeenUp = false
    let mayBeSeenDown = false
    let hasFailed = false
    for (const [machine, { livedMs, outcomes }] of this.#probers) {
      const contact = this.#contacts.between(server, machine)
      if (contact.isLost) continue
      const { passedAt, failedAt, blindAt, hasSeenUp } = outcomes.get(address)!
      const sentAt =
        livedMs - (machine === server ? 500 : contact.unsureMs === 0 ? HINTED_MS : HEARD_MS + contact.staleMs)
      const mayBeUp = sentAt - passedAt < fallMs
      const mayBeDown = sentAt - failedAt < riseMs
      // The failures that a returning voter brings along do not count for the time of a rise.
      const isReturning = machine !== server && mayBeDown && contact.sureMs < 2 * riseMs
      const isVoting = contact.unsureMs === 0 && !isReturning && sentAt - blindAt >= (mayBeDown ? fallMs : riseMs)
      const mayVoteDown = this.#areNamed ? this.#everPassed.has(address) : Number.isFinite(passedAt)
      const worst = mayBeDown ? -Number(mayVoteDown) : Number(isVoting)
      const best = mayBeUp ? 1 : -Number(isVoting && hasSeenUp)
      const [worstSum, bestSum] = places.get(machine.member.site) ?? [0, 0]
      places.set(machine.member.site, [worstSum + weigh(worst), bestSum + weigh(best)])
      mayBeSeenUp ||= mayBeUp
      mayBeSeenDown ||= mayBeDown
      hasFailed ||= isVoting && (machine === server || sentAt - blindAt >= DETAILS_MS)
    }
    const count = (side: 0 | 1): Vote => places.values().reduce((sum, place) => sum + weigh(place[side]), 0)
    if (count(0) > 0) return 'up'
    if (count(1) < 0) return mayBeSeenUp ? 'disputed' : 'down'
    if (!this.#everPassed.has(address)) return hasFailed ? 'never' : undefined
    return mayBeSeenDown ? undefined : 'sound'
  }

  /** Whether a server votes an address down itself, if it fails. */
  hasSeenUp(server: SimulatedMachine, address: string): boolean {
    return this.#proberOf(server).outcomes.get(address)!.hasSeenUp
  }

  #proberOf(machine: SimulatedMachine): Prober {
    if (!this.#probers.has(machine)) {
      const outcomes = new Map(this.#timings.keys().map((address) => [address, new Outcomes()]))
      this.#probers.set(machine, { process: undefined, livedMs: 0, outcomes })
    }
    return this.#probers.get(machine)!
  }
}

/** A tie is down, so "down" weighs a little more than "up". */
function weigh(vote: Vote): number {
  return vote < 0 ? -1.01 : Math.sign(vote)
}

/** The time in which a prober that was cut off finds out that it no longer is. */
export const CONTROL_MS = 13_000
/** The reasons of results travel more slowly than votes. */
const DETAILS_MS = 10_000 + SILENCE_MS
