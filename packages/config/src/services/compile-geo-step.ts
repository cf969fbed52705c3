import {
  type AreaMatcher,
  type AreaRule,
  type AreaTable,
  areaProblem,
  type Database,
  formatMatcher,
  matcherKey,
  readAreaKey,
} from '@windrose/geo'
import type { GeoArea, Step } from '@windrose/steering'
import { formatFirst } from '@windrose/text'
import { type Compilation, reportAtKey, reportFinding } from '../compilation.ts'
import { embeddingProblem } from '../geo/embedding-prefix.ts'
import { listAreaGroups, membersOfArea } from '../geo/named-areas.ts'
import { suggest } from '../problems/hint.ts'
import type { GeoAreaSettings, GeoStepSettings } from '../schema/geo-step.ts'
import type { StepSettings } from '../schema/policy.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { entriesInOrder, positionOf, valueAt } from '../yaml/source-document.ts'
import { compileTiers, type NamedPools } from './compile-tiers.ts'

/** A `geo` step that is being compiled. */
interface GeoStepSource {
  readonly pools: NamedPools
  readonly databases: readonly Database[] | undefined
  readonly settings: GeoStepSettings<StepSettings>
  readonly path: DocumentPath
  /** Compiles the steps of an area. */
  readonly compileSteps: (policy: readonly StepSettings[], path: DocumentPath) => readonly Step[]
}

/** What the clients of each area get, and which clients are in each area. */
interface CompiledGeoStep {
  /** The first one is the default area, for clients that no other area contains. */
  readonly areas: readonly GeoArea[]
  readonly table: AreaTable
  readonly written: readonly NamedArea[]
}

/** An area that a key of `areas` names, and the position of the key. */
export interface NamedArea {
  readonly of: AreaMatcher
  /** The name of the area in the step. */
  readonly label: string
  readonly path: DocumentPath
  /** Whether it only lists sites: it has no fence and no steps of its own. */
  readonly isList: boolean
  /** The area of the step that it was merged into, if its label is the first there. */
  readonly heads?: GeoArea
}

/**
 * Compiles the areas of a step. Areas whose clients get the same are merged into one: only then can their prefixes merge into one
 * ECS scope.
 *
 * Refused: a missing `default`, an invalid area, an area that is listed twice in any spelling, sites without a pool, a fence
 * without sites, and areas that no database can recognise.
 */
export function compileGeoStep(compilation: Compilation, source: GeoStepSource): CompiledGeoStep {
  const path = [...source.path, 'areas']
  const entries = entriesInOrder(compilation.document, path, source.settings.areas).flatMap(([key, area]) => {
    const position = [...path, key]
    const gets = compileArea(compilation, area, { source, path: position })
    if (area.isRefused) {
      const message =
        'resolvers may keep "nodata" for all their clients (RFC 7871 section 7.4), so others lose the address too'
      const hint = 'send these clients to a pool of their own, such as [blocked], and set "fence: on" beside "areas"'
      reportFinding(compilation, { severity: 'warning', path: position, message, hint })
    }
    const members = membersOfArea(compilation.settings, key)
    if (members === undefined) {
      const of = readMatcher(compilation, key, { source, path: position })
      return [{ of, gets, path: position, label: of === undefined || of === 'default' ? 'default' : formatMatcher(of) }]
    }
    for (const of of members) refuseUnknowable(compilation, of, { source, path: position })
    return members.map((of): WrittenArea => ({ of, gets, path: position, label: key, isMember: true }))
  })
  const written = withoutOverruled(entries)
  refuseTwice(compilation, written)
  const fallback = written.find(({ of }) => of === 'default')
  if (fallback === undefined) {
    const message = 'needs the area "default": clients in none of the other areas would get no answer'
    reportAtKey(compilation, { severity: 'error', path, message, hint: 'default: [SITE, ...]' })
    return { areas: [{ label: 'default', tiers: [], fence: false }], table: [], written: [] }
  }
  return mergeAreas([fallback, ...written.filter((area) => area !== fallback)])
}

/** What the clients of an area get. */
type AreaAnswer = Omit<GeoArea, 'label'>

interface WrittenArea {
  /** Undefined if the key is invalid. */
  readonly of: AreaMatcher | 'default' | undefined
  readonly gets: AreaAnswer
  readonly path: DocumentPath
  /** The name of the area in the step. */
  readonly label: string
  /** Whether the area comes from a name of `geo.areas`. */
  readonly isMember?: true
}

interface AreaSource {
  readonly source: GeoStepSource
  readonly path: DocumentPath
}

