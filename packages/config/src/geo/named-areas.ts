import { type AreaMatcher, CONTINENTS, countryCodes, readAreaKey } from '@windrose/geo'
import { type Compilation, reportAtKey, reportError } from '../compilation.ts'
import type { Settings } from '../schema/settings.ts'

/** The members of an area in `geo.areas`; undefined if there is no such name. `refuseBadAreas` reports invalid members. */
export function membersOfArea({ geo }: Pick<Settings, 'geo'>, name: string): readonly AreaMatcher[] | undefined {
  if (!Object.hasOwn(geo.areas, name)) return undefined
  return geo.areas[name]!.flatMap((text) => {
    const read = readAreaKey(text)
    return read.kind === 'clients' ? [read.of] : []
  })
}

/** Refuses names that already have a meaning, and invalid members. */
export function refuseBadAreas(compilation: Compilation): void {
  for (const [name, members] of Object.entries(compilation.settings.geo.areas)) {
    const path = ['geo', 'areas', name]
    if (TAKEN.has(name)) {
      const message = `"${name}" is a reserved name`
      reportAtKey(compilation, { severity: 'error', path, message, hint: 'give the area another name' })
    }
    members.forEach((text, i) => {
      const read = readAreaKey(text)
      if (read.kind === 'wrong') reportError(compilation, [...path, i], read.message, read.hint)
      if (read.kind === 'default') {
        reportError(compilation, [...path, i], '"default" stands for all other clients', 'use it in a policy')
      }
    })
  }
}

/** Names that areas already have in vantages and policies. */
const TAKEN: ReadonlySet<string> = new Set(['default', ...countryCodes(), ...CONTINENTS])
