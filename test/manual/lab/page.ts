import { readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parse } from 'yaml'
import { ROOT } from '../../source-files.ts'
import { readTranscript, typeAsShown } from '../../support/transcript.ts'
import { describeAsRoot } from '../../support/veth.ts'
import { Lab, SERVERS } from './lab.ts'
import type { Machine } from './machine.ts'

/** A command or a file of a page. `run` resolves with the output. */
interface Step {
  readonly text: string
  run(lab: Lab): Promise<string>
}

/** The steps of a how-to. Throws for a block that is neither run nor marked: test/README.md has the forms. */
export function readSteps(name: string): Step[] {
  const page = readFileSync(join(ROOT, `docs/how-to/${name}.md`), 'utf8')
  return [...page.matchAll(/^( *)```(.*)\n([\s\S]*?)^\1```$/gm)].flatMap(([, indent, info, body]): Step[] => {
    const text = body.replace(new RegExp(`^${indent}`, 'gm'), '')
    if (/^\w+ (output|run=clusters|not-run=(apt|npm|systemd|registrar|containers|outside))$/.test(info)) return []
    if (info === 'zone parent') return [{ text, run: (lab) => lab.addToParent(text).then(() => '') }]
    if (info === 'console') {
      return readTranscript(text).map(({ machine, command, shown }) => ({
        text: command,
        run: onEach(machine, ({ shell }) => typeAsShown(shell, { command, shown: shown || '...' })),
      }))
    }
    const [, how, where, file] = /^\w+ (file|append|merge)=(?:([\w-]+):)?(\S+)$/.exec(info) ?? []
    if (how === undefined) throw new Error(`${name}.md: the block "${info}" is neither run nor marked:\n${text}`)
    const edit = async (machine: Machine) => {
      const path = resolve(await machine.run('pwd'), file)
      if (how === 'merge') machine.merge(path, parse(text))
      else machine.write(path, (how === 'append' ? machine.read(path) : '') + text)
      return ''
    }
    return [{ text, run: onEach(where, edit) }]
  })
}

function onEach(where: string | undefined, work: (machine: Machine) => Promise<string>): Step['run'] {
  return async (lab) => {
    let output = ''
    for (const name of where === 'servers' ? SERVERS : [where ?? 'operator']) output += await work(lab.on(name))
    return output
  }
}

/** Follows a page from its start. The argument is a part of a command or of a file's text. */
export interface Reader {
  /** Stops before the next step with this text. */
  upTo(text: string): Promise<void>
  /** Runs that step too, and resolves with its output. */
  through(text: string): Promise<string>
}

/**
 * Runs all steps of a how-to on the fleet of `init --servers`, after one `apply`. `watch` plays the rest of the world between the
 * steps, and checks their effect. The steps that it leaves are run after it.
 */
export function testHowTo(
  name: string,
  watch: (lab: Lab, page: Reader) => Promise<void>,
  { hasFleet = true, warmUp = false } = {},
): void {
  describeAsRoot('the manual', () => {
    let lab: Lab
    afterEach(() => lab?.close())
    test(`${name}.md works command by command`, async () => {
      const steps = readSteps(name)
      lab = new Lab({ warmUp })
      await lab.boot()
      if (hasFleet) await lab.startFleet()
      const upTo = async (text: string) => {
        const count = steps.findIndex((step) => step.text.includes(text))
        if (count < 0) throw new Error(`${name}.md has no further step with: ${text}`)
        for (const step of steps.splice(0, count)) await step.run(lab)
      }
      await watch(lab, { upTo, through: (text) => upTo(text).then(() => steps.shift()!.run(lab)) })
      for (const step of steps) await step.run(lab)
    }, 1_800_000)
  })
}
