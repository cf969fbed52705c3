import { basename, resolve } from 'node:path'
import type { HeldKeys, TrustChain, ZoneKey } from '@windrose/dnssec'
import { FILES_FORMAT } from '@windrose/migrations'
import { toSharedMemory } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { BuildCache } from '@windrose/zone'
import { keepSettings } from './compare/keep-settings.ts'
import type { Compilation, ConfigurationOptions } from './compilation.ts'
import { compileConfiguration } from './compile-configuration.ts'
import type { Configuration } from './configuration.ts'
import {
  createFileReader,
  type FileContents,
  type FileReader,
  type KnownFiles,
  type Sandbox,
} from './files/file-reader.ts'
import { readNamedFiles } from './files/read-named-files.ts'
import { formatFleetSettings, machineDigests, machinePathsIn } from './owners.ts'
import { hideForeignText } from './problems/hide-foreign-text.ts'
import { withSuggestions } from './problems/hint.ts'
import { problemFacts } from './problems/problem-facts.ts'
import { withMachineSettings } from './process/environment.ts'
import { stateDirOf } from './process/state-dir.ts'
import { type FileSettings, readFileSettings } from './read-file-settings.ts'
import { joinRevision, mountBeside, withPathInRevision } from './revision/join-revision.ts'
import { packFiles } from './revision/pack-revision.ts'
import { bareDigestsOf, bareRevisionOf, storedRevisionOf } from './revision/remove-comments.ts'
import { MAIN_FILE, type RevisionFiles, revisionEntry, revisionIn } from './revision/revision-files.ts'
import { compileWithTeams } from './teams/compile-with-teams.ts'
import { storeTeamTexts } from './teams/pack-team.ts'
import { filesOfTeam, readTeamFileName, type TeamsFiles, withTeamHashes } from './teams/team-files.ts'
import { addHosts } from './templates/add-hosts.ts'
import { problemAt } from './yaml/source-document.ts'
import { lineAt, type SourceText, sourceText } from './yaml/source-text.ts'
import type { ConfiguredZone } from './zones/sign-zone.ts'

/** The configuration, if it has no errors, and all problems including warnings. */
export interface ReadConfiguration {
  readonly configuration?: Configuration
  /** In the order of `configuration.zones`; empty without a configuration. */
  readonly zones: readonly ConfiguredZone[]
  /** For the next reading. */
  readonly knownFiles: KnownFiles
  readonly zoneKeys?: KnownKeys
  readonly heldKeys?: ReadonlyMap<string, HeldKeys>
  /** The content of the files when they were read. */
  readonly contents: FileContents
  readonly problems: readonly Problem[]
}

/** The DNSSEC keys of each zone, by their folder and the zone's name. */
export type KnownKeys = ReadonlyMap<string, readonly ZoneKey[]>

interface ReadOptions extends ConfigurationOptions {
  readonly contents?: FileContents | undefined
  /** Its fleet settings replace those of the file. */
  readonly revision?: RevisionFiles | undefined
  /** The revision is new, and is packed again before it is compiled. One that a server has stored is taken as it is. */
  readonly isSent?: boolean | undefined
  /** With `isSent`: only the files of this team are new. */
  readonly team?: string | undefined
  /** The files of teams, for a configuration that is not a revision. */
  readonly teams?: TeamsFiles | undefined
  readonly sandbox?: Sandbox | undefined
  /** Mistakes in the files are only warnings, as in a stored revision. */
  readonly toleratesMistakes?: boolean | undefined
  /** No server is started with the file. If it has fleet settings alone, what only servers have may be missing. */
  readonly allowsFleetFile?: boolean | undefined
  readonly knownFiles?: KnownFiles | undefined
  readonly cache?: BuildCache
  /** These folders of keys are not read again. */
  readonly zoneKeys?: KnownKeys | undefined
  /** By apex in lower case: these keys sign, whatever the configuration says. */
  readonly heldKeys?: ReadonlyMap<string, HeldKeys> | undefined
  /** Only at the start of a server: the chains of trust that it has saved, by apex in lower case. */
  readonly chainsIn?: ((stateDir: string) => ReadonlyMap<string, TrustChain>) | undefined
}

/**
 * Reads windrose.yaml and all files that it names, and compiles it.
 *
 * All problems are listed at once, by file and line. With an error among them there is no configuration: `serve` refuses exactly
 * these errors, and `check` prints them. Never throws.
 *
 * Files in `contents` are not read from the disk. Neither are unchanged `knownFiles`, and zones in `cache` are not compiled again.
 */
