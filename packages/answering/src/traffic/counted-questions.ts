import { formatName, formatRcode, formatRtype } from '@windrose/dns'
import { Counter, type Snapshot, TYPE_CELLS } from '@windrose/nameserver'
import { APEX, nodeName, openZones } from '@windrose/zone'
import type { CellLayout } from '../supervisor/thread-cells.ts'

/** Exact numbers of queries since the start, without those that are 0. Clients cannot add a key. */
export type CountedQuestions = Readonly<Record<'services' | 'zones' | 'types' | 'rcodes', ReadonlyMap<string, number>>>

type Asked = Pick<Snapshot, 'services' | 'zones' | 'epochs'>

/** The cells of `countQuestionCells`. */
export const QUESTION_LAYOUT: CellLayout<Asked> = {
  isSame: (a, b) => a.epochs === b.epochs && a.zones === b.zones,
  // The space keeps a service apart from a zone of the same name.
  names: ({ services, zones }) => [...services.map(({ name }) => `service ${name}`), ...apexesOf(zones)],
}

/** Gives the counts of queries their names. `questions` and `counters` are the sums of all threads. */
export function labelQuestionCells(snapshot: Asked, questions: Float64Array, counters: Float64Array): CountedQuestions {
  const { services, zones } = snapshot
  const apexes = apexesOf(zones)
  const rcodes = sumBy(counters.subarray(Counter.rcodes, Counter.rcodes + 16), formatRcode)
  if (counters[Counter.badvers]! > 0) rcodes.set('BADVERS', counters[Counter.badvers]!)
  if (counters[Counter.badcookie]! > 0) rcodes.set('BADCOOKIE', counters[Counter.badcookie]!)
  return {
    services: sumBy(questions.subarray(0, services.length), (cell) => services[cell]!.name),
    zones: sumBy(questions.subarray(services.length), (cell) => apexes[cell]!),
    types: sumBy(counters.subarray(Counter.types, Counter.types + TYPE_CELLS), nameType),
    rcodes,
  }
}

function sumBy(cells: Float64Array, name: (cell: number) => string): Map<string, number> {
  const sums = new Map<string, number>()
  cells.forEach((count, cell) => {
    if (count > 0) sums.set(name(cell), (sums.get(name(cell)) ?? 0) + count)
  })
  return sums
}

/** The label of a type. Types without a name are all `b`. */
function nameType(rtype: number): string {
  const name = formatRtype(rtype)
  return name.startsWith('TYPE') ? 'other' : name
}

const apexes = new WeakMap<Asked['zones'], readonly string[]>()

function apexesOf(zones: Asked['zones']): readonly string[] {
  const names = apexes.getOrInsertComputed(zones, () =>
    Array.from(openZones(zones), (image) => formatName(nodeName(image, APEX)).toLowerCase()),
  )
  return names
}
