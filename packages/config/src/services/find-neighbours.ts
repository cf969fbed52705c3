import { greatCircleKm } from '@windrose/geo'
import type { Site } from '../configuration.ts'

/**
 * The groups of two or more of `indexes` whose sites count as equally near. Two sites within `toleranceKm` are always in one group,
 * even if that makes a chain of them, so the result does not depend on the order of the file.
 */
export function findNeighbours(
  sites: readonly Site[],
  indexes: readonly number[],
  toleranceKm: number,
): readonly (readonly number[])[] {
  let groups: number[][] = []
  for (const index of indexes.filter((candidate) => sites[candidate]?.latitude !== undefined)) {
    const near = groups.filter((group) => group.some((other) => kmBetween(sites[index]!, sites[other]!) <= toleranceKm))
    groups = [...groups.filter((group) => !near.includes(group)), [...near.flat(), index]]
  }
  return groups.filter((group) => group.length > 1)
}

/** The great-circle distance between two sites that have locations. */
export function kmBetween(site: Site, other: Site): number {
  const pointOf = ({ latitude = 0, longitude = 0 }: Site) => ({ latitude, longitude })
  return greatCircleKm(pointOf(site), pointOf(other))
}
