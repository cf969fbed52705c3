import type { Watched } from '../verdicts/watched.ts'

type Endpoints = Watched['configuration']['endpoints']

/**
 * The cells that all servers of one revision have in common: those of the global view without the addresses of aliases. Resolvers
 * give each server other addresses, which is no disagreement. The verdict of the alias itself is among the cells.
 */
export function comparableCells({ configuration: { endpoints }, table: { health } }: Watched): Uint32Array {
  const rows = ROWS.get(endpoints) ?? comparableRows(endpoints)
  ROWS.set(endpoints, rows)
  return rows.length === health.endpoints
    ? health.cells.subarray(0, rows.length)
    : rows.map((row) => health.cells[row]!)
}

function comparableRows(endpoints: Endpoints): Uint32Array {
  return Uint32Array.from(endpoints.keys()).filter((row) => endpoints[row]!.endpoint.addressOf === undefined)
}

/** Kept, because there may be a hundred thousand endpoints. */
const ROWS = new WeakMap<Endpoints, Uint32Array>()
