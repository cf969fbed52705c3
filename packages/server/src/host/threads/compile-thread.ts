import {
  COMPILE_LIMIT_MS,
  type Compiled,
  type CompileRefusal,
  type CompileRequest,
  type Compiler,
  type ConfigurationFiles,
} from '@windrose/snapshot'
import { type Clock, realClock } from '@windrose/system'
import { type TaskFailure, type TaskOptions, TaskThread } from './task-thread.ts'

/** A compiler whose thread may already work on the first request. */
export interface CompileThread extends Compiler {
  /**
   * Compiles for the start of the server: at normal priority, unless another process answers until then (`isSuccessor`). The next
   * call of `everything` gets the result. Resolves when the thread has loaded its code.
   */
  begin(files: ConfigurationFiles, isSuccessor: boolean): Promise<void>
}

/** Compiles in a thread of its own, so that a large configuration takes neither time nor lasting memory from answering. */
export function compileThread(
  clock: Clock = realClock,
  entry: URL = new URL('./compile-worker.js', import.meta.url),
): CompileThread {
  const thread = new TaskThread(clock, { name: 'compile', entry })
  const run = <Result>(request: CompileRequest, options: TaskOptions): Promise<Result | CompileRefusal> =>
    thread.run<Result>({ request }, options).then(
      (outcome) => ('answer' in outcome ? outcome.answer : refusal(explain(outcome), 'ended')),
      (error: Error) => refusal(error.message, 'not started'),
    )
  const runBehind = <Result>(request: CompileRequest, signal?: AbortSignal): Promise<Result | CompileRefusal> =>
    run(request, { deadlineMs: COMPILE_LIMIT_MS, signal })
  let begun: Promise<Compiled | CompileRefusal> | undefined
  return {
    begin: (files, isSuccessor) =>
      new Promise((onLoaded) => {
        // A reload seldom follows the start, and the thread of the start has the most memory.
        const isLast = (answer: unknown): boolean =>
          !isSuccessor && !mayHaveRevision(answer as Compiled | CompileRefusal)
        const options = { isLast, endsAtRest: true, onLoaded, isUrgent: !isSuccessor }
        begun = run<Compiled>({ kind: 'everything', files }, options).finally(onLoaded)
      }),
    everything: (files, signal) => {
      const first = begun
      begun = undefined
      return first ?? runBehind({ kind: 'everything', files }, signal)
    },
    zones: (files, geography) => runBehind({ kind: 'zones', files, geography }),
    geography: (geo) => runBehind({ kind: 'geography', geo }),
    hashes: (files, known) => runBehind({ kind: 'hashes', files, known }),
    hurry: (isHurried) => thread.hurry(isHurried),
  }
}

/** The start then compiles the saved revision next. */
function mayHaveRevision(first: Compiled | CompileRefusal): boolean {
  return 'configuration' in first && first.configuration.takesRevisions
}

function refusal(why: string, thread: NonNullable<CompileRefusal['thread']>): CompileRefusal {
  return { refusal: `compiling failed: ${why}`, problems: [], thread }
}

function explain(outcome: TaskFailure): string {
  if (outcome.failure === 'crashed') return outcome.message
  if (outcome.failure === 'exited') return `the thread ended with code ${outcome.code}`
  return outcome.failure === 'late' ? `it took longer than ${COMPILE_LIMIT_MS / 1000} s` : `it was ${outcome.failure}`
}
