import type { Watched } from '../verdicts/watched.ts'

type Endpoints = Watched['configuration']['endpoints']

/**
 * The cells that all servers of one revision have in common: those of the global view without the addresses of aliases. Resolvers
 * give each server other addresses, which is no disagreement. The verdict of the alias itself is among the cells.
 * Endpoints of sources are left out too: their rows depend on the order in which they came.
 */
export function comparableCells({ configuration: { endpoints }, table: { health } }: Watched): Uint32Array {
  const rows = ROWS.get(endpoints) ?? comparableRows(endpoints)
  ROWS.set(endpoints, rows)
  return rows.length === health.endpoints
    ? health.cells.subarray(0, rows.length)
    : rows.map((row) => health.cells[row]!)
}

function comparableRows(endpoints: Endpoints): Uint32Array {
  return Uint32Array.from(endpoints.keys()).filter((row) => {
    const { addressOf, source } = endpoints[row]!.endpoint
    return addressOf === undefined && source === undefined
  })
}

/** Kept, because there may be a hundred thousand endpoints. */
const ROWS = new WeakMap<Endpoints, Uint32Array>()
