import type { Check, ProbeTarget } from '@windrose/health'
import { formatDuration } from '@windrose/text'
import { type Compilation, reportFinding, reportMistake } from '../compilation.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { scalarSource } from '../yaml/source-document.ts'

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
    const message = `${targets} endpoints, each every ${formatDuration(intervalMs)}, are ${round(due)} probes per second: some will be skipped`
    const hint = `at least ${Math.ceil(due)}, or an interval of ${formatDuration(Math.ceil((targets / maxRate) * 1000))}`
    reportFinding(compilation, { severity: 'warning', path: ['checks', name, 'max_rate'], message, hint })
  }
}

function round(value: number): string {
  return String(Number(value.toPrecision(3)))
}

/** Refuses `4.000`, which is four thousand in much of the world, and four in YAML. */
export function refuseGroupedDigits(compilation: Compilation): void {
  const capacities = Object.keys(compilation.settings.sites).flatMap((site) => [
    ['sites', site, 'capacity'],
    ['sites', site, 'capacity', 'value'],
  ])
  for (const path of [...capacities, ...COUNTS]) {
    const text = scalarSource(compilation.document, path)
    if (text === undefined || !/^[1-9]\d{0,2}\.\d{3}$/.test(text)) continue
    const hint = `write ${text.replace('.', '')} without a separator, or ${Number(text)} if you mean that`
    if (`${Number(text)}` !== text) reportMistake(compilation, { path, message: `${text} is ${Number(text)}`, hint })
  }
}

const COUNTS: readonly DocumentPath[] = [
  ['server', 'rate_limit', 'octets'],
  ['server', 'tcp', 'max_connections'],
  ['server', 'query_log', 'one_in'],
]
