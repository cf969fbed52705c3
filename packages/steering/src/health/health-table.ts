import {
  DOWN,
  type Drain,
  type EndpointHealth,
  FORCED_DOWN,
  FORCED_UP,
  type Limit,
  PASSIVE,
  RAMP_PERCENTS,
  SHEDDING_PERCENTS,
  UNKNOWN,
  UP,
} from './endpoint-health.ts'

/**
 * The health of all endpoints: one cell for each endpoint and view. An endpoint's index is its *row*, and view 0 is the global one.
 *
 * Only this module knows how cells lie in memory. Each is one 32-bit word, with its stability (an idea of gdnsd), so a thread that
 * reads while another one writes gets the old cell or the new one, and never a part of each.
 */
export interface HealthTable {
  /** The packed cells, maybe in shared memory. Other modules may copy or compare them as a whole, but do not index them. */
  readonly cells: Uint32Array
  readonly endpoints: number
  /**
   * By endpoint, over all views: epoch milliseconds at which time alone changes a cell, such as the end of an override or the
   * next step of a ramp. Infinity if nothing is due.
   */
  readonly changesAt: Float64Array
  /**
   * One number, epoch milliseconds: when the writer last checked how near these changes are. The writer moves the epochs of
   * services with a change that is nearer than their longest TTL. Left out if no TTL has to end before a change.
   */
  readonly seenAt?: Float64Array
  /** Round trip to an endpoint in each view, in microseconds, in the order of `cells`; 0 if there is too little data. */
  readonly roundTrips: Uint32Array
  /** Names of the vantages, by view number minus 1: the global view has none. */
  readonly vantages: readonly string[]
  /** The percentage from which partial drains read as full drains. It is set only while deciding for a cohort. */
  readonly drainedFrom?: number
  /** Whether no cell keeps its clients for a pending failover. It is set only to find out where that failover would lead. */
  readonly failsOverAtOnce?: boolean
}

/** A table in which every endpoint is unknown. */
export function createHealthTable(
  endpoints: number,
  vantages: readonly string[] = [],
  Memory: new (octets: number) => ArrayBufferLike = ArrayBuffer,
): HealthTable {
  const cells = (1 + vantages.length) * endpoints
  return {
    cells: new Uint32Array(new Memory(cells * 4)),
    endpoints,
    changesAt: new Float64Array(new Memory(endpoints * 8)).fill(Number.POSITIVE_INFINITY),
    roundTrips: new Uint32Array(new Memory(cells * 4)),
    vantages,
  }
}

/** The number of views, the global one included. */
export function countViews({ cells, endpoints }: HealthTable): number {
  return endpoints === 0 ? 1 : cells.length / endpoints
}

/**
 * The cell of an endpoint. A view that the table does not have reads the global one, because a client map may be older or newer than
 * the table by one swap. An endpoint that it does not have is unknown, and may change at once.
 */
export function healthOf(table: HealthTable, row: number, view = 0): EndpointHealth {
  const { cells, endpoints, drainedFrom } = table
  const cell = unpackHealth(row < endpoints ? (cells[view * endpoints + row] ?? cells[row] ?? 0) : 0)
  if (drainedFrom === undefined || cell.drain === undefined || cell.drain.percent < drainedFrom) return cell
  return { ...cell, drain: { ...cell.drain, hasCohort: true } }
}

/** The cells of an endpoint, by view. */
export function healthInViews(table: HealthTable, row: number): readonly EndpointHealth[] {
  return Array.from({ length: countViews(table) }, (_, view) => healthOf(table, row, view))
}

/** The packed global cells of the first `count` endpoints, to find out whether any of them has changed. It is no copy. */
export function packedRows({ cells }: HealthTable, count: number): Uint32Array {
  return cells.subarray(0, count)
}

/** Whether any cell of any view passes a test. */
export function someHealth({ cells }: HealthTable, test: (cell: EndpointHealth) => boolean): boolean {
  return cells.some((word) => test(unpackHealth(word)))
}

