import { existsSync } from 'node:fs'
import { ConfigurationRefused } from '@windrose/snapshot'
import { CommandFailure, ExitCode, reportProblems, withForeignTexts } from '@windrose/terminal'
import type { ControlClient } from '../client/control-client.ts'
import { Forbidden } from '../client/request-failures.ts'
import { WHAT_IF_TIMEOUT_MS } from '../client/waits.ts'

/**
 * Runs a what-if question on a configuration, without a server. Problems of the configuration are printed as `check` prints them.
 */
export async function fromConfiguration<Body>(compute: () => Promise<Body>): Promise<Body> {
  try {
    return withForeignTexts(await compute())
  } catch (error) {
    if (error instanceof CommandFailure) throw error
    if (error instanceof ConfigurationRefused) reportProblems(error.problems)
    throw new CommandFailure(error instanceof Error ? error.message : String(error), ExitCode.refused)
  }
}

/**
 * Sends the question to the server. If none runs, the error says how to work without one. If the token may not name the path of
 * the candidate, or the file is here and the server is not, its texts are sent instead.
 */
export async function fromServer<Request extends { readonly config?: string | undefined }, Body>(
  client: ControlClient,
  request: Request,
  send: (request: Request, options: { readonly timeoutMs: number }) => Promise<Body>,
  without: string,
): Promise<Body> {
  const ask = (body: Request): Promise<Body> => send(body, { timeoutMs: WHAT_IF_TIMEOUT_MS })
  const { config } = request
  const askWithTexts = async (file: string): Promise<Body> => {
    // Most questions have no candidate, and need no code to read one.
    const { readConfigurationTexts: readTexts } = await import('./read-texts.ts')
    return ask({ ...request, files: await readTexts(file) })
  }
  try {
    if (config !== undefined && existsSync(config) && (await client.isRemote())) return await askWithTexts(config)
    return await ask(request).catch((error: unknown) => {
      if (!(error instanceof Forbidden) || config === undefined) throw error
      return askWithTexts(config)
    })
  } catch (error) {
    if (!(error instanceof CommandFailure) || error.code !== ExitCode.unreachable) throw error
    throw new CommandFailure(`${error.message}; ${without}`, ExitCode.unreachable)
  }
}
