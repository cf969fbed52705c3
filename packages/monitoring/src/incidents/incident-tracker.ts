import type { Server } from '@windrose/core'
import type { ClientShares } from '@windrose/history'
import { formatIncident } from '@windrose/messages'
import { TimeShare } from '@windrose/system'
import type { Logger } from 'pino'
import { MovedClientsFinder } from './client-moves.ts'
import { type Incident, toIncidentBody } from './incident.ts'
import { IncidentInputsReader } from './inputs/incident-inputs.ts'
import { stepIncidents } from './step-incidents.ts'

/** The open incidents that this server sees, and the latest ended ones, newest first. */
export class IncidentTracker {
  readonly #server: Server
  readonly #inputs: IncidentInputsReader
  readonly #findMissedEnd: (incident: Incident) => number | undefined
  readonly #moves: MovedClientsFinder
  readonly #followers: ((all: readonly Incident[]) => void)[] = []
  #all: readonly Incident[] = []
  #changes = 0
  readonly #soon: TimeShare
  #isStarting = true

  constructor(server: Server, clientShares: ClientShares, findMissedEnd: (incident: Incident) => number | undefined) {
    this.#findMissedEnd = findMissedEnd
    this.#server = server
    this.#inputs = new IncidentInputsReader(server.fleet, server.id)
    this.#soon = new TimeShare(server.host.clock, THREAD_SHARE, () => this.#inputs.hasNews && this.poll())
    this.#moves = new MovedClientsFinder(server, clientShares, () => this.poll())
  }

  get all(): readonly Incident[] {
    return this.#all
  }

  get hasStarted(): boolean {
    return !this.#isStarting
  }

  /** A number that changes with every change of an incident. */
  get changes(): number {
    return this.#changes
  }

  get open(): readonly Incident[] {
    return this.#all.filter(({ upAt }) => upAt === undefined)
  }

  /** Calls `onPoll` whenever the incidents have been brought up to date. */
  follow(onPoll: (all: readonly Incident[]) => void): void {
    this.#followers.push(onPoll)
  }

  /** Begins with the incidents of the previous process. */
  start(recalled: readonly Incident[]): void {
    this.#all = recalled
    this.#isStarting = false
    this.poll()
  }

  /** Call it when answers may change. Many changes in a row are handled together. */
  pollSoon(): void {
    this.#soon.ask()
  }

  /** Brings the incidents up to date. */
  poll(): void {
    const { lifecycle, log } = this.#server
    if (this.#isStarting || lifecycle.stopping.aborted) return
    const before = this.#all
    const inputs = { ...this.#inputs.poll(), moves: this.#moves.known, findMissedEnd: this.#findMissedEnd }
    const next = stepIncidents(before, inputs)
    if (next !== before) {
      this.#all = next.filter(({ upAt = inputs.at }, i) => i < TRACKED || inputs.at - upAt < ENDED_MS)
      this.#changes++
      for (const incident of this.#all) {
        const known = before.find(({ id }) => id === incident.id)
        if (known === undefined) logIncident(log, incident, 'incident_began')
        else if (known.upAt !== incident.upAt || known.worseAt !== incident.worseAt)
          logIncident(log, incident, 'incident_grew')
      }
    }
    for (const onPoll of this.#followers) onPoll(this.#all)
    this.#moves.follow(this.open)
  }
}

/**
 * The number of incidents that are tracked. Older ones are left to the archive when they have been over for an hour: receivers must still
 * be notified of the end.
 */
export const TRACKED = 100
const ENDED_MS = 3_600_000
const THREAD_SHARE = 0.05

function logIncident(log: Logger, incident: Incident, event: string): void {
  const fields = { incident: incident.id, site: incident.site }
  const text = formatIncident(toIncidentBody(incident))
  if (incident.upAt === undefined) log.warn({ event, ...fields }, text)
  else log.info({ event: 'incident_ended', ...fields }, text)
}
