import { type Check, type LoadField, leavesOf } from '@windrose/health'
import type { Service } from '@windrose/steering'
import { type Compilation, isKnownEntry, isLeftOut, reportAtKey, reportError } from '../compilation.ts'
import type { Configuration, LoadReporting, Site, SiteCapacity } from '../configuration.ts'
import { suggest } from '../problems/hint.ts'
import type { CapacitySettings, LoadSourceSettings } from '../schema/site.ts'
import type { Inventory } from './compile-pools.ts'

/**
 * Compiles a site's capacity. The endpoints that report its load are added when all services are known: see `findLoadTargets`.
 */
export function compileCapacity(
  compilation: Compilation,
  site: string,
  { value, max_utilization: maxUtilization, unit, source }: CapacitySettings,
): SiteCapacity {
  const path = ['sites', site, 'capacity']
  if (source === 'queries') {
    if (unit !== undefined && unit !== COUNTED_UNIT) {
      const hint = 'name the check that reports the load: source: { check: NAME, header: X-Load }'
      reportError(compilation, [...path, 'unit'], `queries are counted, not ${unit}`, hint)
    }
    return { value, maxUtilization, unit: COUNTED_UNIT }
  }
  const field = compileField(compilation, [...path, 'source'], source)
  refuseBadCheck(compilation, [...path, 'source', 'check'], source.check, field)
  const intervalMs = 0
  const reported: LoadReporting = { check: source.check, field, combine: source.combine, intervalMs, targets: [] }
  return { value, maxUtilization, unit: unit ?? source.header ?? source.json ?? source.metric ?? '', reported }
}

function compileField(compilation: Compilation, path: string[], source: LoadSourceSettings): LoadField {
  const { header, json, metric, labels } = source
  const given = Object.entries({ header, json, metric }).filter(([, value]) => value !== undefined)
  const hint = 'for example { check: NAME, header: X-Load }'
  if (given.length === 0) {
    reportError(compilation, path, 'expected "header", "json" or "metric": where in the response the load is', hint)
  }
  for (const [key] of given.slice(1)) {
    const message = `the load has one source, and "${given[0]![0]}" is given`
    reportAtKey(compilation, { severity: 'error', path: [...path, key], message })
  }
  if (labels !== undefined && metric === undefined) {
    reportAtKey(compilation, {
      severity: 'error',
      path: [...path, 'labels'],
      message: '"labels" are those of "metric"',
    })
  }
  if (header !== undefined) return { in: 'header', name: header }
  if (json !== undefined) return { in: 'json', pointer: json }
  return { in: 'metric', name: metric ?? '', labels: labels ?? {} }
}

function refuseBadCheck(compilation: Compilation, path: string[], name: string, field: LoadField): void {
  if (isLeftOut(compilation, 'checks', name)) return
  const { checks } = compilation.settings
  if (!isKnownEntry(compilation, 'checks', name)) {
    const isHttp = (): string[] => Object.keys(checks).filter((each) => HTTP_TYPES.includes(checks[each]!.type))
    const hint = suggest(name, isHttp, 'give it an entry in "checks"')
    reportError(compilation, path, `there is no check "${name}"`, hint)
    return
  }
  const { type, method } = checks[name]!
  if (!HTTP_TYPES.includes(type)) {
    const hint = 'add a check that fetches the load: { type: http, path: /load }'
    reportError(compilation, path, `"${name}" is a ${type} check: only http and https checks read a load`, hint)
  } else if (method === 'HEAD' && field.in !== 'header') {
    reportError(compilation, path, `"${name}" uses HEAD, so there is no body to read`, 'use "header", or GET')
  }
}

/** The sites, with the probe targets that report their load. */
export function findLoadTargets(
  compilation: Compilation,
  inventory: Inventory,
  { services, joinRules }: Pick<Configuration, 'services' | 'joinRules'>,
): readonly Site[] {
  return inventory.sites.map((site, index): Site => {
    const { capacity } = site
    if (capacity?.reported === undefined) return site
    const { reported } = capacity
    const ids = new Set(inventory.endpoints.flatMap((endpoint) => (endpoint.site === index ? endpoint.targets : [])))
    const found = [...ids]
      .map((id) => inventory.probeTargets.get(id)!)
      .filter(({ check }) => check.name === reported.check)
    const isBlamed = !compilation.problems.some(({ severity }) => severity === 'error')
    const awaitsSources = ({ index: service, pools }: Service): boolean =>
      pools.some((pool) => pool.site === index && pool.endpoints.length === 0 && pool.nested === undefined) &&
      leavesOf(joinRules[service]!.rule).some(({ check }) => check === reported.check)
    if (found.length === 0 && isBlamed && !services.some(awaitsSources)) {
      const message = `no endpoint at ${site.name} is checked by "${reported.check}"`
      const hint = `add it to the checks of a service there; { check: ${reported.check}, observe: on } reads the load without affecting health`
      reportError(compilation, ['sites', site.name, 'capacity', 'source', 'check'], message, hint)
    }
    const intervalMs =
      (found[0]?.check ?? inventory.checks.find(({ name }) => name === reported.check))?.intervalMs ?? 0
    const targets = found.map(({ id, family }) => ({ id, family }))
    return { ...site, capacity: { ...capacity, reported: { ...reported, intervalMs, targets } } }
  })
}

const HTTP_TYPES: readonly Check['type'][] = ['http', 'https']
/** The unit of a capacity without a load report. */
const COUNTED_UNIT = 'queries'
