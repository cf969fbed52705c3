import type { LoadFigure } from '@windrose/health'
import { maxOf } from '@windrose/system'

/** An endpoint whose check reads the load. */
export interface LoadTarget {
  readonly id: string
  readonly family: string
}

/** One peer's report on a target. */
export interface LoadReport {
  readonly isDown: boolean
  readonly load?: LoadFigure | undefined
}

/**
 * Computes a site's load from what peers read at its endpoints. Of several peers the median counts, because each reads at
 * a slightly different time. Endpoints that are down are left out; those that are up but report nothing count with the average of
 * the others.
 *
 * IPv4 and IPv6 endpoints are combined separately, and the larger result counts, because most machines have an address of each
 * family.
 */
export function computeSiteLoad(
  combine: 'sum' | 'mean' | 'max',
  targets: readonly LoadTarget[],
  reportsOf: (target: string) => readonly LoadReport[],
): LoadFigure {
  const families = new Map<string, { readonly figures: number[]; silent: number }>()
  const problems: string[] = []
  for (const { id, family } of targets) {
    const known = families.getOrInsert(family, { figures: [], silent: 0 })
    const reports = reportsOf(id)
    const figures = reports.flatMap(({ load }) => (load !== undefined && 'figure' in load ? [load.figure] : []))
    if (figures.length > 0) known.figures.push(median(figures))
    else if (reports.length === 0 || reports.some(({ isDown }) => !isDown)) {
      known.silent++
      for (const { load } of reports) if (load !== undefined && 'problem' in load) problems.push(load.problem)
    }
  }
  const loads = [...families.values()].flatMap(({ figures, silent }) => {
    if (figures.length === 0) return []
    const sum = figures.reduce((total, figure) => total + figure, 0)
    if (combine === 'max') return [maxOf(figures)]
    return [combine === 'mean' ? sum / figures.length : (sum / figures.length) * (figures.length + silent)]
  })
  return loads.length > 0 ? { figure: maxOf(loads) } : { problem: problems[0] ?? 'no endpoint reports it' }
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[(values.length - 1) >> 1]!
}
