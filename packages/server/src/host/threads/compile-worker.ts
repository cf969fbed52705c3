import { parentPort } from 'node:worker_threads'
import type { CompileRequest } from '@windrose/snapshot'
import { answerTasks } from './answer-tasks.ts'

/** Zone transfers often come one after the other. */
const REST_MS = 1000

/** Entry point of the compile thread. */
answerTasks(async ({ request }: { readonly request: CompileRequest }) => {
  // The bundle has this module in a file of its own, under this name.
  const { compile } = await import('./compile-code.js')
  parentPort?.postMessage('loaded')
  return compile(request)
}, REST_MS)
