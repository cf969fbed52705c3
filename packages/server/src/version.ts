import type { Build } from '@windrose/api'

/** Set when the program is bundled. */
declare const WINDROSE_COMMIT: string | undefined
declare const WINDROSE_COMPILER: string | undefined

/** The version of windrose, as in the package. */
export const VERSION: string = '0.8.0'

/**
 * The commit that this program was built from: 12 hex digits, with `-dirty` if the tree had changes. It is `unknown` for
 * sources without git, and in code that is not bundled.
 */
export const COMMIT: string = typeof WINDROSE_COMMIT === 'string' ? WINDROSE_COMMIT : 'unknown'

/**
 * A name for the code that compiles client maps. It differs between programs that may compile different maps from the same input, which two
 * builds of one commit can. Node is part of it for its arithmetic and its Unicode tables. Undefined in code that is not bundled.
 */
export const MAP_BUILD: string | undefined =
  typeof WINDROSE_COMPILER === 'string' ? `${WINDROSE_COMPILER} ${process.version} ${process.arch}` : undefined

/** The version and the commit of this program. */
export const BUILD: Build = { version: VERSION, commit: COMMIT }
