import { isDeepStrictEqual } from 'node:util'
import { countedLoad, type Server } from '@windrose/core'
import { fieldsOf, isInMinority, lacksContact } from '@windrose/fleet'
import { leafPools } from '@windrose/guarantees'
import type { History } from '@windrose/history'
import { type IncidentLine, recordOfIncidentLine } from '@windrose/migrations'
import { minOf, type StateFile } from '@windrose/system'
import { printableText } from '@windrose/text'
import { findEvidence } from '../evidence.ts'
import type { Incident } from '../incident.ts'
import { TRACKED } from '../incident-tracker.ts'
import { TurnTimes } from '../inputs/turn-times.ts'
import { markLasted } from '../periods.ts'
import { endMoves } from '../step-incidents.ts'
import { type IncidentArchive, type KeptRecord, parseKeptRecord, toKeptRecord } from './archive.ts'
import { countTraffic } from './count-traffic.ts'
import { PoolAnswers } from './pool-answers.ts'
import { RecentActions } from './recent-actions.ts'
import { createIncidentRecord, EVENTS_MAX, type IncidentRecord, type RecordedPage } from './record.ts'

/** The record of an incident that this server tracks. */
interface Draft {
  record: IncidentRecord
  /** What the archive has, and when it was last compared, in milliseconds of LivedClock. */
  saved: IncidentRecord | undefined
  comparedAt: number
  readonly countedTo: Map<string, number>
  /** Until when the ongoing periods of the saved record have surely lasted, in epoch milliseconds. */
  lastedUntil?: number
}

/** Writes this server's record of each incident: at its beginning and its end, and a while after other changes. */
export class IncidentRecorder {
  readonly #server: Server
  readonly #archive: IncidentArchive
  readonly #history: History
  readonly actions: RecentActions
  readonly #pools = new PoolAnswers()
  /** By id. */
  #drafts = new Map<string, Draft>()
  /**
   * Lists the ids of the drafts, so that the next process can page before it has read the whole archive. It also has their
   * `lastedUntil`, which changes too often for a record that goes to all servers.
   */
  readonly #tracked: StateFile
  #savedList: object | undefined
  #beats = 0
  /** The last beat at which this server was in the minority. */
  #isolatedAt = 0

  constructor(server: Server, archive: IncidentArchive, history: History) {
    this.#server = server
    this.#archive = archive
    this.#history = history
    this.#tracked = server.stateFile('tracked-incidents.json')
    this.actions = new RecentActions(server.fleet, history)
  }