export async function readConfiguration(file: string, options: ReadOptions = {}): Promise<ReadConfiguration> {
  const { cache = new BuildCache(), hosts = [], contents: given, sandbox, knownFiles } = options
  const ownReader = createFileReader(undefined, given, sandbox, knownFiles)
  const ownProblems: Problem[] = []
  const own = readFileSettings(file, { reader: ownReader, problems: ownProblems })
  const chosen = own && chooseRevision(own, options, ownProblems)
  const admitted = own && admit(own, chosen, options)
  if (admitted?.isRefused) return { zones: [], knownFiles: new Map(), contents: new Map(), problems: admitted.problems }
  const revision = own && admitted?.revision
  const reader = revision
    ? createFileReader(undefined, given, sandbox, knownFiles, mountBeside(own, revision))
    : ownReader
  const problems: Problem[] = revision ? [] : ownProblems
  const read = revision ? joinRevision(own, reader, problems, revision.isOwn) : own

  const settings = read && withMachineSettings(read.settings, options.env ?? process.env, problems)
  const isOffServer = options.allowsFleetFile === true && own !== undefined && isFleetFile(own)
  const secrets = new Map<string, string>()
  const zoneKeys = new Map<string, readonly ZoneKey[]>()
  const heldKeys = new Map(options.heldKeys)
  const teams = revision?.teams ?? options.teams
  const compilation = settings && {
    ...read,
    settings,
    reader,
    cache,
    problems,
    isOffServer,
    secrets,
    zoneKeys,
    knownKeys: options.zoneKeys,
    heldKeys,
    chains: options.chainsIn?.(stateDirOf({ ...read, settings })),
  }
  const compiled = compilation && compileAll(compilation, teams, options)
  const isNew = revision ? options.isSent : !options.toleratesMistakes
  const shown = [
    ...(admitted?.problems ?? []),
    ...(revision ? showProblems(ownProblems, ownReader, file) : []),
    ...showProblems(isNew ? refuseMistakes(problems, options.team) : problems, reader, file),
  ]
  const isOnDisk = (path: string): boolean => !reader.isMounted(path)
  const contents = new Map([...ownReader.contents(), ...[...reader.contents()].filter(([path]) => isOnDisk(path))])
  if (revision)
    contents.set(revisionEntry(file), toSharedMemory(Buffer.from(JSON.stringify(admitted?.bare ?? revision))))
  const found = { knownFiles: reader.knownFiles(), zoneKeys, heldKeys, contents, problems: shown }
  if (compiled === undefined || shown.some(({ severity }) => severity === 'error')) return { zones: [], ...found }
  const files = [...new Set([...ownReader.files(), ...reader.files().filter(isOnDisk)])]
  // The joined settings have the entries of teams, which `withTeamHashes` adds.
  const ownRevision = compiled.joined
    ? reader.revision(read!.file, formatFleetSettings(read!.settings))
    : compiled.configuration.revision
  const hashes = {
    revision: admitted?.bare ? storedRevisionOf(read!, reader) : ownRevision,
    bareRevision: bareRevisionOf(read!, reader),
    ...(read!.settings.revisions && !revision && { textRevision: bareRevisionOf(read!, reader, true) }),
  }
  const digests = new Map([...bareDigestsOf(read!, reader), ...secrets])
  const configuration = {
    ...compiled.configuration,
    file,
    files,
    ...withTeamHashes(hashes, compiled.configuration.teams, teams),
    machineDigests: machineDigests(own!.settings),
    settings: keepSettings(
      compiled.joined ?? { ...read!, settings: settings! },
      digests,
      !revision && isFleetFile(own!),
    ),
  }
  return { ...addHosts({ zones: compiled.zones, configuration }, hosts, cache), ...found }
}

function compileAll(
  compilation: Compilation,
  files: TeamsFiles | undefined,
  options: ReadOptions,
): (ReturnType<typeof compileConfiguration> & { readonly joined?: FileSettings }) | undefined {
  if (compilation.settings.teams === undefined) return compileConfiguration(compilation, options)
  const sentBy = options.isSent ? options.team : undefined
  return compileWithTeams(compilation, { files, sentBy }, (whole) => compileConfiguration(whole, options))
}

/** A server can run without machine settings, on defaults and its environment. So the usual name of its file counts, too. */
function isFleetFile({ file, fleetFile, document }: FileSettings): boolean {
  return basename(file) !== MAIN_FILE && fleetFile === undefined && machinePathsIn(document.value).length === 0
}

interface Admitted {
  /** The revision to compile, if there is one. */
  readonly revision?: RevisionFiles | undefined
  /** Of a revision that was sent: what goes into the contents in its place, and gives it its hash. */
  readonly bare?: RevisionFiles | undefined
  readonly isRefused?: boolean
  readonly problems: readonly Problem[]
}

