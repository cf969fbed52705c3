// @ts-check
/** Installs what the slow tests need and runs them, each in a network of its own. test/README.md explains the run. */
import './setup.mjs'
import { availableParallelism } from 'node:os'
import { installNeeds } from './full-run/install-needs.mjs'
import { takeShard } from './full-run/jobs.mjs'
import { readOptions } from './full-run/options.mjs'
import { Passes } from './full-run/passes.mjs'
import { runFiles } from './full-run/run-files.mjs'
import { hasFailed, runJob } from './full-run/run-job.mjs'
import { formatSummary, startStopwatch } from './full-run/summary.mjs'
import { readCommit } from './release/read-commit.mjs'
import { ROOT } from './run.mjs'
import { exitOnSignals } from './temporary-folder.mjs'
import { GATE_FILES, selectFiles } from './test-suites.mjs'

const { gate, shard, resume, list, args } = readOptions(process.argv.slice(2))
const named = await selectFiles('npm run test:peers', args)
const files = takeShard(gate ? named.filter((file) => GATE_FILES.includes(file)) : named, shard)
if (files.length === 0) {
  console.error('--gate or --shard leaves none of the selected test files. Select more files, or leave the option out.')
  process.exit(1)
}
const passes = new Passes(`${ROOT}node_modules/.cache/passed`)
const earlier = resume ? files.flatMap((file) => passes.read(file) ?? []) : []
const open = files.filter((file) => !earlier.some((pass) => pass.file === file))
if (list) for (const file of open) console.log(file)
else await run()

async function run() {
  const formatTime = startStopwatch()
  const commit = readCommit()
  // An option of jest can leave tests out, so such a run does not show that a file passes.
  const isWhole = !args.some((arg) => arg.startsWith('-'))
  if (isWhole) for (const file of open) passes.forget(file)
  await installNeeds(open)
  console.log(`Programs and the last release: ${formatTime()}. Running ${open.length} of ${files.length} test files.`)
  exitOnSignals()
  // Each running job listens for the exit.
  process.setMaxListeners(0)
  const results = await runFiles(open, {
    cores: availableParallelism(),
    run: (job) => runJob(job, { args, commit, isVerbose: !isWhole || open.length === 1 }),
    onResult(result) {
      console.log(`${result.outcome.toUpperCase()} ${result.file} (${result.seconds} s)`)
      if (isWhole) passes.record(result)
    },
  })
  console.log(`\n${formatSummary([...earlier, ...results])}\nTotal: ${formatTime()}`)
  if (results.some(hasFailed)) {
    console.log('To run only the files that have not passed, add --resume.')
    process.exitCode = 1
  }
}
