import type { ChildProcess } from 'node:child_process'
import { createInterface } from 'node:readline'
import { setTimeout as pause } from 'node:timers/promises'

/** A command of a document, with the output that is shown below it. */
export interface Typed {
  /** `ns1` of the prompt `ns1# `. Undefined for `$ `. */
  readonly machine: string | undefined
  readonly command: string
  readonly shown: string
}

export type Shell = (command: string) => Promise<{ code: number; output: string }>

/** The commands of a `console` block. */
export function readTranscript(block: string): Typed[] {
  return block.split(/^(?=(?:\$|[a-z][\w-]*#) )/m).map((text) => {
    const match = /^(?:\$|([\w-]+)#) ((?:.*\\\n)*.*)\n/.exec(text)
    if (match === null) throw new Error(`expected a prompt, "$ " or "MACHINE# ": ${text}`)
    return { machine: match[1], command: match[2]!, shown: text.slice(match[0].length) }
  })
}

/** Types one command after the other into a bash, which keeps its folder, variables and jobs. */
export function shellOf(bash: ChildProcess): Shell {
  const lines = createInterface({ input: bash.stdout! })[Symbol.asyncIterator]()
  bash.stdin!.on('error', () => undefined)
  const type: Shell = async (command) => {
    bash.stdin!.write(`{ ${command}\n} 2>&1 < /dev/null; echo "<exit $?>"\n`)
    for (let output = ''; ;) {
      const { value, done } = await lines.next()
      if (done) throw new Error(`the shell has ended in: ${command}\n${output}`)
      const [, last, code] = /^(.*)<exit (\d+)>$/.exec(value) ?? []
      if (code !== undefined) return { code: Number(code), output: output + last }
      output += `${value}\n`
    }
  }
  let queue: Promise<unknown> = Promise.resolve()
  return (command) => {
    const result = queue.then(() => type(command))
    queue = result.catch(() => undefined)
    return result
  }
}

/** What only looks may be repeated, as a reader does who was too quick. */
const LOOKS =
  /^(?:k?dig|delv|birdc show|windrose (?:status|explain|history|query|top|\w+ list|check .*--(?:live|production)))\b/

/** Throws unless a command prints what is shown, and ends with 0 or with the `# exit code N` behind it. Returns its output. */
export async function typeAsShown(shell: Shell, { command, shown }: Omit<Typed, 'machine'>): Promise<string> {
  const wanted = Number(/# exit code (\d)/.exec(command)?.[1] ?? 0)
  const pattern = patternOf(shown)
  for (const end = Date.now() + 120_000; ; await pause(500)) {
    const { code, output } = await shell(command)
    if (code === wanted && pattern.test(plain(output.replace(OLD_DATABASE, '')))) return output
    if (!LOOKS.test(command) || Date.now() > end)
      throw new Error(`${command}\nended with ${code}, and printed:\n${output}\nThe document shows:\n${shown}`)
  }
}

/** `...` stands for any text. Durations, times and ids differ from run to run. */
function patternOf(shown: string): RegExp {
  const parts = plain(shown).split(/\s*\.\.\.\s*/)
  return new RegExp(`^${parts.map((part) => part.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('[^]*')}$`)
}

function plain(text: string): string {
  return text
    .replace(/\b\d{4}-\d\d-\d\d(?:[ T]\d\d:\d\d[\d:.]*Z?)?/g, 'TIME')
    .replace(/\b\d+(?:\.\d+)? (?:ms|s|min)\b/g, 'DURATION')
    .replace(/\b[\da-f]{8,}\b/g, 'ID')
    .replace(/[ \t]+/g, ' ')
    .trim()
}

/** Whether the included database is a year old depends on the day of the run. */
const OLD_DATABASE = /^note: geo database \S+included\.mmdb was built on .*\n/gm
