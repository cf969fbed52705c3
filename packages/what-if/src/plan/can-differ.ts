import type { Pool, Service } from '@windrose/steering'
import type { Side } from '../side.ts'

/** Whether any client may get another answer from `is` than from `was`. If not, there is no need to simulate them. */
export function canDiffer(before: Side, was: Service, after: Side, is: Service): boolean {
  const [one, other] = [before.snapshot, after.snapshot]
  if (one.maps[was.clientMap] !== other.maps[is.clientMap]) return true
  if (is.capacity === true && one.shares !== other.shares) return true
  return fingerprint(before, was) !== fingerprint(after, is)
}

/** All that a decision reads of a service, with verdicts in place of the indexes, which other services shift. */
function fingerprint(side: Side, { index: _, clientMap: __, pools, ...service }: Service): string {
  const { cells, endpoints: rowLength, vantages } = side.snapshot.health
  const cellsOf = (index: number): number[] =>
    Array.from({ length: vantages.length + 1 }, (_cell, view) => cells[view * rowLength + index]!)
  const printPool = ({ endpoints, nested, ...pool }: Pool): unknown => [
    pool,
    nested && [nested.weight, fingerprint(side, nested.service)],
    endpoints.map(({ index, target: _target, addressOf, ...endpoint }) => [endpoint, addressOf?.id, cellsOf(index)]),
  ]
  return JSON.stringify([service, vantages, pools.map(printPool)])
}
