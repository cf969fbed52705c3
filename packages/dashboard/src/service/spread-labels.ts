/**
 * Moves labels apart that would overlap. `tops` are their wanted positions, from top to bottom. The last label stays above `lowest`
 * if there is room for all.
 */
export function spreadLabels(tops: readonly number[], height: number, lowest: number): readonly number[] {
  const places: number[] = []
  for (const top of tops) places.push(Math.max(top, (places.at(-1) ?? -height) + height))
  return places.map((place, i) => Math.min(place, lowest - (tops.length - 1 - i) * height))
}