  /** Returns the open and the latest incidents of the previous process, newest first. It may leave the other records unread. */
  async recall(): Promise<readonly Incident[]> {
    const { id: self, fleet, log } = this.#server
    const { ids, lasted } = this.#tracked.load(log) ?? {}
    await (Array.isArray(ids) ? this.#archive.loadSome(self, ids.map(String)) : this.#archive.load())
    for await (const line of this.#history.files.read<IncidentLine<Incident>>('incident', this.#history.week)) {
      // The line must not replace a later record that is still unread.
      if (!this.#archive.isLoaded) await this.#archive.loadSome(self, [line.incident.id])
      this.#archive.put(recordOfIncidentLine(self, line))
    }
    const own = this.#archive.all.filter(({ server }) => server === self).sort((a, b) => b.downAt - a.downAt)
    // After the loss of a disk, the others return records that were open then. A later one has taken their place.
    const isTracked = (kept: KeptRecord, i: number): boolean =>
      kept.upAt === undefined ? kept === own.find(({ site }) => site === kept.site) : i < TRACKED
    return own
      .filter(isTracked)
      .map(parseKeptRecord)
      .map((record) => {
        const { incident, savedAt } = record
        const lastedUntil = Number(fieldsOf(lasted)[incident.id]) || 0
        this.#drafts.set(incident.id, { record, saved: record, comparedAt: 0, countedTo: new Map(), lastedUntil })
        return incident.upAt === undefined ? resume(incident, savedAt, lastedUntil, fleet.clock.timeMs()) : incident
      })
  }

  /** When another server saw the end of an incident that this one has missed. */
  readonly findMissedEnd = ({ site, downAt, resumedAt }: Incident): number | undefined => {
    if (resumedAt === undefined) return undefined
    const others = this.#archive.all.filter(
      (kept) => kept.site === site && kept.server !== this.#server.id && kept.isWhole,
    )
    const ends = others.flatMap(({ upAt }) => (upAt !== undefined && upAt > downAt && upAt < resumedAt ? upAt : []))
    return ends.length === 0 ? undefined : minOf(ends)
  }

  /** The incident with this id, as any server last saved it. Undefined if its times cannot be compared with those of this server. */
  find(id: string): Incident | undefined {
    const [latest] = this.#archive.all.filter((kept) => kept.id === id).sort((a, b) => b.savedAt - a.savedAt)
    return latest === undefined || latest.isClockWrong || this.#isClockWrong
      ? undefined
      : parseKeptRecord(latest).incident
  }

  /** The records of the open incidents as they are now. Those in the archive may be a minute old. */
  get open(): readonly KeptRecord[] {
    return this.#open.map((draft) => toKeptRecord(this.#complete(draft)))
  }

  /** Call it whenever the incidents may have changed. */
  follow(all: readonly Incident[]): void {
    const { id: self, fleet } = this.#server
    const before = this.#drafts
    this.#drafts = new Map()
    for (const incident of all) {
      const draft = before.get(incident.id) ?? {
        record: {
          ...createIncidentRecord(self, incident, 0),
          seenFrom: findEvidence(fleet, incident)?.seenFrom ?? [],
          ...(isInMinority(fleet.contact) && { wasIsolated: true }),
        },
        saved: undefined,
        comparedAt: 0,
        countedTo: new Map(),
      }
      this.#drafts.set(incident.id, draft)
      if (draft.record.incident !== incident) draft.record = { ...draft.record, incident }
      if (draft.saved !== undefined && (incident.upAt === undefined || draft.saved.incident === incident)) continue
      if (incident.upAt !== undefined) this.#countTraffic([draft])
      this.#save(draft, this.#complete(draft))
    }
    this.#saveList()
  }

  /** Saves an open incident whose figures somebody reads, so that a crash does not take them back. */
  saveShown(id: string): void {
    const draft = this.#open.find(({ record }) => record.incident.id === id)
    const complete = draft && this.#complete(draft)
    if (draft !== undefined && !isDeepStrictEqual(complete, draft.saved)) this.#save(draft, complete!)
  }

  /** Records an attempt to deliver a page. */
  addPage(id: string, page: RecordedPage): void {
    const draft = this.#drafts.get(id)
    if (draft === undefined) return
    const { pages } = draft.record
    const last = pages.findLast(({ receiver }) => receiver === page.receiver)
    if (page.error !== null && last?.error != null && last.status === page.status) return
    const short = { ...page, text: printableText(page.text, 500), error: page.error && printableText(page.error, 200) }
    this.#save(draft, { ...draft.record, pages: [...pages.slice(0, EVENTS_MAX - 1), short] })
  }

  beat(): void {
    const { clock } = this.#server.fleet
    const open = this.#open
    this.#countTraffic(open)
    for (const draft of open) {
      const { record, saved, comparedAt } = draft
      if (clock.now() - comparedAt < (record.incident === saved?.incident ? COUNTS_MS : CHANGES_MS)) continue
      draft.comparedAt = clock.now()
      const complete = this.#complete(draft)
      const isOld = clock.timeMs() - record.savedAt > REFRESH_MS
      if (isOld || !isDeepStrictEqual(complete, saved)) this.#save(draft, complete)
    }
    this.#addWatchers()
    if (this.#beats % LASTED_BEATS === 0) this.#noteLasted()
    if (++this.#beats % PRUNE_BEATS === 0) this.#archive.prune()
  }

  /** Saves the open incidents, and waits for the disk. */
  async close(): Promise<void> {
    for (const draft of this.#open) this.#save(draft, this.#complete(draft))
    this.#noteLasted()
    await Promise.all([this.#archive.flush(), this.#tracked.settled()])
  }

  get #open(): readonly Draft[] {
    return this.#drafts
      .values()
      .filter(({ record }) => record.incident.upAt === undefined)
      .toArray()
  }

  /** If these servers have no record of an incident, they contradict it: see `isContradicted`. */
  #addWatchers(): void {
    const { fleet } = this.#server
    if (isInMinority(fleet.contact)) this.#isolatedAt = this.#beats
    if (this.#beats - this.#isolatedAt !== REJOIN_BEATS) return
    const others = fleet.peers.filter(
      (peer) => peer.kind === 'server' && peer.isAlive && peer.vantage !== fleet.vantage,
    )
    for (const draft of this.#drafts.values()) {
      const { wasIsolated, watchers, incident } = draft.record
      if (!wasIsolated || watchers !== undefined) continue
      const steady = others.filter(({ body }) => (body.steady ?? 0) > fleet.clock.timeMs() - incident.firstFailureAt)
      this.#save(draft, { ...draft.record, watchers: steady.map(({ vantage, name }) => `${vantage}/${name}`) })
    }
  }

  get #isClockWrong(): boolean {
    return this.#server.fleet.problems.all.some(({ kind, subject }) => kind === 'clock_wrong' && subject === '')
  }

  #countTraffic(drafts: readonly Draft[]): void {
    const { answering, fleet } = this.#server
    const pools = this.#pools
    const at = fleet.clock.timeMs()
    pools.take(countedLoad(answering), at)
    for (const draft of drafts) {
      const { record, countedTo } = draft
      draft.record = { ...record, traffic: countTraffic(record.traffic, record.incident, { pools, countedTo, at }) }
    }
  }

  #complete({ record }: Draft): IncidentRecord {
    const servers = this.#server.fleet.peers.flatMap(({ kind, vantage, name }) =>
      kind === 'server' ? `${vantage}/${name}` : [],
    )
    return {
      ...record,
      fleet: [...new Set([...record.fleet, ...servers])],
      isClockWrong: record.isClockWrong || this.#isClockWrong,
      actions: this.actions.addTo(record.actions, record.incident),
    }
  }

  #noteLasted(): void {
    const { fleet } = this.#server
    // A record that waits for its save may have periods that have ended since.
    const drafts = this.#open.filter(({ record, saved }) => record.incident === saved?.incident)
    if (drafts.length === 0 || lacksContact(fleet.contact)) return
    const turns = new TurnTimes(fleet, fleet.clock.timeMs())
    for (const draft of drafts) {
      const names = new Set(draft.record.incident.services.map(({ service }) => service))
      const pools = fleet.endpointIndex.configuration.services
        .filter(({ name }) => names.has(name))
        .flatMap((service) => leafPools(service))
      const until = turns.lastFailureOf(pools.flatMap(({ endpoints }) => endpoints))
      draft.lastedUntil = Math.round(Math.max(draft.lastedUntil ?? 0, until))
    }
    this.#saveList()
  }

