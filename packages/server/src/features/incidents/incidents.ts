import type { ClientsBody } from '@windrose/api'
import { incidentText } from '@windrose/api'
import { BEAT_MS } from '@windrose/health'
import type { Logger } from 'pino'
import type { Server } from '../../core/server.ts'
import { dayOf, type HistoryLine } from '../history/history-files.ts'
import type { History } from '../history/recorder.ts'
import { type ClientShares, isComputed } from '../traffic/client-shares.ts'
import { type Incident, printIncident } from './incident.ts'
import { IncidentInputsReader } from './incident-inputs.ts'
import { type IncidentInputs, stepIncidents } from './step-incidents.ts'

/**
 * Notices outages of sites, logs them and keeps them in the history. `step-incidents.ts` decides when an incident begins and ends,
 * from what `incident-inputs.ts` reads in the health table. The feature `notices` sends them to people.
 */
export function startIncidents(
  server: Server,
  { history, clientShares }: { readonly history: History; readonly clientShares: ClientShares },
): IncidentTracker {
  const { host, lifecycle, routes, transitions } = server
  const incidents = new IncidentTracker(server, history, clientShares)
  host.clock.every(BEAT_MS, () => incidents.poll())
  transitions.follow(() => incidents.pollSoon())
  lifecycle.onStop(() => incidents.writeUnwritten())
  routes.add('GET /api/v1/incidents', async ({ limit }) => ({
    incidents: incidents.all.slice(0, limit).map(printIncident),
  }))
  return incidents
}

/** An incident is written when it begins, changes and ends, and every day; its last line counts. */
type IncidentLine = HistoryLine & { readonly kind: 'incident'; readonly incident: Incident }

/** The incidents that this server saw in the last week, and all that last, newest first. */
export class IncidentTracker {
  readonly #server: Server
  readonly #history: History
  readonly #clientShares: ClientShares
  readonly #inputs: IncidentInputsReader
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

  constructor(server: Server, history: History, clientShares: ClientShares) {
    this.#server = server
    this.#history = history
    this.#clientShares = clientShares
    this.#inputs = new IncidentInputsReader(server.fleet, server.id)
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
    this.#server.host.clock.after(0, () => {
      this.#isDue = false
      this.poll()
    })
  }

  /** Writes the services that have joined an incident since its last line: a restart would take them for new. */
  writeUnwritten(): void {
    if (this.#hasJoined) this.#writeOpen(this.#writtenAt)
  }

  async #recall(): Promise<void> {
    const known = new Map<string, Incident>()
    for await (const { incident } of this.#history.files.read<IncidentLine>('incident', this.#history.week)) {
      if (!known.has(incident.id)) known.set(incident.id, incident)
    }
    this.#all = [...known.values()].sort((a, b) => b.downAt - a.downAt)
    this.#isStarting = false
    this.poll()
  }

  /** Brings the incidents up to date. */
  poll(): void {
    const { lifecycle, fleet, log } = this.#server
    if (this.#isStarting || lifecycle.stopping.aborted) return
    const before = this.#all
    // Older moves lack the clients of a new incident, as if none had moved.
    const moves: IncidentInputs['moves'] = this.#movesDigest === fleet.digest ? this.#moves : new Map()
    const inputs = { ...this.#inputs.poll(), moves }
    // The history goes back a week. An outage may last longer, and must not count as new after a restart.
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
        this.#write(incident)
        logIncident(log, incident, known === undefined ? 'incident_began' : 'incident_grew')
      }
    }
    for (const onPoll of this.#followers) onPoll(this.#all)
    void this.#computeMoves()
  }

  #write(incident: Incident): void {
    const at = this.#server.host.clock.wallMs()
    this.#history.files.add({ kind: 'incident', at, incident } satisfies IncidentLine)
  }

  #writeOpen(at: number): void {
    for (const incident of this.open) this.#write(incident)
    this.#writtenAt = at
    this.#hasJoined = false
  }

  /** Computes where the clients go: that takes another thread half a second for each service. */
  async #computeMoves(): Promise<void> {
    const { fleet } = this.#server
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
      const shares = await this.#clientShares.of({ service, type: 'A' }).catch(() => undefined)
      if (shares !== undefined && isComputed(shares)) moves.set(service, shares)
    }
    this.#moves = moves
    this.#movesDigest = digest
    this.#isComputing = false
    this.poll()
  }
}

/** Older incidents are forgotten when they have been over for an hour: receivers must still be notified of the end. */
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
