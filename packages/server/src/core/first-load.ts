import type { Compiled, CompileRefusal } from '@windrose/snapshot'
import { ConfigurationRefused, logProblems, StartRefused } from '@windrose/snapshot'
import { followFile } from '@windrose/system'
import { readSavedRevision } from '../features/rollouts/saved-revision.ts'
import { readSavedEndpoints } from '../features/sources/saved-endpoints.ts'
import type { Closers } from '../host/closers.ts'
import type { Logger } from '../host/log/log.ts'
import type { AssemblyOptions } from '../start-options.ts'
import { keepToken, obtainToken, readToken, tokenFile } from '../state/token.ts'

/** Compiles the configuration file at the start of the server. Throws a ConfigurationRefused or a StartRefused. */
export async function compileFirst(options: AssemblyOptions): Promise<Compiled> {
  const { compiler, configFile, listen, log } = options
  const compiled = await compiler.everything({ file: configFile, listen })
  if ('refusal' in compiled) {
    throw compiled.problems.length > 0
      ? new ConfigurationRefused(compiled.problems, compiled.refusal)
      : new StartRefused(compiled.refusal)
  }
  log.level = compiled.configuration.log.level
  return compiled
}

/** Adds what the state directory has: a saved revision, and the endpoints of sources. */
export async function withSavedState(compiled: Compiled, options: AssemblyOptions): Promise<Compiled> {
  const { configFile, log } = options
  const saved = await compileSavedRevision(compiled, options)
  const served = saved === undefined || 'refusal' in saved ? compiled : saved
  logProblems(log, served.warnings)
  const whole = await withSavedEndpoints(served, options)
  if (saved === undefined) return whole
  const ownRevision = compiled.configuration.revision
  if (!('refusal' in saved)) return { ...whole, start: { ownRevision } }
  const refusal = `the saved revision is not usable, serving ${configFile} instead: ${saved.refusal}`
  log.error({ component: 'config', event: 'saved_revision_unusable' }, refusal)
  logProblems(log, saved.problems)
  return { ...whole, start: { ownRevision, refused: { ...saved, refusal } } }
}

async function compileSavedRevision(
  { configuration, contents, kept, geography }: Compiled,
  { compiler, configFile: file, listen }: AssemblyOptions,
): Promise<Compiled | CompileRefusal | undefined> {
  const revision = configuration.takesRevisions ? readSavedRevision(configuration.stateDir) : undefined
  if (revision === undefined) return undefined
  if ('problem' in revision) return { refusal: revision.problem, problems: [] }
  return compiler.everything({ file, listen, contents, revision, before: { ...kept, geography } })
}

/**
 * Hosts of templates and copies for secondaries depend on the lists of sources, whose directory is known only now. If they cannot
 * be compiled, the server starts without them, and tries again when it runs.
 */
async function withSavedEndpoints(
  compiled: Compiled,
  { compiler, configFile: file, listen, log }: Pick<AssemblyOptions, 'compiler' | 'configFile' | 'listen' | 'log'>,
): Promise<Compiled> {
  const { configuration, copies, contents, kept, geography } = compiled
  if (configuration.templates.length + copies.length === 0) return compiled
  const added = readSavedEndpoints(configuration.stateDir, log)
  if (added.length === 0) return compiled
  const again = await compiler.everything({ file, listen, contents, added, before: { ...kept, geography } })
  return 'refusal' in again ? compiled : again
}

/**
 * Returns a function that gives the present token in the state directory. Creates the token if there is none. Throws a
 * StartRefused.
 */
export function followToken(stateDir: string, log: Logger, closers: Closers): () => string {
  const { token, warning, isKept } = obtainToken(stateDir)
  const event = isKept ? 'token_exposed' : 'token_not_saved'
  if (warning !== undefined) log.warn({ component: 'server', event }, warning)
  if (isKept) {
    const warn = (problem: string): void =>
      log.warn({ event: 'token_unusable' }, `token file not usable, using the last token: ${problem}`)
    const current = followFile(tokenFile(stateDir), readToken, warn)
    return () => current().token
  }
  const timer = setInterval(() => {
    if (!keepToken(stateDir, token)) return
    clearInterval(timer)
    log.info({ component: 'server', event: 'token_saved' }, `token file ${tokenFile(stateDir)} written`)
  }, TOKEN_RETRY_MS).unref()
  closers.add(() => clearInterval(timer))
  return () => token
}

const TOKEN_RETRY_MS = 10_000
