/** A site on the map, in units of the map. */
export interface MapSpot {
  readonly name: string
  readonly x: number
  readonly y: number
  /** The site is down or drained: its name is always shown. */
  readonly isUrgent?: boolean
}

/** The side of a site's dot on which its name stands. */
export type LabelSide = 'right' | 'left' | 'above' | 'below'

interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

/**
 * Finds the side of each dot where its name covers no other name or dot. Names without room are left out. `pixel` is the size of
 * a pixel in units of the map.
 */
export function placeLabels(spots: readonly MapSpot[], pixel: number): ReadonlyMap<string, LabelSide> {
  const taken: Box[] = spots.map(({ x, y }) => around(x, y, 6 * pixel, 6 * pixel))
  const sides = new Map<string, LabelSide>()
  for (const spot of [...spots.filter(({ isUrgent }) => isUrgent), ...spots.filter(({ isUrgent }) => !isUrgent)]) {
    const width = spot.name.length * 7.4 * pixel
    const height = 14 * pixel
    const gap = 9 * pixel
    const boxes: readonly (readonly [LabelSide, Box])[] = [
      ['right', around(spot.x + gap + width / 2, spot.y, width / 2, height / 2)],
      ['left', around(spot.x - gap - width / 2, spot.y, width / 2, height / 2)],
      ['above', around(spot.x, spot.y - gap - height / 2, width / 2, height / 2)],
      ['below', around(spot.x, spot.y + gap + height / 2, width / 2, height / 2)],
    ]
    const avoiding = (others: readonly Box[]) => boxes.find(([, box]) => !others.some((other) => overlap(box, other)))
    // An urgent name may cover dots, but no other name.
    const free = avoiding(taken) ?? (spot.isUrgent ? avoiding(taken.slice(spots.length)) : undefined)
    if (free === undefined) continue
    sides.set(spot.name, free[0])
    taken.push(free[1])
  }
  return sides
}

/** The area around the largest group of sites whose names have no room. Undefined if all names have room. */
export function findCrowd(spots: readonly MapSpot[], pixel: number, reach: number): Box | undefined {
  const sides = placeLabels(spots, pixel)
  const hidden = spots.filter(({ name }) => !sides.has(name))
  const near = (a: MapSpot, of: readonly MapSpot[]): readonly MapSpot[] =>
    of.filter((b) => Math.abs(a.x - b.x) < reach && Math.abs(a.y - b.y) < reach)
  const [middle] = [...hidden].sort((a, b) => near(b, hidden).length - near(a, hidden).length)
  if (middle === undefined) return undefined
  const crowd = near(middle, spots)
  const xs = crowd.map(({ x }) => x)
  const ys = crowd.map(({ y }) => y)
  return { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) }
}

function around(x: number, y: number, halfWidth: number, halfHeight: number): Box {
  return { left: x - halfWidth, right: x + halfWidth, top: y - halfHeight, bottom: y + halfHeight }
}

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}
