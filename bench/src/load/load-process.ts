import { loadLibc } from '@windrose/system'
import { runFlood } from './flood-run.ts'
import type { Job } from './generator-process.ts'
import { LoadGenerator } from './load-generator.ts'

/** Entry point of the generator's process: runs the loads that its parent sends, one after the other. */
const libc = await loadLibc()
if ('problem' in libc) throw new Error(libc.problem)
const generator = new LoadGenerator(libc)

process.on('message', (job: Job) => {
  process.send!('load' in job ? generator.run(job.load) : runFlood(libc, job.flood))
})
