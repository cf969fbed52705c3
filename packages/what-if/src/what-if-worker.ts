import { parentPort } from 'node:worker_threads'
import { yieldThread } from '@windrose/system'
import type { WhatIfTask } from './what-if-task.ts'

/** Entry point of the thread that runs what-if tasks. Its priority also holds for loading its code. */
yieldThread()
const { runWhatIf } = await import('./run-what-if.ts')
parentPort?.on('message', async (task: WhatIfTask) => parentPort?.postMessage(await runWhatIf(task)))
