const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f'] as const

/** The name of a level's part. Names of parts have only letters. */
export type LevelName<Map extends string> = `${Map}${(typeof LETTERS)[number]}`

/** The names of a map's parts, the smallest level first. */
export function levelNames<Map extends string>(map: Map): readonly LevelName<Map>[] {
  return LETTERS.map((letter) => `${map}${letter}` as const)
}

/** The rows of a map's levels in the table of parts. */
export function levelParts<Map extends string, const Row>(map: Map, row: Row): Record<LevelName<Map>, Row> {
  return Object.fromEntries(levelNames(map).map((name) => [name, row])) as Record<LevelName<Map>, Row>
}
