import { resolve } from 'node:path'
import { readName, scanMasterFile } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import type { FileSettings } from '../read-file-settings.ts'
import { asciiName } from '../values/ascii-host.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { problemAt, sourceTextAt } from '../yaml/source-document.ts'
import { includeFrom } from './bounded-include.ts'
import type { FileReader, MasterFile } from './file-reader.ts'

/** As many as one zone may generate, so every zone that a server loads can be planned. */
const GENERATED_MAX = 1 << 20

/**
 * Reads the zone files, steer files and files of networks of a configuration that is sent in a request, and builds nothing.
 *
 * A short request must not fill the memory, so this counts the records that its size does not show: those of $GENERATE, and those
 * of a file that an earlier zone uses too. `excess` is the error if there are too many; reading ends there.
 *
 * Without `findsErrors`, only zone files that can include or generate something are parsed.
 */
export function readNamedFiles(
  { document, settings }: FileSettings,
  reader: FileReader,
  findsErrors = false,
): { readonly problems: readonly Problem[]; readonly excess?: Problem } {
  const problems: Problem[] = []
  const earlier = new Set<string>()
  let generated = 0
  const read = (path: DocumentPath, name: unknown): MasterFile | undefined => {
    if (typeof name !== 'string') return undefined
    const found = reader.readMaster(relativeFile(sourceTextAt(document, path).file, name))
    if (!('problem' in found)) return found
    problems.push(problemAt(document, { severity: 'error', path, message: found.problem }))
    return undefined
  }
  const textOf = (file: MasterFile): string => {
    const text = file.text()
    if (earlier.has(resolve(file.file))) generated += text.match(/(?<![^\n])[^\S\n]*[^\s;#]/g)?.length ?? 0
    earlier.add(resolve(file.file))
    return text
  }
  const scan = (master: MasterFile, apex: string): void => {
    const isNew = !earlier.has(resolve(master.file))
    const text = textOf(master)
    if (!(findsErrors && isNew) && !/\$(?:INCLUDE|GENERATE)/i.test(text)) return
    const origin = readName(asciiName(apex.replace(/\.?$/, '.')))
    if ('problem' in origin) return
    const include = includeFrom(reader, textOf)
    const countGenerated = (records: number): void => {
      generated += records
    }
    // Also keeps a key out that is named by mistake: it is not a valid master file.
    const source = { file: master.file, text, origin, include, toAscii: asciiName, countGenerated }
    for (const problem of scanMasterFile(source, () => {})) if (problem.severity === 'error') problems.push(problem)
  }

  for (const [i, entry] of settings.geo.networks.entries()) read(['geo', 'networks', i], entry)
  for (const [apex, zone] of Object.entries(settings.zones)) {
    const steerFile = read(['zones', apex, 'steer_file'], zone.steer_file)
    if (steerFile !== undefined) textOf(steerFile)
    const master = read(['zones', apex, 'records'], zone.records)
    if (master !== undefined) scan(master, apex)
    if (generated <= GENERATED_MAX) continue
    const path = ['zones', apex]
    const message = `with this zone, $GENERATE and files that are used again make more than ${GENERATED_MAX} records`
    const hint = 'that is the limit for a configuration in a request: transfer large zones from a primary'
    return {
      problems,
      excess: problemAt(document, { severity: 'error', path, at: { path, part: 'key' }, message, hint }),
    }
  }
  return { problems }
}
