import { hash } from 'node:crypto'
import { join } from 'node:path'
import { isDamage, type Server } from '@windrose/core'
import { upgradeIncident } from '@windrose/migrations'
import { minOf } from '@windrose/system'
import { type IncidentRecord, readIncidentRecord } from './record.ts'

/** A record as text, which takes a fraction of the memory, with what it is found by. */
export interface KeptRecord extends Pick<IncidentRecord, 'server' | 'savedAt' | 'isClockWrong'> {
  /** Stands for the server and the id, and names the file. */
  readonly key: string
  /** Stands for the text. */
  readonly version: string
  readonly id: string
  readonly site: string
  readonly services: readonly string[]
  readonly downAt: number
  readonly upAt: number | undefined
  /** Until when the incident surely lasted. A server that was away sees the end too late. */
  readonly sureUntil: number
  /** Whether its server has watched from before the first failure, without a break. */
  readonly isWhole: boolean
  /** As in the incident; 0 if the record does not say. */
  readonly watchingSince: number
  readonly watchers: readonly string[]
  readonly json: string
}

/** The characters in the version of a record. */
export const VERSION_LENGTH = 8
/** The most records in the archive. */
export const RECORDS_MAX = 20_000
const OCTETS_MAX = 32 * 1024 * 1024
/** An archive that is so full at the start may have had to make room before. */
const NEARLY = 0.9

/** The records of all servers, in memory and in a file for each. A disk that fails loses none while the process runs. */
export class IncidentArchive {
  /** Grows with every change. */
  changes = 0
  isLoaded = false
  /** Records that were saved until this time have had to make room. */
  horizon = 0
  /** Whether some records may have had to go. */
  isFull = false
  readonly #server: Pick<Server, 'host' | 'log' | 'stateDir' | 'damage'>
  readonly #folder: string
  readonly #kept = new Map<string, KeptRecord>()
  /** The keys whose files differ from `#kept`. */
  readonly #unwritten = new Set<string>()
  #octets = 0
  #writing: Promise<void> | undefined
  #isFailing = false

  constructor(server: Pick<Server, 'host' | 'log' | 'stateDir' | 'damage'>) {
    this.#server = server
    this.#folder = join(server.stateDir, 'incidents')
  }

  get all(): readonly KeptRecord[] {
    return [...this.#kept.values()]
  }

  /** Reads some records of one server ahead of `load`, which takes seconds if the archive is full. */
  async loadSome(server: string, ids: readonly string[]): Promise<void> {
    for (const id of ids) await this.#read(join(this.#folder, `${recordKey(server, id)}.json`))
  }

  async load(): Promise<void> {
    const { host, log, damage } = this.#server
    const names = await host.disk.list(this.#folder).catch(() => [])
    for (const file of names.filter((name) => /^\w+\.json$/.test(name)).map((name) => join(this.#folder, name))) {
      const reason = await this.#read(file)
      if (reason === undefined) continue
      log.warn({ event: 'state_unreadable', file }, `state file ${file} ignored: ${reason}`)
      damage.report(file, reason)
    }
    this.isFull = this.#kept.size > NEARLY * RECORDS_MAX || this.#octets > NEARLY * OCTETS_MAX
    if (this.isFull) this.horizon = minOf(this.all.map(({ savedAt }) => savedAt)) - 1
    this.isLoaded = true
  }

  /** Keeps a record, unless it has a later copy. */
  put(record: IncidentRecord): void {
    const kept = toKeptRecord(record)
    if (!this.#take(kept)) return
    this.#unwritten.add(kept.key)
    void this.flush()
  }

  /** Forgets the oldest records until the rest fits. Age alone deletes none, because the clock may be wrong. */
  prune(): void {
    const isOverfull = (): boolean => this.#kept.size > RECORDS_MAX || this.#octets > OCTETS_MAX
    const oldestFirst = isOverfull() ? this.all.toSorted((a, b) => a.savedAt - b.savedAt) : []
    for (const { key, savedAt, json } of oldestFirst) {
      if (!isOverfull()) break
      this.isFull = true
      this.horizon = Math.max(this.horizon, savedAt)
      this.#kept.delete(key)
      this.#octets -= Buffer.byteLength(json)
      this.#unwritten.add(key)
      this.changes++
    }
    void this.flush()
  }

  /** Resolves when everything is written, or cannot be written. */
  async flush(): Promise<void> {
    if (this.#unwritten.size > 0)
      this.#writing ??= this.#write().finally(() => {
        this.#writing = undefined
      })
    await this.#writing
  }

  /** Returns the reason if the file is not usable. */
  async #read(file: string): Promise<string | undefined> {
    try {
      const record = readIncidentRecord(String(await this.#server.host.disk.read(file)))
      if (record === undefined) return 'it is not a valid record of an incident'
      this.#take(toKeptRecord(record))
      return undefined
    } catch (error) {
      return isDamage(error) ? (error as Error).message : undefined
    }
  }

  #take(kept: KeptRecord): boolean {
    const known = this.#kept.get(kept.key)
    if (known !== undefined && known.savedAt >= kept.savedAt) return false
    this.#kept.set(kept.key, kept)
    this.#octets += Buffer.byteLength(kept.json) - Buffer.byteLength(known?.json ?? '')
    this.changes++
    return true
  }

  async #write(): Promise<void> {
    const {
      host: { disk },
      log,
    } = this.#server
    try {
      await disk.makePrivateFolder(this.#folder)
      for (const key of this.#unwritten) {
        const file = join(this.#folder, `${key}.json`)
        const kept = this.#kept.get(key)
        await (kept === undefined ? disk.remove(file) : disk.replace(file, kept.json, 0o600))
        this.#unwritten.delete(key)
        if (this.#kept.get(key) !== kept) this.#unwritten.add(key)
      }
      this.#isFailing = false
    } catch (error) {
      const message = `incidents not written: ${(error as Error).message}; they are kept in memory`
      if (!this.#isFailing) log.warn({ event: 'history_not_written', folder: this.#folder }, message)
      this.#isFailing = true
    }
  }
}

/** A record in the form that the archive keeps in memory. */
export function toKeptRecord(record: IncidentRecord): KeptRecord {
  const { server, savedAt, isClockWrong, incident } = record
  const { id, site, downAt, upAt, watchingSince = 0 } = incident
  const isInterrupted = incident.resumedAt !== undefined
  const json = JSON.stringify(record)
  const outages = incident.services.flatMap((hurt) => hurt.outages ?? [])
  const lastSeenAt = outages.reduce(
    (last, { seenAt, lastedUntil = 0, ended }) => Math.max(last, seenAt, lastedUntil, ended?.earliest ?? 0),
    downAt,
  )
  return {
    key: recordKey(server, id),
    version: hash('sha256', json, 'base64url').slice(0, VERSION_LENGTH),
    server,
    savedAt,
    isClockWrong,
    id,
    site,
    services: incident.services.map(({ service }) => service),
    downAt,
    upAt,
    sureUntil: upAt !== undefined && isInterrupted ? lastSeenAt : (upAt ?? savedAt),
    isWhole: !isInterrupted && outages.some(({ seenAt, began }) => seenAt === downAt && began.earliest !== null),
    watchingSince,
    watchers: record.watchers ?? [],
    json,
  }
}

function recordKey(server: string, id: string): string {
  return hash('sha256', `${server} ${id}`, 'hex').slice(0, 24)
}

/** The record that the archive has kept as text. */
export function parseKeptRecord({ json }: KeptRecord): IncidentRecord {
  const record = JSON.parse(json) as IncidentRecord
  return { ...record, incident: upgradeIncident(record.incident) }
}
