import type { EndpointHealth, HealthTable } from '@windrose/steering'
import { changeRow, copyHealth } from '@windrose/steering'
import type { Dependants, ReachedPool } from './dependants.ts'

/** Gives the cell that the endpoint in a row has instead. It is called once for each view. */
export type CellChange = (cell: EndpointHealth, row: number, pool: ReachedPool) => EndpointHealth

/** A health table to try changes in. The real one lies on shared memory, and a whole copy for each question would be slow. */
export class ScratchTable {
  readonly #tables = new WeakMap<HealthTable, HealthTable>()

  /**
   * Writes changed cells into the scratch table. The result has only the rows that these clients can get, and is valid until the next call.
   */
  write({ pools }: Dependants, health: HealthTable, change: CellChange): HealthTable {
    const scratch = this.#tables.getOrInsertComputed(health, () => copyHealth(health))
    // A last resort may be a usual pool as well, and then counts as that.
    for (const reached of pools.toSorted((a, b) => Number(b.isLastResort) - Number(a.isLastResort))) {
      for (const { index } of reached.pool.endpoints)
        changeRow(scratch, index, (cell) => change(cell, index, reached), health)
    }
    return scratch
  }
}
