import { type Fleet, fieldsOf, type SharedPart } from '@windrose/fleet'
import { type IncidentArchive, type KeptRecord, RECORDS_MAX, VERSION_LENGTH } from './archive.ts'
import { readIncidentRecord } from './record.ts'

/** What a server publishes about its archive. */
interface ArchivePart {
  /** The versions of its records. */
  readonly has: ReadonlySet<string>
  /** The ids of its open incidents. After the loss of its disk, it never ends the records of earlier ones. */
  readonly open: readonly unknown[]
  /** It wants no record that was saved until then. */
  readonly horizon: number
  /** Records that another server lacks, as JSON. */
  readonly offered: readonly string[]
}

type ExchangingFleet = Pick<Fleet, 'parts' | 'peers' | 'replication'>

/**
 * Gives each server the records of all others. Each lists what it has, and offers what a living server lacks. So the stores hold
 * only what is on its way, and any server that has a record can pass it on. A record with the times of a wrong clock stays at home.
 */
export class RecordExchange {
  readonly #fleet: ExchangingFleet
  readonly #archive: IncidentArchive
  readonly #part: SharedPart<ArchivePart>
  /** The beat in which each record was last offered. One that a server keeps refusing must not block the rest. */
  readonly #offeredAt = new WeakMap<KeptRecord, number>()
  #published = { changes: -1, shelves: [] as readonly ArchivePart[], offer: '', isCut: false }

  constructor(fleet: ExchangingFleet, archive: IncidentArchive) {
    this.#fleet = fleet
    this.#archive = archive
    this.#part = fleet.parts.share('incidents', {
      read: readShelf,
      isReady: () => archive.isLoaded,
      onReceived: ({ offered }) => {
        for (const record of offered.map(readIncidentRecord))
          if (record && record.savedAt > archive.horizon) archive.put(record)
      },
    })
  }

  /** The other servers that may have records which this one cannot get: they are not heard, or have not published their records. */
  get unheard(): readonly string[] {
    return this.#fleet.peers
      .filter(({ kind, isAlive, key }) => kind === 'server' && (!isAlive || this.#part.of(key) === undefined))
      .map(({ vantage, name }) => `${vantage}/${name}`)
  }

  /** Whether another server is heard, and still writes a record. */
  isWritten({ server, id }: KeptRecord): boolean {
    return this.#fleet.peers.some(
      ({ isAlive, vantage, name, key }) =>
        isAlive && `${vantage}/${name}` === server && this.#part.of(key)?.open.includes(id),
    )
  }

  /** `open` are the ids of this server's open incidents. */
  beat(open: readonly string[]): void {
    const { peers } = this.#fleet
    const { beats } = this.#fleet.replication
    const { isLoaded, changes, horizon } = this.#archive
    const before = this.#published
    const shelves = peers.flatMap(({ isAlive, key }) => (isAlive && this.#part.of(key)) || [])
    const areSame = shelves.length === before.shelves.length && shelves.every((shelf, i) => shelf === before.shelves[i])
    const isRetry = before.isCut && beats % RETRY_BEATS === 0
    if (!isLoaded || (changes === before.changes && areSame && !isRetry)) return
    const { all } = this.#archive
    const lacking = all
      .filter(({ isClockWrong, json }) => !isClockWrong && json.length <= RECORD_LENGTH_MAX)
      .filter(({ version, savedAt }) => shelves.some((shelf) => savedAt > shelf.horizon && !shelf.has.has(version)))
      .sort((a, b) => (this.#offeredAt.get(a) ?? -1) - (this.#offeredAt.get(b) ?? -1) || b.savedAt - a.savedAt)
    const offered: KeptRecord[] = []
    for (
      let length = 0;
      length < OFFER_LENGTH && offered.length < lacking.length;
      length += offered.at(-1)!.json.length
    )
      offered.push(lacking[offered.length]!)
    for (const kept of offered) this.#offeredAt.set(kept, beats)
    const offer = offered
      .map(({ version }) => version)
      .sort()
      .join()
    this.#published = { changes, shelves, offer, isCut: offered.length < lacking.length }
    if (changes === before.changes && offer === before.offer) return
    this.#part.publish({
      has: all.map(({ version }) => version).join(''),
      horizon,
      open,
      offered: offered.map(({ json }) => json),
    })
  }
}

/** An offer ends with the record that passes this length. */
const OFFER_LENGTH = 512 * 1024
const RECORD_LENGTH_MAX = 8 * 1024 * 1024
const RETRY_BEATS = 15

function readShelf(body: unknown): ArchivePart {
  const { has, horizon, open, offered } = fieldsOf(body)
  const versions = typeof has === 'string' ? has.slice(0, 2 * RECORDS_MAX * VERSION_LENGTH) : ''
  return {
    has: new Set(versions.match(new RegExp(`.{${VERSION_LENGTH}}`, 'g'))),
    open: Array.isArray(open) ? open : [],
    horizon: typeof horizon === 'number' ? horizon : 0,
    offered: Array.isArray(offered) ? offered.slice(0, RECORDS_MAX).filter((offer) => typeof offer === 'string') : [],
  }
}
