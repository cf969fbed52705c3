import { type Coordinates, countryAt, countryCoordinates, greatCircleKm } from '@windrose/geo'
import { type Compilation, report } from '../compilation.ts'

/** Warns of coordinates that are far from the site's country: the longitude came first, or a minus was lost. */
export function warnOfMisplacedSites(compilation: Compilation): void {
  for (const [name, { at, country }] of Object.entries(compilation.settings.sites)) {
    const middle = country === undefined ? undefined : countryCoordinates(country)
    if (at === undefined || middle === undefined) continue
    const kmOf = (point: readonly number[]): number => greatCircleKm(pointOf(point), middle)
    const km = kmOf(at)
    const [meant] = slipsOf(at).sort((a, b) => kmOf(a) - kmOf(b))
    const isSlip = km > NEAR_KM && kmOf(meant!) < km / 2
    // The cities are loaded only now. They know the far parts of large countries.
    if ((!isSlip && km < FAR_KM) || countryAt(pointOf(at)) === country) continue
    const hint = isSlip
      ? `did you mean [${meant!.join(', ')}]? Latitude comes first; south and west are negative`
      : 'correct "at" or "country"'
    const message = `[${at.join(', ')}] is ${Math.round(km)} km from the middle of ${country}`
    report(compilation, { severity: 'warning', path: ['sites', name, 'at'], message, hint })
  }
}

const NEAR_KM = 1000
const FAR_KM = 5000

function slipsOf([a, b]: readonly [number, number]): number[][] {
  const signs = [
    [a, -b],
    [-a, b],
    [-a, -b],
  ]
  return Math.abs(b) > 90 ? signs : [[b, a], ...signs]
}

function pointOf([latitude, longitude]: readonly number[]): Coordinates {
  return { latitude: latitude!, longitude: longitude! }
}