/**
 * The round trip to an endpoint in microseconds; 0 if there is too little data. A view that the table does not have reads the global one.
 */
export function roundTripAt(table: HealthTable, view: number, row: number): number {
  return table.roundTrips[view * table.endpoints + row] ?? table.roundTrips[row] ?? 0
}

/** Writes one cell. Returns whether it has changed. */
export function setHealth({ cells, endpoints }: HealthTable, row: number, cell: EndpointHealth, view = 0): boolean {
  const at = view * endpoints + row
  const before = cells[at]
  cells[at] = packHealth(cell)
  return cells[at] !== before
}

/** Writes all views of an endpoint: what `change` makes of its cells in `from`. */
export function changeRow(
  table: HealthTable,
  row: number,
  change: (cell: EndpointHealth) => EndpointHealth,
  from: HealthTable = table,
): void {
  for (let at = row; at < table.cells.length; at += table.endpoints)
    table.cells[at] = packHealth(change(unpackHealth(from.cells[at]!)))
}

/** Gives all endpoints this cell in all views. Returns the table. */
export function fillHealth(table: HealthTable, cell: EndpointHealth): HealthTable {
  table.cells.fill(packHealth(cell))
  return table
}

/** A table with cells of its own, to try something out. It shares all else with the original. */
export function copyHealth(table: HealthTable): HealthTable {
  return { ...table, cells: table.cells.slice() }
}

/** Like `copyHealth`, but all clients read the global view. */
export function copyGlobalView(table: HealthTable): HealthTable {
  return { ...table, cells: table.cells.slice(0, table.endpoints) }
}

/** Like `copyHealth`, with what `change` makes of each cell. */
export function mapHealth(
  table: HealthTable,
  change: (cell: EndpointHealth, row: number) => EndpointHealth,
): HealthTable {
  const cells = table.cells.map((word, at) => {
    const cell = unpackHealth(word)
    const changed = change(cell, at % table.endpoints)
    return changed === cell ? word : packHealth(changed)
  })
  return { ...table, cells }
}

/** Where some rows of one view begin. */
interface Rows {
  readonly table: HealthTable
  readonly view: number
  readonly row: number
}

/** Copies the cells and round trips of `count` endpoints. */
export function copyRows(from: Rows, to: Rows, count = 1): void {
  const source = from.view * from.table.endpoints + from.row
  const target = to.view * to.table.endpoints + to.row
  for (let i = 0; i < count; i++) {
    to.table.cells[target + i] = from.table.cells[source + i]!
    to.table.roundTrips[target + i] = from.table.roundTrips[source + i]!
  }
}

/** Makes an endpoint unknown in all views, without round trips. */
export function clearRow({ cells, roundTrips, endpoints }: HealthTable, row: number): void {
  for (let at = row; row < endpoints && at < cells.length; at += endpoints) cells[at] = roundTrips[at] = 0
}

/** A number that is equal for two cells if they differ at most in their stability, which changes only the TTL. */
export function stateKey(cell: EndpointHealth): number {
  return packCondition(cell) | (packDrain(cell.drain) << 8)
}

/** Whether two cells differ at most in their stability. */
export function isSameState(a: EndpointHealth, b: EndpointHealth): boolean {
  return a === b || stateKey(a) === stateKey(b)
}

/**
 * Packs the health of an endpoint into 32 bits. 0 is an unknown endpoint that may change at once.
 *
 *   bits 0-7    the state with its marks: one of the ranges of `Code`
 *   bits 8-23   the stability, rounded down so that a TTL is never too long. All ones stand for that or more, and read as Infinity
 *   bits 24-31  the drain: 0 for none, its percentage, 100 more for a team's, or HOLD
 */
export function packHealth(cell: EndpointHealth): number {
  const seconds = Math.max(0, Math.min(FOREVER, Math.floor(cell.stability)))
  return (packCondition(cell) | (seconds << 8) | (packDrain(cell.drain) << 24)) >>> 0
}

/**
 * Unpacks the health of an endpoint from 32 bits. A table has few different values, so the last ones are kept, and reading allocates
 * nothing.
 */