function readMatcher(compilation: Compilation, key: string, { source, path }: AreaSource): WrittenArea['of'] {
  const read = readAreaKey(key)
  switch (read.kind) {
    case 'default':
      return 'default'
    case 'wrong': {
      const groups = (): string[] => Object.keys(listAreaGroups(compilation.settings))
      // "EE" means Estonia, although it is near to "eea".
      const hint = read.hint.startsWith('did you mean') ? read.hint : suggest(key, groups, read.hint)
      reportAtKey(compilation, { severity: 'error', path, message: read.message, hint })
      return undefined
    }
    case 'clients': {
      if (read.hostBitsSet === true) {
        const message = `${key} has bits set beyond its length: taken as ${formatMatcher(read.of)}`
        reportAtKey(compilation, { severity: 'warning', path, message })
      }
      refuseUnknowable(compilation, read.of, { source, path })
      return read.of
    }
  }
}

/** Refuses an area that can never have a client. */
function refuseUnknowable(compilation: Compilation, of: AreaMatcher, { source, path }: AreaSource): void {
  const unknown = source.databases === undefined ? undefined : areaProblem(of, source.databases)
  const problem = of.kind === 'prefix' ? embeddingProblem(of.prefix) : unknown
  if (problem !== undefined) reportAtKey(compilation, { severity: 'error', path, ...problem })
}

/** An area that the step lists itself takes precedence over the same area inside a name of `geo.areas`. */
function withoutOverruled(entries: readonly WrittenArea[]): readonly WrittenArea[] {
  const areaKey = ({ of }: WrittenArea): string => (of === undefined || of === 'default' ? '' : matcherKey(of))
  const own = new Set(entries.flatMap((entry) => (entry.isMember ? [] : areaKey(entry))))
  return entries.filter((entry) => !entry.isMember || !own.has(areaKey(entry)))
}

function compileArea(
  compilation: Compilation,
  area: GeoAreaSettings<StepSettings>,
  { source, path }: AreaSource,
): AreaAnswer {
  const isList = Array.isArray(valueAt(compilation.document, path))
  const fence = area.fence ?? source.settings.fence
  if (area.isRefused) return { tiers: [], fence: true, ...(area.isClosed && { isClosed: true }) }
  if (fence && area.sites.flat().length === 0) {
    const message = 'a fence without sites: its clients would never get an answer'
    reportAtKey(compilation, { severity: 'error', path, message, hint: 'list sites, or write nodata' })
  }
  const tiersPath = isList ? path : [...path, 'sites']
  return {
    tiers: compileTiers(compilation, source.pools, { tiers: area.sites, path: tiersPath }),
    fence,
    ...(area.policy === undefined ? {} : { steps: source.compileSteps(area.policy, [...path, 'policy']) }),
  }
}

function refuseTwice(compilation: Compilation, written: readonly WrittenArea[]): void {
  const seen = new Map<string, DocumentPath>()
  for (const { of, path } of written) {
    if (of === undefined || of === 'default') continue
    const first = seen.get(matcherKey(of))
    if (first === undefined) seen.set(matcherKey(of), path)
    else {
      const { file, line, column } = positionOf(compilation.document, first, 'key')
      const hint = `first at ${file}:${line}:${column}`
      reportAtKey(compilation, { severity: 'error', path, message: `${formatMatcher(of)} is listed twice`, hint })
    }
  }
}

function mergeAreas(written: readonly WrittenArea[]): CompiledGeoStep {
  const merged = new Map<string, { gets: AreaAnswer; labels: Set<string>; number: number }>()
  const table: AreaRule[] = []
  const named: NamedArea[] = []
  for (const { of, gets, path, label } of written) {
    const key = JSON.stringify(gets)
    const area = merged.getOrInsertComputed(key, () => ({ gets, labels: new Set(), number: merged.size }))
    if (of === undefined) continue
    area.labels.add(label)
    if (of === 'default') continue
    table.push({ of, area: area.number })
    named.push({ of, path, label, isList: !gets.fence && gets.steps === undefined })
  }
  const areas = merged
    .values()
    .map(({ gets, labels }): GeoArea => ({ label: formatFirst([...labels], LISTED), ...gets }))
    .toArray()
  const firstLabels = merged
    .values()
    .map(({ labels: [first] }) => first)
    .toArray()
  const withHeads = named.map((namedArea, i) => {
    const { area } = table[i]!
    return namedArea.label === firstLabels[area] ? { ...namedArea, heads: areas[area]! } : namedArea
  })
  return { areas, table, written: withHeads }
}

/** How many labels name a merged area. The explanation of an answer names the one that matched. */
const LISTED = 4
