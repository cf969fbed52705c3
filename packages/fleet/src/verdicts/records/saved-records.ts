import { FAMILIES } from '@windrose/guarantees'
import { loadEndpointMemory, NO_MEMORY, type SavedMemory, saveEndpointMemory } from '@windrose/health'
import { addMs, elapsedMs, type LivedTime } from '@windrose/system'
import type { IndexedConfiguration } from '../../table/endpoint-index.ts'
import { type EndpointRecord, type RememberedVerdicts, setMemory } from './endpoint-record.ts'
import { type ClientMove, Shed, shiftMove } from './move.ts'
import { copyEpisode, familyKey, GLOBAL, type PoolRecord, UNSCHEDULED, type UnreliableEpisode } from './pool-record.ts'
import { HealthRecords } from './records.ts'

/**
 * The records in the state file. The first step of a
 * process finds the states and the drains again. Their earlier times, such as `servedUntil` of a pool that is down, are not kept.
 */
export interface SavedRecords {
  /** By view, then by the id of the endpoint. */
  readonly verdicts: Record<string, Record<string, SavedMemory>>
  /** `warmBefore`, by id. */
  readonly newcomers: Record<string, number>
  readonly absent: string[]
  /** `unreachedFrom`, by id. Left out if there are none. */
  unreached?: Record<string, readonly string[]>
  /** The ids of the endpoints whose pool has a pending `failover`. After a restart, its wait begins again. */
  readonly keeping: string[]
  /** `falls` by `service/site`, then by `family` or `family view`. */
  readonly pools: Record<string, Record<string, SavedMemory>>
  readonly unreliable: {
    /** By `service/site family`. */
    readonly pools: Record<string, UnreliableEpisode<SavedMemory>>
    /** By the same, or by the id of a machine. */
    readonly moves: Record<string, ClientMove>
    /** By id: the milliseconds until `scoreExcusedUntil`. */
    readonly excused: Record<string, number>
  }
}

/** The records as they were read from the state file. A section that is malformed is left out. */
export type RestoredRecords = { readonly [Section in keyof SavedRecords]?: SavedRecords[Section] | undefined }

/** Converts the records for the state file. It yields after about a millisecond of work, and the records may change in between. */
export function* saveRecords(records: HealthRecords, now: LivedTime): Generator<void, SavedRecords> {
  const moves = Object.fromEntries([...records.moves()].map(([place, move]) => [place, shiftMove(move, -now)]))
  const unreliable = { pools: {}, excused: {}, moves }
  const saved: SavedRecords = {
    verdicts: {},
    newcomers: {},
    absent: [],
    keeping: [],
    pools: {},
    unreliable,
  }
  let count = 0
  for (const [id, verdicts] of records.removed) {
    saveVerdicts(id, verdicts, saved, now)
    if (++count % STEP_RECORDS === 0) yield
  }
  // A source may move an endpoint to a row that was read already.
  for (const record of [...records.rows]) {
    saveEndpoint(record, saved, now)
    if (++count % STEP_RECORDS === 0) yield
  }
  for (const pool of records.pools.values()) {
    records.forgetOldFalls(pool, now)
    savePool(pool, saved, now)
    if (++count % STEP_RECORDS === 0) yield
  }
  return saved
}

function saveVerdicts(id: string, { memory, views }: RememberedVerdicts, saved: SavedRecords, now: LivedTime): void {
  if (memory !== NO_MEMORY) partOf(saved.verdicts, GLOBAL)[id] = saveEndpointMemory(memory, now)
  for (const [view, viewMemory] of views ?? []) partOf(saved.verdicts, view)[id] = saveEndpointMemory(viewMemory, now)
}

function saveEndpoint(record: EndpointRecord, saved: SavedRecords, now: LivedTime): void {
  const { id, pool, family, warmBefore, absence, scoreExcusedUntil } = record
  const { excused } = saved.unreliable
  saveVerdicts(id, record, saved, now)
  if (warmBefore !== undefined) saved.newcomers[id] = warmBefore
  if (pool[family].failover !== undefined) saved.keeping.push(id)
  if (record.unreachedFrom !== undefined) {
    saved.unreached ??= {}
    saved.unreached[id] = record.unreachedFrom
  }
  if (absence === 'sure') saved.absent.push(id)
  if (scoreExcusedUntil !== undefined) excused[id] = Math.round(elapsedMs(now, scoreExcusedUntil))
}

function savePool(pool: PoolRecord, saved: SavedRecords, now: LivedTime): void {
  for (const family of FAMILIES) {
    const { falls = [], episode } = pool[family]
    for (const [view, memory] of falls)
      partOf(saved.pools, pool.name)[`${family} ${view}`.trimEnd()] = saveEndpointMemory(memory, now)
    if (episode === undefined) continue
    saved.unreliable.pools[familyKey(pool, family)] = copyEpisode(episode, saveEndpointMemory(episode.memory, now))
  }
}

/** The object under a key, which is added if it is missing. The key may be `constructor`, as the name of a vantage. */
function partOf<T>(section: Record<string, Record<string, T>>, key: string): Record<string, T> {
  if (!Object.hasOwn(section, key)) Object.defineProperty(section, key, { value: {}, enumerable: true })
  return section[key]!
}

/** Makes the records of a configuration from those in the state file. */
export function loadRecords(
  configuration: IndexedConfiguration,
  saved: RestoredRecords,
  now: LivedTime,
): HealthRecords {
  const { verdicts = {}, newcomers = {}, absent = [], keeping = [], unreliable, pools } = saved
  const records = new HealthRecords(configuration)
  for (const [view, memories] of Object.entries(verdicts)) {
    for (const [id, memory] of Object.entries(memories)) {
      const known = records.find(id) ?? records.removed.get(id) ?? { memory: NO_MEMORY, views: undefined }
      setMemory(known, view, loadEndpointMemory(memory, now))
      if (!('id' in known)) records.removed.set(id, known)
    }
  }
  const set = (id: string, fields: Partial<EndpointRecord>): unknown => Object.assign(records.find(id) ?? {}, fields)
  for (const [id, warmBefore] of Object.entries(newcomers)) set(id, { warmBefore })
  for (const { pool, family } of keeping.flatMap((id) => records.find(id) ?? []))
    pool[family] = { ...pool[family], failover: UNSCHEDULED }
  for (const [id, unreachedFrom] of Object.entries(saved.unreached ?? {})) set(id, { unreachedFrom })
  for (const id of absent) set(id, { absence: 'sure' })
  for (const [id, leftMs] of Object.entries(unreliable?.excused ?? {}))
    set(id, { scoreExcusedUntil: addMs(now, leftMs) })
  for (const pool of records.pools.values()) loadPool(pool, { pools, unreliable }, now)
  for (const [place, move] of Object.entries(unreliable?.moves ?? {})) {
    records.setMove(place, shiftMove(move, now))
    set(place, { isLeftOut: move.to === Shed.all })
  }
  return records
}

function loadPool(pool: PoolRecord, { pools, unreliable }: RestoredRecords, now: LivedTime): void {
  for (const family of FAMILIES) {
    const falls = Object.entries(pools?.[pool.name] ?? {})
      .filter(([key]) => key.startsWith(family))
      .map(([key, memory]) => [key.slice(family.length + 1), loadEndpointMemory(memory, now)] as const)
    if (falls.length > 0) pool[family] = { ...pool[family], falls: new Map(falls) }
    const episode = unreliable?.pools[familyKey(pool, family)]
    if (episode)
      pool[family] = { ...pool[family], episode: { ...episode, memory: loadEndpointMemory(episode.memory, now) } }
  }
}

const STEP_RECORDS = 1000