export function unpackHealth(word: number): EndpointHealth {
  const slot = Math.imul(word, 0x9e3779b1) >>> 22
  return keptWords[slot] === word ? keptCells[slot]! : unpackAnew(word, slot)
}

function unpackAnew(word: number, slot: number): EndpointHealth {
  const seconds = (word >>> 8) & FOREVER
  const stability = seconds === FOREVER ? Number.POSITIVE_INFINITY : seconds
  const cell = { ...unpackCondition(word & 0xff), drain: unpackDrain(word >>> 24), stability }
  keptCells[slot] = cell
  keptWords[slot] = word
  return cell
}

/** The first code of each state. Its marks are the low bits. */
const Code = { unknown: 0x00, passive: 0x10, forcedUp: 0x12, forcedDown: 0x13, down: 0x20, up: 0x80 } as const
const FAILURES = [undefined, 'silence', 'error', 'life'] as const
const LIMITS: readonly (Limit | undefined)[] = [
  undefined,
  { reason: 'flapping', percent: 0 },
  ...RAMP_PERCENTS.map((percent) => ({ reason: 'warming', percent }) as const),
  ...RAMP_PERCENTS.map((percent) => ({ reason: 'recovering', percent }) as const),
  ...SHEDDING_PERCENTS.map((percent) => ({ reason: 'shedding', percent }) as const),
]
const FOREVER = 0xffff
const HOLD = 201

const keptWords = new Uint32Array(1024)
const keptCells = new Array<EndpointHealth>(keptWords.length).fill({ ...UNKNOWN, stability: 0 })

function packCondition(cell: EndpointHealth): number {
  if (cell.isForced) return cell.state === 'up' ? Code.forcedUp : Code.forcedDown
  switch (cell.state) {
    case 'up': {
      const limit = cell.limit === undefined ? 0 : packLimit(cell.limit)
      return Code.up | +cell.isRejoined | (+cell.isSharing << 1) | (+cell.isUnreached << 2) | (limit << 3)
    }
    case 'down': {
      const rank = +cell.isFlapping | (+cell.isDisputed << 1) | (+cell.isSilent << 2) | (+cell.isOutranked << 3)
      return Code.down | rank | (+cell.isFailoverPending << 4)
    }
    case 'passive':
      return Code.passive | +cell.isSteppingDown
    case 'unknown':
      return Code.unknown | +cell.isFlapping | (+cell.isStale << 1) | (FAILURES.indexOf(cell.failsWith) << 2)
  }
}

function packLimit({ reason, percent }: Limit): number {
  return LIMITS.findIndex((known) => known?.reason === reason && known.percent === percent)
}

function unpackCondition(code: number): EndpointHealth {
  const has = (bit: number): boolean => ((code >> bit) & 1) === 1
  if (code >= Code.up)
    return { ...UP, isRejoined: has(0), isSharing: has(1), isUnreached: has(2), limit: LIMITS[(code >> 3) & 0xf] }
  if (code >= Code.down) {
    const rank = { isFlapping: has(0), isDisputed: has(1), isSilent: has(2), isOutranked: has(3) }
    return { ...DOWN, ...rank, isFailoverPending: has(4) }
  }
  if (code >= Code.forcedUp) return code === Code.forcedUp ? FORCED_UP : FORCED_DOWN
  if (code >= Code.passive) return { ...PASSIVE, isSteppingDown: has(0) }
  return { ...UNKNOWN, isFlapping: has(0), isStale: has(1), failsWith: FAILURES[code >> 2] }
}

function packDrain(drain: Drain | undefined): number {
  if (drain === undefined) return 0
  return drain.owner === 'hold' ? HOLD : drain.percent + (drain.owner === 'team' ? 100 : 0)
}

function unpackDrain(code: number): Drain | undefined {
  if (code === 0) return undefined
  if (code === HOLD) return { owner: 'hold', percent: 100 }
  return code > 100 ? { owner: 'team', percent: code - 100 } : { owner: 'platform', percent: code }
}
