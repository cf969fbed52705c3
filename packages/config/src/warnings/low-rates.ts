import type { Check, ProbeTarget } from '@windrose/health'
import { printDuration } from '@windrose/text'
import { type Compilation, report } from '../compilation.ts'

/** Warns of checks whose `max_rate` is too low to probe all endpoints at their interval. */
export function warnOfLowRates(
  compilation: Compilation,
  checks: readonly Check[],
  probeTargets: readonly ProbeTarget[],
): void {
  for (const { name, maxRate, intervalMs } of checks) {
    if (maxRate === undefined) continue
    const targets = probeTargets.filter(({ check }) => check.name === name).length
    const due = (targets / intervalMs) * 1000
    if (due <= maxRate) continue
    const message = `${targets} endpoints, each every ${printDuration(intervalMs)}, are ${round(due)} probes per second: some will be skipped`
    const hint = `at least ${Math.ceil(due)}, or an interval of ${printDuration(Math.ceil((targets / maxRate) * 1000))}`
    report(compilation, { severity: 'warning', path: ['checks', name, 'max_rate'], message, hint })
  }
}

function round(value: number): string {
  return String(Number(value.toPrecision(3)))
}