  #saveList(): void {
    const lasted = Object.fromEntries(
      this.#open.map(({ record, lastedUntil = 0 }) => [record.incident.id, lastedUntil]),
    )
    const list = { ids: [...this.#drafts.keys()], lasted }
    if (isDeepStrictEqual(list, this.#savedList) || !this.#server.lifecycle.ownsState.current) return
    this.#savedList = list
    // A state directory that cannot be written is a problem of its own. The next beat tries again.
    this.#tracked
      .save(() => list)
      .catch(() => {
        this.#savedList = undefined
      })
  }

  #save(draft: Draft, record: IncidentRecord): void {
    const { clock } = this.#server.fleet
    draft.record = { ...record, savedAt: Math.max(clock.timeMs(), record.savedAt + 1) }
    draft.saved = draft.record
    draft.comparedAt = clock.now()
    this.#archive.put(draft.record)
  }
}

/** An open incident of the previous process. Nobody knows where its clients went while this server was away. */
function resume(incident: Incident, savedAt: number, lastedUntil: number, at: number): Incident {
  const services = incident.services.map((hurt) => ({ ...hurt, ...markLasted(hurt, lastedUntil) }))
  if (at - savedAt <= RESTART_MS) return { ...incident, services }
  return {
    ...incident,
    services: services.map((hurt) => endMoves(hurt, Math.max(savedAt, lastedUntil))),
    resumedAt: at,
  }
}

/**
 * The shortest time between two saves of a changed record. With thousands of services a record is long, and each copy goes to all servers.
 */
const CHANGES_MS = 10_000
const COUNTS_MS = 60_000
/** The time after which an open record is saved again. The archive forgets the records first that were saved longest ago. */
const REFRESH_MS = 3_600_000
/** A restart that takes less leaves no gap worth mentioning. */
const RESTART_MS = 15_000
/** After a repair, the other servers are heard one after the other. */
const REJOIN_BEATS = 4
const LASTED_BEATS = 5
const PRUNE_BEATS = 30
