import { shrinkHeap } from '@windrose/system'
import type { Logger } from 'pino'
import { filesAtStart } from '../../start-files.ts'
import { compileThread } from '../threads/compile-thread.ts'
import type { RunningServer, StartOptions } from './run-process.ts'

/**
 * Starts a server: reads the configuration, creates the state directory, opens the control API, waits for the first verdicts and
 * answers queries.
 *
 * Resolves when everything except the answering threads has started; `ready` resolves when they have. Throws a
 * ConfigurationRefused, a ListenError or a StartRefused, each with one line that says what to do.
 */
export async function startServer(options: ServeOptions): Promise<RunningServer> {
  const compiler = compileThread()
  // The first answer depends on the compile thread, so this thread loads its own modules while that one works.
  await compiler.begin(filesAtStart(options.configFile, options.listen), options.takeover === true)
  const [log, { startProcess }, { startAnswering }] = await Promise.all([
    options.log,
    import('./start-process.ts'),
    import('@windrose/answering'),
  ])
  // The compile thread is still at work, and the garbage of loading would otherwise add to its peak and to that of the next threads.
  void shrinkHeap()
  return startProcess({ ...options, log, compiler, startAnswering })
}

/** Like StartOptions, but the log may still be loading. */
export interface ServeOptions extends Omit<StartOptions, 'log'> {
  readonly log: Logger | Promise<Logger>
}
