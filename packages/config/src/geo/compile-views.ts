import {
  type AreaMatcher,
  CONTINENT_CODES,
  CONTINENTS,
  continentOf,
  countryCodes,
  formatMatcher,
  type MapRule,
  type ViewSpec,
} from '@windrose/geo'
import { type Compilation, reportError } from '../compilation.ts'
import { suggest } from '../problems/hint.ts'
import type { HealthConfiguration, Vantage } from '../process/health-configuration.ts'
import { entriesInOrder } from '../yaml/source-document.ts'
import { listAreaGroups, membersOfArea } from './named-areas.ts'

/** The vantages in file order. An area may belong to one vantage only. */
export function compileVantages(compilation: Compilation): Vantage[] {
  const { document, settings } = compilation
  const { vantages } = settings.health
  const known: readonly string[] = [...countryCodes(), ...CONTINENTS]
  const owners = new Map<string, string>()
  return entriesInOrder(document, ['health', 'vantages'], vantages).map(([name, { at, areas }]) => {
    const claimed = areas.flatMap((written, i) => {
      const path = ['health', 'vantages', name, 'areas', i]
      const members = membersOfArea(settings, written)?.map(plainName) ?? [written]
      for (const area of members) {
        const owner = owners.get(area)
        if (owner !== undefined) reportError(compilation, path, `${area} is an area of "${owner}" already`)
        owners.set(area, owner ?? name)
        if (known.includes(area)) continue
        const names = [...CONTINENTS, ...Object.keys(listAreaGroups(settings))]
        const hint = suggest(area, () => names, `a country code (US, DE) or one of ${CONTINENTS.join(', ')}`)
        reportError(compilation, path, `there is no area "${area}"`, hint)
      }
      return members
    })
    return { name, ...(at === undefined ? {} : { latitude: at[0], longitude: at[1] }), areas: claimed }
  })
}

/** The name of a country or continent in vantages. Smaller areas have no vantage. */
function plainName(of: AreaMatcher): string {
  if (of.kind === 'country') return of.country
  const named = of.kind === 'continent' && CONTINENTS.find((name) => CONTINENT_CODES[name] === of.continent)
  return named || formatMatcher(of)
}

/** The vantages, and how clients get their views. */
export type CompiledViews = Pick<HealthConfiguration, 'vantages' | 'views'>

/**
 * Compiles the vantages and their views. Views are on by default if a vantage has areas or a rule names a vantage: both only make sense
 * with views.
 */
export function compileViews(
  compilation: Compilation,
  vantages: readonly Vantage[],
  rules: readonly MapRule[],
): CompiledViews {
  const isMeant = vantages.some(({ areas }) => areas.length > 0) || rules.some(({ view }) => view !== undefined)
  const views = compilation.settings.health.views ?? (isMeant ? 'areas' : 'off')
  if (views === 'nearest' && !vantages.some(({ latitude }) => latitude !== undefined)) {
    const hint = 'give vantages an "at": [LATITUDE, LONGITUDE]'
    reportError(compilation, ['health', 'views'], 'no vantage has a location', hint)
  }
  return { vantages, views }
}

/**
 * What client maps need to know about views; undefined if all clients have the global view. A country takes precedence over its
 * continent.
 */
export function compileViewSpec({ vantages, views }: CompiledViews): ViewSpec | undefined {
  if (views === 'off') return undefined
  const byArea = new Map(vantages.flatMap(({ areas }, i) => areas.map((area) => [area, i + 1] as const)))
  const countries = countryCodes().flatMap((code): [string, number][] => {
    const view = byArea.get(code) ?? byArea.get(continentOf(code) ?? '')
    return view === undefined ? [] : [[code, view]]
  })
  const nearest = vantages.flatMap(({ latitude, longitude }, i) =>
    latitude === undefined || longitude === undefined ? [] : [{ view: i + 1, latitude, longitude }],
  )
  return { countries, nearest: views === 'nearest' ? nearest : [] }
}
