import type { ConfigurationFiles } from '@windrose/snapshot'
import { MAP_BUILD } from './version.ts'

/** What each compilation of a start is asked for. The first one begins before most modules are loaded, so this imports few. */
export function filesAtStart(file: string, listen: readonly string[] | undefined): ConfigurationFiles {
  return { file, listen, isStart: true, mapBuild: MAP_BUILD }
}
