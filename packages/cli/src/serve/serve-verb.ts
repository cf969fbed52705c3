import { ListenError } from '@windrose/answering'
import { createLog, handleSignals, type RunningServer, startServer } from '@windrose/server'
import { ConfigurationRefused, StartRefused } from '@windrose/snapshot'
import { shrinkHeapSoon, yieldHelpers } from '@windrose/system'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import type { InputOf } from '../verbs/define-verb.ts'
import type { SERVE } from '../verbs/start.ts'
import { limitProcessMemory } from './save-memory.ts'

/**
 * Starts the server and resolves when it answers. From then on it is controlled by signals. If it cannot start, throws a
 * CommandFailure with the documented exit code.
 */
export async function serve(input: InputOf<typeof SERVE>): Promise<void> {
  await limitProcessMemory('serve')
  await yieldHelpers()
  const log = createLog()
  const { config: configFile, listen, transport, takeover = false } = input
  const args = takeover ? process.argv.slice(2) : [...process.argv.slice(2), '--takeover']
  let server: RunningServer | undefined
  // The configuration may change after it was read, and by default the signal ends the process.
  let isChanged = false
  const noteChange = (): void => {
    isChanged = true
  }
  process.on('SIGHUP', noteChange)
  try {
    const program = new URL('.', import.meta.url)
    const dashboard =
      input.dashboard === undefined
        ? undefined
        : await (await import('./read-dashboard.ts')).readDashboard(input.dashboard)
    const options = { configFile, transport, takeover, log, program, dashboard, ...(listen && { listen }) }
    server = await startServer(process.argv[2] === 'serve' ? { ...options, args } : options)
    handleSignals(server, await log)
    process.off('SIGHUP', noteChange)
    await server.ready
    void shrinkHeapSoon()
    if (isChanged) void server.reload('SIGHUP')
  } catch (error) {
    await server?.stop()
    throw await startFailure(error)
  }
}

async function startFailure(error: unknown): Promise<unknown> {
  if (error instanceof ConfigurationRefused) {
    const { reportProblems } = await import('@windrose/terminal')
    reportProblems(error.problems)
    return new CommandFailure(`not started: ${error.message}`, ExitCode.refused)
  }
  if (error instanceof ListenError) return new CommandFailure(`not started: ${error.message}`, ExitCode.unreachable)
  if (error instanceof StartRefused) return new CommandFailure(`not started: ${error.message}`, ExitCode.unreachable)
  return error
}
