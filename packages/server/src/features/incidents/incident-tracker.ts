import type { ClientsBody } from '@windrose/api'
import { incidentText } from '@windrose/api'
import { type Fleet, type Incident, type IncidentInputs, IncidentInputsReader, stepIncidents } from '@windrose/fleet'
import { BEAT_MS } from '@windrose/health'
import { printIncident } from '../../control/print-values.ts'
import type { Server } from '../../core/server.ts'
import type { Logger } from '../../host/log/log.ts'
import { dayOf } from '../history/history-files.ts'
import type { History } from '../history/recorder.ts'
import { type ClientShares, isComputed } from '../traffic/client-shares.ts'

interface Sources {
  readonly fleet: Fleet
  /** `vantage/name` of this server. */
  readonly server: string
  readonly clientShares: ClientShares
  readonly history: History
  readonly log: Logger
}

export function startIncidents(server: Server, needs: Pick<Sources, 'history' | 'clientShares'>): IncidentTracker {
  const incidents = new IncidentTracker({ ...server, ...needs, server: server.id })
  server.lifecycle.onStop(() => incidents.stop())
  server.transitions.follow(() => incidents.pollSoon())
  server.routes.add('GET /api/v1/incidents', async ({ limit }) => ({
    incidents: incidents.all.slice(0, limit).map(printIncident),
  }))
  return incidents
}

/** The incidents that this server saw in the last week, and all that last, newest first. */
export class IncidentTracker {
  readonly #sources: Sources
  readonly #timer: NodeJS.Timeout
  readonly #scenes: IncidentInputsReader
  readonly #followers: ((all: readonly Incident[]) => void)[] = []
  #all: readonly Incident[] = []
  #changes = 0
  /** When open incidents were last written, in epoch milliseconds. */
  #writtenAt = 0
  /** Whether services have joined an incident since then. */
  #hasJoined = false
  #moves: IncidentInputs['moves'] = new Map()
  /** The digest for which `#moves` was computed. */
  #movesDigest = ''
  /** The digest and the services of the last computation. */
  #computed = ''
  #isComputing = false
  #isDue = false
  /** True until the history is read. */
  #isStarting = true
  #isStopped = false

  constructor(sources: Sources) {
    this.#sources = sources
    this.#scenes = new IncidentInputsReader(sources.fleet, sources.server)
    this.#timer = setInterval(() => this.#poll(), BEAT_MS).unref()
    void this.#recall()
  }

  get all(): readonly Incident[] {
    return this.#all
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

  /** Call it when a verdict changes. Many changes in a row are handled together. */
  pollSoon(): void {
    if (this.#isDue) return
    this.#isDue = true
    setImmediate(() => {
      this.#isDue = false
      this.#poll()
    })
  }

  stop(): void {
    if (this.#hasJoined) this.#writeOpen(this.#writtenAt)
    this.#isStopped = true
    clearInterval(this.#timer)
  }

  async #recall(): Promise<void> {
    this.#all = await this.#sources.history.incidents()
    this.#isStarting = false
    this.#poll()
  }

  #poll(): void {
    if (this.#isStarting || this.#isStopped) return
    const { fleet, history, log } = this.#sources
    const before = this.#all
    // Older ones lack the clients of a new incident, as if none had moved.
    const moves: IncidentInputs['moves'] = this.#movesDigest === fleet.digest ? this.#moves : new Map()
    const inputs = { ...this.#scenes.poll(), moves }
    // The history goes back a week. An outage may last longer, and must not look new after a restart.
    const isNewDay = dayOf(inputs.at) !== dayOf(this.#writtenAt)
    if (isNewDay || (this.#hasJoined && inputs.at - this.#writtenAt >= WRITE_MS)) this.#writeOpen(inputs.at)
    const next = stepIncidents(before, inputs)
    if (next !== before) {
      this.#all = next.filter(({ upAt = inputs.at }, i) => i < KEPT || inputs.at - upAt < ENDED_MS)
      this.#changes++
      // Not every change is written: with thousands of services, each line is long.
      for (const incident of this.#all) {
        const known = before.find(({ id }) => id === incident.id)
        if (known !== undefined && known.upAt === incident.upAt && known.worseAt === incident.worseAt) {
          this.#hasJoined ||= known.services.length < incident.services.length
          continue
        }
        this.#writtenAt = inputs.at
        history.addIncident(incident)
        logIncident(log, incident, known === undefined ? 'incident_began' : 'incident_grew')
      }
    }
    for (const onPoll of this.#followers) onPoll(this.#all)
    void this.#computeMoves()
  }

  #writeOpen(at: number): void {
    for (const incident of this.open) this.#sources.history.addIncident(incident)
    this.#writtenAt = at
    this.#hasJoined = false
  }

  /** Computes where the clients go: that takes another thread half a second for each service. */
  async #computeMoves(): Promise<void> {
    const { clientShares, fleet } = this.#sources
    const first = this.open.flatMap((incident) =>
      incident.services.slice(0, SERVICES_MAX).map(({ service }) => service),
    )
    const services = [...new Set(first)].slice(0, SERVICES_MAX)
    if (this.#isComputing) return
    if (services.length === 0) {
      // The next incident begins without moves, even with the digest of the last one: its message waits for all services.
      this.#computed = ''
      this.#movesDigest = ''
      return
    }
    const { digest } = fleet
    const mark = `${digest} ${services}`
    if (mark === this.#computed) return
    this.#isComputing = true
    this.#computed = mark
    const moves = new Map<string, ClientsBody>()
    for (const service of services) {
      const shares = await clientShares.of({ service, type: 'A' }).catch(() => undefined)
      if (shares !== undefined && isComputed(shares)) moves.set(service, shares)
    }
    this.#moves = moves
    this.#movesDigest = digest
    this.#isComputing = false
    this.#poll()
  }
}

/** Older incidents are forgotten when they have been over for an hour: receivers must still hear of the end. */
const KEPT = 100
const ENDED_MS = 3_600_000
const SERVICES_MAX = 5
const WRITE_MS = 60_000

function logIncident(log: Logger, incident: Incident, event: string): void {
  const fields = { incident: incident.id, site: incident.site }
  const text = incidentText(printIncident(incident))
  if (incident.upAt === undefined) log.warn({ event, ...fields }, text)
  else log.info({ event: 'incident_ended', ...fields }, text)
}
