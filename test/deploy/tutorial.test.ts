import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { ROOT } from '../source-files.ts'
import { eventually, WINDROSE } from '../support/processes.ts'

/** Each command of the tutorial, with the output that is shown below it. */
const STEPS = [...readFileSync(join(ROOT, 'docs/tutorial.md'), 'utf8').matchAll(/^```console\n([^`]*)^```$/gm)]
  .flatMap(([, block]) => block.split(/^\$ /m).slice(1))
  .map((text) => {
    const [command] = /^(?:.*\\\n)*.*/.exec(text)
    return { command, shown: text.slice(command.length + 1) }
  })

/** What only looks may be repeated, as a reader does who was too quick. */
const LOOKS = /^(?:dig|windrose (?:status|explain|history))\b/

/** `...` stands for any text. Durations, times and ids differ from run to run. */
function patternOf(shown: string): RegExp {
  const parts = plain(shown).split(/\s*\.\.\.\s*/)
  return new RegExp(`^${parts.map((part) => part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('[^]*')}$`)
}

function plain(text: string): string {
  return text
    .replace(/\b\d+(?:\.\d+)? (?:ms|s|min)\b/g, 'DURATION')
    .replace(/\b[\da-f]{8,}\b/g, 'ID')
    .replace(/ +/g, ' ')
    .trim()
}

test('the tutorial works word for word', async () => {
  const home = mkdtempSync(join(tmpdir(), 'windrose-tutorial-'))
  mkdirSync(join(home, 'bin'))
  symlinkSync(WINDROSE, join(home, 'bin/windrose'))
  // One shell, as the reader has, in a process group of its own.
  const env = { HOME: home, PATH: `${home}/bin:${process.env.PATH}` }
  const shell = spawn('bash', [], { cwd: home, env, detached: true, stdio: ['pipe', 'pipe', 'ignore'] })
  const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]()
  const type = async (command: string) => {
    shell.stdin.write(`{ ${command}\n} 2>&1 < /dev/null; echo "exit code $?"\n`)
    for (let output = ''; ; ) {
      const { value } = await lines.next()
      if (value.startsWith('exit code ')) return { command, code: Number(value.slice(10)), output: plain(output) }
      output += `${value}\n`
    }
  }
  try {
    expect(STEPS.length).toBeGreaterThan(15)
    for (const { command, shown } of STEPS) {
      const pattern = patternOf(shown)
      if (LOOKS.test(command))
        await eventually(
          () => type(command),
          ({ code, output }) => code === 0 && pattern.test(output),
          60_000,
        )
      else expect(await type(command)).toEqual({ command, code: 0, output: expect.stringMatching(pattern) })
    }
    expect((await type('jobs -pr')).output).toBe('')
  } finally {
    process.kill(-shell.pid, 'SIGKILL')
    rmSync(home, { recursive: true, maxRetries: 5 })
  }
}, 400_000)
