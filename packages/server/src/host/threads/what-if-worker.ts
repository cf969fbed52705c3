import { yieldThread } from '@windrose/system'
import { answerTasks } from './answer-tasks.ts'

/** An incident asks for each of its services. */
const REST_MS = 2000

/** Entry point of the thread that runs what-if tasks. Its priority also holds for loading its code. */
yieldThread()
const { answer } = await import('./what-if-code.ts')
answerTasks(answer, REST_MS)
