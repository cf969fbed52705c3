import {
  areasNamedBy,
  type Database,
  foldPlaceName,
  type KnownNames,
  type MapRule,
  readKnownNames,
} from '@windrose/geo'
import { formatPrefix, maskAddress } from '@windrose/ip'
import { type Compilation, reportAtKey } from '../compilation.ts'
import { type Hint, suggest } from '../problems/hint.ts'
import type { NamedArea } from '../services/compile-geo-step.ts'

/**
 * Warns of cities, subdivisions and AS numbers that are in no record of the databases: such an area has no clients, and nothing
 * else would show it.
 */
export function warnOfUnknownAreas(
  compilation: Compilation,
  databases: readonly Database[] | undefined,
  areas: readonly NamedArea[],
): void {
  const asked = areas.filter(({ of }) => of.kind === 'city' || of.kind === 'subdivision' || of.kind === 'asn')
  // Areas that no database can recognise were already reported.
  if (asked.length === 0 || databases === undefined || compilation.problems.some(isError)) return
  const known = readKnownNames(databases, areasNamedBy(asked.map(({ of }) => of)))
  for (const area of asked) {
    const unknown = unknownArea(area, known)
    if (unknown !== undefined) reportAtKey(compilation, { severity: 'warning', path: area.path, ...unknown })
  }
}

function isError({ severity }: { readonly severity: string }): boolean {
  return severity === 'error'
}

function unknownArea({ of }: NamedArea, known: KnownNames): { message: string; hint?: Hint | undefined } | undefined {
  if (of.kind === 'asn') {
    return known.asns.has(of.asn) ? undefined : { message: `no geo database has a network of AS${of.asn}` }
  }
  if (of.kind !== 'city' && of.kind !== 'subdivision') return undefined
  const names = (of.kind === 'city' ? known.cities : known.subdivisions).get(of.country)
  if (names?.has(foldPlaceName(of.name))) return undefined
  const message = `no geo database has a ${of.kind} "${of.name}" in ${of.country}: this area matches no client`
  return { message, hint: suggest(of.name, () => [...(names?.values() ?? [])]) }
}

/**
 * Warns of prefixes that list sites in vain, because `geo.networks` places all their clients. Areas with names of their own may have
 * other clients, too.
 */
export function warnOfOverruledAreas(
  compilation: Compilation,
  rules: readonly MapRule[],
  areas: readonly NamedArea[],
): void {
  if (!areas.some(({ of }) => of.kind === 'prefix')) return
  const lasting = rules.filter(({ until }) => until === undefined)
  const placed = new Set(lasting.map(({ prefix }) => formatPrefix(prefix)))
  const lengths = new Set(lasting.map(({ prefix }) => prefix.length))
  for (const { of, label, path, isList } of areas) {
    if (of.kind !== 'prefix' || !isList || label !== formatPrefix(of.prefix)) continue
    const { address, length } = of.prefix
    const rule = lengths
      .values()
      .filter((shorter) => shorter <= length)
      .map((shorter) => formatPrefix({ address: maskAddress(address, shorter), length: shorter }))
      .find((prefix) => placed.has(prefix))
    if (rule === undefined) continue
    const message = `no effect: geo.networks places ${rule} for all services`
    reportAtKey(compilation, { severity: 'warning', path, message, hint: 'remove one of the two' })
  }
}
