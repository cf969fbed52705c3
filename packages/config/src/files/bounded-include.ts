import { relativeFile } from '../values/relative-file.ts'
import type { FileReader, MasterFile } from './file-reader.ts'

/** Gets the text of a file that a master file includes: `path` as written, `from` the file that includes it. */
export type IncludeReader = (
  path: string,
  from: string,
) => { readonly file: string; readonly text: string } | { readonly problem: string }

interface IncludeLimits {
  /** Most files that one zone may include; a file counts each time it is included. */
  readonly files: number
  /** Most characters in texts that were included before. */
  readonly repeated: number
}

/**
 * Limits the includes of one zone. Ten files that each include the next one ten times are small and not circular, but would be
 * read ten thousand million times. A file of 50 KB that is included ten thousand times would fill the memory.
 */
export function boundedInclude(include: IncludeReader, limits: IncludeLimits = LIMITS): IncludeReader {
  const seen = new Set<string>()
  let files = 0
  let repeated = 0
  return (path, from) => {
    if (files >= limits.files) return { problem: `the zone includes more than ${limits.files} files` }
    const found = include(path, from)
    if ('problem' in found) return found
    files++
    if (seen.has(found.text)) repeated += found.text.length
    seen.add(found.text)
    if (repeated <= limits.repeated) return found
    return { problem: `the zone includes the same text too often: more than ${limits.repeated} characters again` }
  }
}

/** The includes of one zone, read by `reader` and within the limits. `textOf` is called each time that a file is included. */
export function includeFrom(
  reader: Pick<FileReader, 'readMaster'>,
  textOf: (file: MasterFile) => string,
): IncludeReader {
  return boundedInclude((name, from) => {
    const found = reader.readMaster(relativeFile(from, name))
    return 'problem' in found ? found : { file: found.file, text: textOf(found) }
  })
}

const LIMITS: IncludeLimits = { files: 10_000, repeated: 16 << 20 }
