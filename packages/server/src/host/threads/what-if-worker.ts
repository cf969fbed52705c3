import { parentPort } from 'node:worker_threads'
import { yieldThread } from '@windrose/system'
import type { WhatIfTask } from '@windrose/what-if'

/** Entry point of the thread that runs what-if tasks. Its priority also holds for loading its code. */
yieldThread()
const { answer } = await import('./what-if-code.ts')
parentPort?.on('message', async (task: WhatIfTask) => parentPort?.postMessage(await answer(task)))