/** Checks what comes in a request before anything is built from it. A server's own files pass as they are. */
function admit(
  own: FileSettings,
  revision: RevisionFiles | undefined,
  { isSent, team, sandbox, contents }: ReadOptions,
): Admitted {
  const { file } = own
  if (revision === undefined) {
    // With a reader of its own: the order of reading is part of the hash.
    const excess = sandbox && readNamedFiles(own, createFileReader(undefined, contents, sandbox)).excess
    return excess === undefined ? { problems: [] } : { isRefused: true, problems: [excess] }
  }
  if ((revision.filesFormat ?? 1) > FILES_FORMAT) {
    const message = `the revision has format ${revision.filesFormat}, and this version reads only up to format ${FILES_FORMAT}`
    const position = { file: MAIN_FILE, line: 1, column: 1 }
    return { isRefused: true, problems: [{ severity: 'error', position, message, hint: 'upgrade this server' }] }
  }
  if (isSent !== true) return { revision, problems: [] }
  if (team !== undefined) return admitTeam(revision, team)
  const reader = createFileReader(undefined, undefined, undefined, undefined, {
    ...mountBeside(own, { ...revision, filesFormat: FILES_FORMAT }),
    isLocal: () => false,
  })
  const problems: Problem[] = []
  const read = joinRevision(own, reader, problems)
  if (read === undefined || problems.some(({ severity }) => severity === 'error')) {
    return { isRefused: true, problems: showProblems(problems, reader, file) }
  }
  const packed = packFiles(read, reader)
  const secrets = packed.secrets.map((problem) => withPathInRevision(problem, file))
  const teams = revision.teams && { teams: revision.teams }
  return {
    revision: packed.revision && { ...packed.revision, ...teams },
    bare: packed.bare && { ...packed.bare, ...teams },
    isRefused: packed.revision === undefined,
    problems: [...secrets, ...showProblems(packed.problems, reader, file)],
  }
}

/** The files of all other owners were checked when they were sent. */
function admitTeam(revision: RevisionFiles, team: string): Admitted {
  const problems: Problem[] = []
  const sent = filesOfTeam(revision.teams, team)!
  const files = storeTeamTexts(team, sent.files, problems)
  if (files === undefined) return { isRefused: true, problems }
  return { revision: { ...revision, teams: { ...revision.teams, [team]: { ...sent, files } } }, problems }
}

/** A new revision needs `revisions: on`. The one in the contents is dropped without it, and the server returns to its file. */
function chooseRevision(
  { file, document, settings }: FileSettings,
  { revision, contents }: ReadOptions,
  problems: Problem[],
): RevisionFiles | undefined {
  if (settings.revisions) return revision ?? revisionIn(contents, file)
  if (revision === undefined) return undefined
  const hint = 'write "revisions: on" in its local configuration, and reload it'
  const finding = { severity: 'error', path: ['revisions'], message: 'this server takes no revisions', hint } as const
  const { sourceLine: _, ...problem } = problemAt(document, finding)
  problems.push(problem)
  return undefined
}

/** Makes errors of the mistakes in the files of one team, or with undefined in all files that belong to no team. */
function refuseMistakes(problems: readonly Problem[], team: string | undefined): readonly Problem[] {
  return problems.map((problem) =>
    problemFacts(problem).isMistake && readTeamFileName(problem.position.file)?.team === team
      ? { ...problem, severity: 'error' }
      : problem,
  )
}

function showProblems(problems: readonly Problem[], reader: FileReader, file: string): readonly Problem[] {
  const sorted = withSuggestions(sortProblems(withSourceLines(problems, reader), reader))
  const hidden = reader.sandbox === undefined ? hideForeignText(sorted, file) : sorted
  return sorted.map((problem, i) =>
    reader.isMounted(problem.position.file) ? withPathInRevision(problem, file) : hidden[i]!,
  )
}

/** Adds the source line to problems of zones: zones are built from values and know only the position. */
function withSourceLines(problems: readonly Problem[], reader: FileReader): Problem[] {
  const sources = new Map<string, SourceText | undefined>()
  return problems.map((problem) => {
    const { file, line } = problem.position
    if (problem.sourceLine !== undefined) return problem
    if (!sources.has(file)) {
      const text = reader.known(file)
      sources.set(file, text === undefined ? undefined : sourceText(file, text))
    }
    const source = sources.get(file)
    return source === undefined ? problem : { ...problem, sourceLine: lineAt(source, line) }
  })
}

/** Sorts by file in the order of reading, then by line and column. */
function sortProblems(problems: readonly Problem[], reader: FileReader): Problem[] {
  const order = new Map(reader.files().map((path, i) => [path, i]))
  const files = new Set(problems.map(({ position }) => position.file))
  const ranks = new Map(files.values().map((file) => [file, order.get(resolve(file)) ?? -1]))
  return problems.toSorted(
    ({ position: a }, { position: b }) =>
      ranks.get(a.file)! - ranks.get(b.file)! || a.line - b.line || a.column - b.column,
  )
}
