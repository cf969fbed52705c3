import { parentPort } from 'node:worker_threads'
import { yieldThread } from '@windrose/system'
import { answerTasks } from './answer-tasks.ts'
import type { CompileTask } from './compile-thread.ts'

/** Zone transfers often come one after the other. */
const REST_MS = 1000

/**
 * Entry point of the compile thread. Its code is loaded after its priority is set, because that takes more than a second on a busy
 * core.
 */
answerTasks(async ({ request, isBehind }: CompileTask) => {
  if (isBehind) yieldThread()
  // The bundle has this module in a file of its own, under this name.
  const { compile } = await import('./compile-code.js')
  parentPort?.postMessage('loaded')
  return compile(request)
}, REST_MS)
