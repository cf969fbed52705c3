import { type Exception, isException, type Line, type Ruling } from './ruling.ts'

interface Count {
  judged: number
  excused: number
}

interface Row {
  readonly all: Count
  readonly duringFaults: Count
  readonly exceptions: Map<Exception, number>
}

/** Counts how often each promise was judged, and how often an exception excused it. A judge that never judges finds nothing. */
export class PromiseCoverage {
  readonly #rows = new Map<string, Row>()

  count(promise: Line, ruling: Ruling, isDuringFault: boolean): void {
    const row = this.#rows.getOrInsertComputed(promise, () => ({
      all: newCount(),
      duringFaults: newCount(),
      exceptions: new Map(),
    }))
    const outcome = isException(ruling) ? 'excused' : 'judged'
    row.all[outcome]++
    if (isDuringFault) row.duringFaults[outcome]++
    if (isException(ruling)) row.exceptions.set(ruling, (row.exceptions.get(ruling) ?? 0) + 1)
  }

  /** The number of samples in which a promise was judged. */
  judged(promise: string): number {
    return this.#rows.get(promise)?.all.judged ?? 0
  }

  /** A table with one line for each promise. */
  format(): string {
    const line = (promise: string, figures: readonly (string | number)[], rest: string): string =>
      `${promise.padEnd(18)}${figures.map((figure) => `${figure}`.padStart(11)).join('')}  ${rest}`.trimEnd()
    const lines = [...this.#rows]
      .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
      .map(([promise, { all, duringFaults, exceptions }]) => {
        const used = [...exceptions].sort(([, a], [, b]) => b - a).map(([id, count]) => `${id}: ${count}`)
        return line(promise, [all.judged, all.excused, formatShare(all), formatShare(duringFaults)], used.join(', '))
      })
    return [line('promise', ['judged', 'excused', 'share', 'in faults'], 'exceptions'), ...lines].join('\n')
  }
}

function newCount(): Count {
  return { judged: 0, excused: 0 }
}

function formatShare({ judged, excused }: Count): string {
  return judged + excused === 0 ? '-' : `${Math.floor((100 * judged) / (judged + excused))} %`
}
