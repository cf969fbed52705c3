import type { Coordinates } from '../distance/great-circle.ts'
import { equalEarth } from './equal-earth.ts'

type Point = readonly [x: number, y: number]

/**
 * Divides a map that is `width` units wide among regions: each gets what is nearer to its point than to any other (its Voronoi
 * cell). Returns one SVG path for all regions with the same key, to be clipped to the outline of their country.
 */
export function regionShapes<Region extends Coordinates>(
  regions: readonly Region[],
  groupOf: (region: Region) => string,
  width: number,
): readonly { readonly region: Region; readonly path: string }[] {
  const points = regions.map(({ latitude, longitude }) => equalEarth(latitude, longitude, width))
  const whole: readonly Point[] = [
    [0, -width],
    [width, -width],
    [width, width],
    [0, width],
  ]
  const shapes = new Map<string, { readonly region: Region; path: string }>()
  for (const [index, region] of regions.entries()) {
    const cell = points.reduce((polygon, other) => nearerPart(polygon, points[index]!, other), whole)
    const shape = shapes.get(groupOf(region)) ?? { region, path: '' }
    shape.path += `M${cell.map(([x, y]) => `${Math.round(x)} ${Math.round(y)}`).join('L')}Z`
    shapes.set(groupOf(region), shape)
  }
  return [...shapes.values()]
}

/** The part of a convex polygon that is at least as near to `own` as to `other`. */
function nearerPart(polygon: readonly Point[], own: Point, other: Point): readonly Point[] {
  const beyond = ([x, y]: Point): number =>
    (x - (own[0] + other[0]) / 2) * (other[0] - own[0]) + (y - (own[1] + other[1]) / 2) * (other[1] - own[1])
  if (polygon.every((corner) => beyond(corner) <= 0)) return polygon
  return polygon.flatMap((from, index): Point[] => {
    const to = polygon[(index + 1) % polygon.length]!
    const start = beyond(from)
    const end = beyond(to)
    const kept = start <= 0 ? [from] : []
    if (start <= 0 === end <= 0) return kept
    const part = start / (start - end)
    return [...kept, [from[0] + part * (to[0] - from[0]), from[1] + part * (to[1] - from[1])]]
  })
}
