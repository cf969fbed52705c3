import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { WINDROSE } from '../support/processes.ts'
import { readTranscript, shellOf, typeAsShown } from '../support/transcript.ts'

/** Each command of the tutorial, with the output that is shown below it. */
const STEPS = [...readFileSync(join(ROOT, 'docs/tutorial.md'), 'utf8').matchAll(/^```console\n([^`]*)^```$/gm)].flatMap(
  ([, block]) => readTranscript(block),
)

test('the tutorial works word for word', async () => {
  const home = mkdtempSync(join(tmpdir(), 'windrose-tutorial-'))
  mkdirSync(join(home, 'bin'))
  symlinkSync(WINDROSE, join(home, 'bin/windrose'))
  // One shell, as the reader has, in a process group of its own.
  const env = { HOME: home, PATH: `${home}/bin:${process.env.PATH}` }
  const shell = spawn('bash', [], { cwd: home, env, detached: true, stdio: ['pipe', 'pipe', 'ignore'] })
  const type = shellOf(shell)
  try {
    expect(STEPS.length).toBeGreaterThan(15)
    for (const step of STEPS) await typeAsShown(type, step)
    expect((await type('jobs -pr')).output).toBe('')
  } finally {
    process.kill(-shell.pid, 'SIGKILL')
    rmSync(home, { recursive: true, maxRetries: 5 })
  }
}, 400_000)
