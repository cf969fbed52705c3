/** The meaning of cells that count by the numbering of a snapshot. */
export interface CellLayout<Counted> {
  /** Whether two snapshots have the same cells. */
  readonly isSame: (a: Counted, b: Counted) => boolean
  /** A name for each cell, which stays the same over reloads; empty for a cell that is not used. */
  readonly names: (snapshot: Counted) => readonly string[]
}

/**
 * What one thread has counted since the start.
 *
 * The cells belong to one configuration. A new configuration gets new cells. The old ones are still read as long as the thread may
 * count in them.
 */
export class ThreadCells<Counted> {
  readonly #layout: CellLayout<Counted>
  #snapshot: Counted | undefined
  #names: readonly string[] = []
  #cells: Float64Array = new Float64Array()
  /** Sums of cells that are no longer used, in the layout of the current ones. */
  #before: Float64Array = new Float64Array()
  /** Old cells that the thread uses until it takes version `until`, with the position of each in the current layout. */
  #left: { readonly cells: Float64Array; readonly places: Int32Array; readonly until: number }[] = []

  constructor(layout: CellLayout<Counted>) {
    this.#layout = layout
  }

  /** The cells for this snapshot, used from this version on. */
  cellsOf(snapshot: Counted, version: number): Float64Array {
    const isSame = this.#snapshot !== undefined && this.#layout.isSame(this.#snapshot, snapshot)
    this.#snapshot = snapshot
    if (isSame) return this.#cells
    const old = this.#names
    this.#names = this.#layout.names(snapshot)
    const places = placesIn(this.#names, old)
    const { length } = this.#names
    this.#left = this.#left.map((left) => ({ ...left, places: left.places.map((at) => (at < 0 ? at : places[at]!)) }))
    this.#left.push({ cells: this.#cells, places, until: version })
    this.#before = addTo(new Float64Array(length), this.#before, places)
    this.#cells = new Float64Array(new SharedArrayBuffer(length * 8))
    return this.#cells
  }

  /** The counts in the layout of the latest snapshot. `taken` is the version that the thread now uses. */
  read(taken: number): Float64Array {
    for (const { cells, places, until } of this.#left) if (until <= taken) addTo(this.#before, cells, places)
    this.#left = this.#left.filter(({ until }) => until > taken)
    const sums = this.#before.map((before, i) => before + this.#cells[i]!)
    for (const { cells, places } of this.#left) addTo(sums, cells, places)
    return sums
  }
}

/** Adds each value at its new position, if it has one. */
function addTo(sums: Float64Array, values: Float64Array, places: Int32Array): Float64Array {
  for (let i = 0; i < values.length; i++) if (places[i]! >= 0) sums[places[i]!]! += values[i]!
  return sums
}

/** The position of each old cell in the new layout, or -1 if it no longer exists. */
function placesIn(names: readonly string[], old: readonly string[]): Int32Array {
  if (old.length === 0) return new Int32Array()
  const cells = new Map(names.map((name, cell) => [name, cell]))
  return Int32Array.from(old, (name) => (name === '' ? -1 : (cells.get(name) ?? -1)))
}
