import type { Configuration } from '@windrose/config'
import {
  clearRow,
  copyRows,
  createHealthTable,
  createSiteShares,
  type HealthTable,
  type SiteShares,
} from '@windrose/steering'

/** The part of the served data that keeps changing: verdicts, and the epoch of each service. It is in shared memory. */
export interface Table {
  readonly health: HealthTable
  /** The epoch of each service, which moves when its answers may have changed. */
  readonly epochs: Int32Array
  /** The shares of clients that full sites keep and take. */
  readonly shares: SiteShares
}

/** A table in which every endpoint is unknown. */
export function createTable({
  endpoints,
  services,
  sites,
  health,
}: Pick<Configuration, 'endpoints' | 'services' | 'sites' | 'health'>): Table {
  return {
    health: {
      ...createHealthTable(endpoints.length, viewVantages(health), SharedArrayBuffer),
      seenAt: new Float64Array(new SharedArrayBuffer(8)),
    },
    epochs: new Int32Array(new SharedArrayBuffer(services.length * 4)),
    shares: createSiteShares(sites.length),
  }
}

/** Creates the table for the same configuration with other endpoints. `changed` rows are unknown; the others are copied. */
export function renewRows(
  table: Table,
  configuration: Parameters<typeof createTable>[0],
  changed: Iterable<number>,
): Table {
  const { health: before } = table
  const { health } = createTable(configuration)
  const rows = Math.min(before.endpoints, health.endpoints)
  for (let view = 0; view <= health.vantages.length; view++)
    copyRows({ table: before, view, row: 0 }, { table: health, view, row: 0 }, rows)
  for (const row of changed) clearRow(health, row)
  health.changesAt.set(before.changesAt.subarray(0, rows))
  return { ...table, health: before.seenAt === undefined ? health : { ...health, seenAt: before.seenAt } }
}

/** A table that keeps giving the answers of this moment. */
export function copyTable({ health, epochs, shares }: Table): Table {
  const { cells, changesAt, roundTrips, seenAt } = health
  const copied = { cells: cells.slice(), changesAt: changesAt.slice(), roundTrips: roundTrips.slice() }
  return {
    health: { ...health, ...copied, ...(seenAt && { seenAt: seenAt.slice() }) },
    epochs: epochs.slice(),
    shares: { keeps: shares.keeps.slice(), takes: shares.takes.slice() },
  }
}

/** The vantages whose views are rows of the table, after the global one. */
export function viewVantages({
  views,
  vantages,
}: Pick<Configuration['health'], 'views' | 'vantages'>): readonly string[] {
  return views === 'off' ? [] : vantages.map(({ name }) => name)
}
