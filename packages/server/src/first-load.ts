import type { Compiled } from '@windrose/snapshot'
import { ConfigurationRefused, logProblems, StartRefused } from '@windrose/snapshot'
import { followFile } from '@windrose/system'
import type { Logger } from './log/log.ts'
import type { Closers } from './process/closers.ts'
import type { AssemblyOptions } from './start-options.ts'
import { keepToken, obtainToken, readToken, tokenFile } from './state/token.ts'

/** Compiles the configuration at the start of the server. Throws a ConfigurationRefused or a StartRefused. */
export async function compileFirst({ compiler, configFile, listen, log }: AssemblyOptions): Promise<Compiled> {
  const compiled = await compiler.everything({ file: configFile, listen })
  if ('refusal' in compiled) {
    throw compiled.problems.length > 0
      ? new ConfigurationRefused(compiled.problems, compiled.refusal)
      : new StartRefused(compiled.refusal)
  }
  log.level = compiled.configuration.log.level
  logProblems(log, compiled.warnings)
  return compiled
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
