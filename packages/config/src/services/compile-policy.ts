import type { AreaTable, Database } from '@windrose/geo'
import type { DrawKind, Step } from '@windrose/steering'
import { type Compilation, reportError } from '../compilation.ts'
import type { Site } from '../configuration.ts'
import type { Distance } from '../schema/geo.ts'
import type { StepOptions, StepSettings } from '../schema/policy.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { valueAt } from '../yaml/source-document.ts'
import { compileGeoStep, type NamedArea } from './compile-geo-step.ts'
import { compileTiers, type NamedPools, poolAt } from './compile-tiers.ts'
import { findNeighbours } from './find-neighbours.ts'

/** A service's policy: its steps, and the bias of each site for steps that choose the nearest. */
export interface CompiledPolicy {
  readonly steps: readonly Step[]
  /** By site name. */
  readonly bias: Readonly<Record<string, number>>
  /** What the steps define about how distance is measured. */
  readonly distances?: readonly Distance[]
  /** Whether failed pools stay drained until an operator ends that. */
  readonly manualFailback: boolean
  /** The area tables of the `geo` steps, by the steps' `table`. */
  readonly areas: readonly AreaTable[]
  /** The areas that the steps name, with their positions in the file. */
  readonly namedAreas: readonly NamedArea[]
}

/** A service whose policy is being compiled. */
interface PolicySource {
  readonly service: string
  readonly pools: NamedPools
  readonly sites: readonly Site[]
  readonly policy: readonly StepSettings[]
  /** The databases that locate clients; undefined if they could not be opened. */
  readonly databases: readonly Database[] | undefined
}

/** Compiles the policy of a service, and reports its problems. */
export function compilePolicy(compilation: Compilation, source: PolicySource): CompiledPolicy {
  const compiled: MutablePolicy = { bias: {}, manualFailback: false, areas: [], namedAreas: [] }
  const path = ['services', source.service, 'policy']
  const steps = compileSteps(compilation, { source, compiled, policy: source.policy, path })
  return { ...compiled, steps }
}

interface StepsSource {
  readonly source: PolicySource
  readonly compiled: MutablePolicy
  readonly policy: readonly StepSettings[]
  readonly path: DocumentPath
}

/** Compiles the steps of a service, or of one of its areas. */
function compileSteps(compilation: Compilation, { source, compiled, policy, path }: StepsSource): readonly Step[] {
  let before: Step['kind'] | undefined
  return policy.map((settings, i) => {
    const options: StepOptions = typeof settings === 'string' ? {} : settings
    const kind = typeof settings === 'string' ? settings : (Object.keys(settings)[0] as keyof StepOptions)
    const position = stepPath(compilation, path, i)
    refuseUseless(compilation, kind, { before, path: position })
    // With a tolerance, the next step chooses among neighbours.
    before = options.nearest?.tolerance === undefined ? kind : undefined
    return compileStep(compilation, kind, { source, options, path: position, compiled })
  })
}

interface MutablePolicy {
  readonly areas: AreaTable[]
  readonly namedAreas: NamedArea[]
  bias: CompiledPolicy['bias']
  distances?: readonly Distance[]
  manualFailback: boolean
}

interface StepSource {
  readonly source: PolicySource
  readonly options: StepOptions
  readonly path: DocumentPath
  readonly compiled: MutablePolicy
}

function compileStep(
  compilation: Compilation,
  kind: Step['kind'],
  { source, options, path, compiled }: StepSource,
): Step {
  switch (kind) {
    case 'failover': {
      const { tiers, failback, trickle = 0 } = options.failover ?? {}
      // A pool is drained for all clients, whichever step chose it.
      compiled.manualFailback ||= failback === 'manual'
      const listed =
        tiers === undefined
          ? source.pools.map((_, i) => [i])
          : compileTiers(compilation, source.pools, { tiers, path: tiersPath(compilation, path) })
      return { kind, tiers: listed, trickle }
    }
    case 'nearest': {
      const { distance, bias = {}, tolerance } = options.nearest ?? {}
      if (distance) compiled.distances = [...(compiled.distances ?? []), distance]
      addBias(compilation, bias, { source, compiled, path: [...path, 'nearest', 'bias'] })
      if (tolerance === undefined) return { kind }
      const indexes = source.pools.map(({ siteName }) => source.sites.findIndex(({ name }) => name === siteName))
      const neighbours = findNeighbours(source.sites, indexes, tolerance)
      return neighbours.length === 0 ? { kind } : { kind, neighbours }
    }
    case 'latency': {
      const { tolerance = 10, tolerance_percent = 10 } = options.latency ?? {}
      return { kind, tolerance: { milliseconds: tolerance, percent: tolerance_percent } }
    }
    case 'geo': {
      const step = compileGeoStep(compilation, {
        pools: source.pools,
        databases: source.databases,
        settings: options.geo!,
        path: [...path, 'geo'],
        compileSteps: (policy, position) => compileSteps(compilation, { source, compiled, policy, path: position }),
      })
      for (const area of step.written) compiled.namedAreas.push(area)
      return { kind, table: compiled.areas.push(step.table) - 1, areas: step.areas }
    }
    default:
      return { kind }
  }
}

interface BiasSource {
  readonly source: PolicySource
  readonly compiled: MutablePolicy
  readonly path: DocumentPath
}

/** A client's class has one order of sites, so a bias applies to all steps. */
function addBias(compilation: Compilation, bias: CompiledPolicy['bias'], { source, compiled, path }: BiasSource): void {
  for (const [site, value] of Object.entries(bias)) {
    poolAt(compilation, source.pools, site, [...path, site])
    const other = compiled.bias[site]
    if (other !== undefined && other !== value) {
      const message = `"${site}" has a bias of ${other} in another step`
      reportError(compilation, [...path, site], message, 'a service has one bias for a site')
    }
  }
  compiled.bias = { ...compiled.bias, ...bias }
}

/** Refuses steps without effect: after a draw, or after a step that leaves one pool in each tier. */
function refuseUseless(
  compilation: Compilation,
  kind: Step['kind'],
  { before, path }: { before: Step['kind'] | undefined; path: DocumentPath },
): void {
  if (before === undefined) return
  if (isDraw(before)) reportError(compilation, path, `nothing can follow "${before}"`, 'make it the last step')
  else if (before === 'nearest' && !isDraw(kind)) {
    reportError(compilation, path, `"${kind}" has no effect after "nearest"`, 'nearest leaves one pool at a time')
  }
}

/** Whether a step draws the addresses of an answer, which ends a policy. */
export function isDraw(kind: Step['kind']): kind is DrawKind {
  return kind === 'weighted' || kind === 'consistent' || kind === 'round_robin' || kind === 'all'
}

/** The tiers of a `failover` may be its whole value. */
function tiersPath(compilation: Compilation, path: DocumentPath): DocumentPath {
  const failover = [...path, 'failover']
  return Array.isArray(valueAt(compilation.document, failover)) ? failover : [...failover, 'tiers']
}

/** A policy of one step may be written without a list. */
function stepPath(compilation: Compilation, path: DocumentPath, step: number): DocumentPath {
  return Array.isArray(valueAt(compilation.document, path)) ? [...path, step] : path
}
