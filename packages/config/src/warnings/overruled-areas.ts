import type { MapRule } from '@windrose/geo'
import { maskAddress, printPrefix } from '@windrose/ip'
import { type Compilation, reportAtKey } from '../compilation.ts'
import type { NamedArea } from '../services/compile-geo-step.ts'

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
  const placed = new Set(lasting.map(({ prefix }) => printPrefix(prefix)))
  const lengths = new Set(lasting.map(({ prefix }) => prefix.length))
  for (const { of, label, path, isList } of areas) {
    if (of.kind !== 'prefix' || !isList || label !== printPrefix(of.prefix)) continue
    const { address, length } = of.prefix
    const rule = [...lengths]
      .filter((shorter) => shorter <= length)
      .map((shorter) => printPrefix({ address: maskAddress(address, shorter), length: shorter }))
      .find((prefix) => placed.has(prefix))
    if (rule === undefined) continue
    const message = `no effect: geo.networks places ${rule} for all services`
    reportAtKey(compilation, { severity: 'warning', path, message, hint: 'remove one of the two' })
  }
}
