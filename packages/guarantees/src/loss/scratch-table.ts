import type { HealthTable } from '@windrose/steering'
import type { Dependants, ReachedPool } from './dependants.ts'

/** Gives the cell that the endpoint in a row has instead. It is called once for each view. */
export type CellChange = (cell: number, row: number, pool: ReachedPool) => number

/** A health table to try changes in. The real one lies on shared memory, and a whole copy for each question would be slow. */
export class ScratchTable {
  readonly #tables = new WeakMap<HealthTable, HealthTable>()

  /** The result has only the rows that these clients can get, and is valid until the next call. */
  write({ pools }: Dependants, health: HealthTable, change: CellChange): HealthTable {
    const scratch = this.#tables.get(health) ?? { ...health, cells: new Uint32Array(health.cells.length) }
    this.#tables.set(health, scratch)
    // A last resort may be a usual pool as well, and then counts as that.
    for (const reached of pools.toSorted((a, b) => Number(b.isLastResort) - Number(a.isLastResort))) {
      for (const { index } of reached.pool.endpoints) {
        for (let at = index; at < health.cells.length; at += health.endpoints) {
          scratch.cells[at] = change(health.cells[at]!, index, reached)
        }
      }
    }
    return scratch
  }
}
