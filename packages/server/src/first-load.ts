import { readOwnSettings, readSavedRevision } from '@windrose/changes'
import { editHashOf } from '@windrose/config'
import type { Host, ServerOptions } from '@windrose/core'
import type { Compiled, CompileRefusal } from '@windrose/snapshot'
import { ConfigurationRefused, logProblems, StartRefused } from '@windrose/snapshot'
import { readSavedEndpoints } from '@windrose/sources'
import type { Machine } from '@windrose/system'
import { filesAtStart } from './start-files.ts'

type LoadOptions = Pick<ServerOptions, 'configFile' | 'listen' | 'log'> & {
  readonly host: Pick<Host, 'compiler' | keyof Machine>
}

/** Compiles the configuration file at the start of the server. Throws a ConfigurationRefused or a StartRefused. */
export async function compileFirst(options: LoadOptions): Promise<Compiled> {
  const { host, configFile, listen, log } = options
  const own = await host.compiler.everything(filesAtStart(configFile, listen))
  const compiled = 'refusal' in own ? ((await compileReplacedFile(options)) ?? own) : own
  if ('refusal' in compiled) {
    throw compiled.problems.length > 0
      ? new ConfigurationRefused(compiled.problems, compiled.refusal)
      : new StartRefused(compiled.refusal)
  }
  log.level = compiled.configuration.log.level
  return compiled
}

/** The own file in spite of its mistakes, if a saved revision will be served in its place. */
async function compileReplacedFile({ host, configFile: file, listen }: LoadOptions): Promise<Compiled | undefined> {
  const own = await host.compiler.everything({ ...filesAtStart(file, listen), toleratesMistakes: true })
  if ('refusal' in own || !own.configuration.takesRevisions) return undefined
  return readSavedRevision(host.disk, own.configuration.stateDir) === undefined ? undefined : own
}

/** Adds what the state directory has: a saved revision, and the endpoints of sources. */
export async function withSavedState(compiled: Compiled, options: LoadOptions): Promise<Compiled> {
  const { configFile, log } = options
  const saved = await compileSavedRevision(compiled, options)
  const served = saved === undefined || 'refusal' in saved ? compiled : saved
  logProblems(log, served.warnings)
  const whole = await withSavedEndpoints(served, options)
  if (saved === undefined) return whole
  const ownRevision = editHashOf(compiled.configuration)
  if (!('refusal' in saved)) return { ...whole, start: { ownRevision } }
  const refusal = `the saved revision is not usable, serving ${configFile} instead: ${saved.refusal}`
  log.error({ component: 'config', event: 'saved_revision_unusable' }, refusal)
  logProblems(log, saved.problems)
  return { ...whole, start: { ownRevision, refused: { ...saved, refusal } } }
}

async function compileSavedRevision(
  { configuration, contents, kept, geography }: Compiled,
  { host, configFile: file, listen }: LoadOptions,
): Promise<Compiled | CompileRefusal | undefined> {
  const { takesRevisions, stateDir } = configuration
  if (!takesRevisions) return undefined
  const revision =
    readSavedRevision(host.disk, stateDir) ?? readOwnSettings(host.disk, stateDir, editHashOf(configuration))
  if (revision === undefined) return undefined
  if ('problem' in revision) return { refusal: revision.problem, problems: [] }
  return host.compiler.everything({ ...filesAtStart(file, listen), contents, revision, before: { ...kept, geography } })
}

/**
 * Hosts of templates and copies for secondaries depend on the lists of sources, whose directory is known only now. If they cannot
 * be compiled, the server starts without them, and tries again when it runs.
 */
async function withSavedEndpoints(
  compiled: Compiled,
  { host, configFile: file, listen, log }: LoadOptions,
): Promise<Compiled> {
  const { configuration, copies, contents, kept, geography } = compiled
  if (configuration.templates.length + copies.length === 0) return compiled
  const added = readSavedEndpoints(host, configuration.stateDir, log)
  if (added.length === 0) return compiled
  const again = await host.compiler.everything({
    ...filesAtStart(file, listen),
    contents,
    added,
    before: { ...kept, geography },
  })
  return 'refusal' in again ? compiled : again
}
