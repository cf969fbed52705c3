import type { WhatIfTask } from '@windrose/what-if'
import { answerTasks } from './answer-tasks.ts'

/** An incident asks for each of its services. */
const REST_MS = 2000

/** Entry point of the thread that runs what-if tasks. */
answerTasks(async (task: WhatIfTask) => (await import('./what-if-code.ts')).answerWhatIf(task), REST_MS)
