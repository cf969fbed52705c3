import { dirname, relative, resolve } from 'node:path'
import { type Problem, readName, scanMasterFile } from '@windrose/dns'
import { boundedInclude } from '../files/bounded-include.ts'
import { textOf } from '../files/file-content.ts'
import { createFileReader, type FileReader, type MasterFile } from '../files/file-reader.ts'
import { relativeFile } from '../files/relative-file.ts'
import { hideForeignText } from '../problems/hide-foreign-text.ts'
import { type FileSettings, readFileSettings } from '../read-file-settings.ts'
import { asciiName } from '../values/ascii-host.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { problemAt, sourceOf } from '../yaml/source-document.ts'
import { blankMachineSettings } from './blank-machine-settings.ts'
import { findInlineSecrets } from './inline-secrets.ts'
import { fleetSettings, joinSettings } from './owners.ts'
import { MAIN_FILE, mountRevision, type RevisionFiles, readRevisionFiles, textOfOctets } from './revision-files.ts'

/**
 * Makes a revision of a configuration: its fleet settings with the included files, zone files, steer files and network files.
 *
 * It opens no secret, key or database, so it works where those are missing. It checks only the shape; a server compiles the rest.
 */
export async function packRevision(file: string): Promise<RevisionFiles | { readonly problems: readonly Problem[] }> {
  const reader = createFileReader()
  const problems: Problem[] = []
  const errors = (): readonly Problem[] => problems.filter(({ severity }) => severity === 'error')
  const refuse = (message: string, hint?: string): { problems: Problem[] } => ({
    problems: [{ severity: 'error', position: { file, line: 1, column: 1 }, message, ...(hint && { hint }) }],
  })
  const read = readFileSettings(file, { reader, problems })
  if (read === undefined || errors().length > 0) return { problems: errors() }
  const yamlFiles = new Set(reader.files())
  for (const problem of findInlineSecrets(read)) problems.push(problem)
  readNamedFiles(read, reader, problems)
  if (errors().length > 0) return { problems: hideForeignText(errors(), file) }

  const files = new Map<string, string>()
  const folder = dirname(resolve(file))
  for (const [path, octets] of reader.contents()) {
    if (path.includes('*')) continue
    const name = path === resolve(file) ? MAIN_FILE : relative(folder, path)
    if (name.startsWith('../')) return refuse(`${path} is outside ${folder}`, 'move it there: a revision is one folder')
    if (files.has(name)) return refuse(`${path} has the name of a revision's main file`, 'rename it')
    files.set(name, yamlFiles.has(path) ? blankMachineSettings(textOf(octets)) : textOfOctets(octets))
  }
  if (files.get(MAIN_FILE)!.trim() === '') return refuse('the file has no fleet settings')
  const revision = readRevisionFiles({ files: Object.fromEntries(files) })
  if ('problem' in revision) return refuse(revision.problem)
  if (saysTheSame(revision, read)) return revision
  return refuse(
    'the fleet settings cannot be separated from the machine settings',
    'move anchors that they share into an x- key, write "health" and "server" without aliases, and replace keys of earlier releases',
  )
}

/** Reads the files that the settings name into `reader`. */
function readNamedFiles({ document, settings }: FileSettings, reader: FileReader, problems: Problem[]): void {
  const read = (path: DocumentPath, name: unknown): MasterFile | undefined => {
    if (typeof name !== 'string') return undefined
    const found = reader.readMaster(relativeFile(sourceOf(document, path).file, name))
    if (!('problem' in found)) return found
    problems.push(problemAt(document, { severity: 'error', path, message: found.problem }))
    return undefined
  }
  for (const [i, entry] of settings.geo.networks.entries()) read(['geo', 'networks', i], entry)
  for (const [apex, zone] of Object.entries(settings.zones)) {
    read(['zones', apex, 'steer_file'], zone.steer_file)
    const master = read(['zones', apex, 'records'], zone.records)
    const origin = readName(asciiName(apex.replace(/\.?$/, '.')))
    if (master === undefined || 'problem' in origin) continue
    const include = boundedInclude((name, from) => {
      const found = reader.readMaster(relativeFile(from, name))
      return 'problem' in found ? found : { file: found.file, text: found.text() }
    })
    // Also keeps a key out that is named by mistake: it is not a valid master file.
    const source = { file: master.file, text: master.text(), origin, include, toAscii: asciiName }
    for (const problem of scanMasterFile(source, () => {})) problems.push(problem)
  }
}

function saysTheSame(revision: RevisionFiles, { document, settings }: FileSettings): boolean {
  const { file } = document.source
  const reader = createFileReader(undefined, mountRevision(revision, file), { databases: [] })
  const problems: Problem[] = []
  const again = readFileSettings(file, { reader, problems })
  if (again === undefined || problems.some(({ severity }) => severity === 'error')) return false
  return (
    JSON.stringify(fleetSettings(joinSettings(again.settings, settings))) === JSON.stringify(fleetSettings(settings))
  )
}
