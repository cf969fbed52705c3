import { setTimeout as pause } from 'node:timers/promises'
import { typeAsShown } from '../../support/transcript.ts'
import type { Lab } from './lab.ts'

/**
 * Does the numbered steps that `windrose init` or `windrose fleet` has printed, on the operator's computer, and returns their commands. Commands with one
 * of the texts `skipped` are left out.
 */
export async function followSteps(lab: Lab, printed: string, skipped: readonly string[] = []): Promise<string[]> {
  const commands: string[] = []
  for (const step of printed.split('\n\n').filter((paragraph) => /^\d+\. /.test(paragraph))) {
    const lines = step.match(/(?<=^ {5}).*/gm) ?? []
    if (/^\d+\. Add these records/.test(step)) await lab.addToParent(lines.join('\n'))
    else if (/^\d+\. Remove these records/.test(step)) await lab.removeFromParent(lines)
    else if (/^\d+\. At your registrar/.test(step)) await lab.replaceInParent(lines)
    else {
      for (const line of lines.filter((command) => !skipped.some((text) => command.includes(text)))) {
        // A person would confirm the plan.
        const command = line.startsWith('windrose apply') ? `${line} --yes` : line
        const output = await typeAsShown(lab.on('operator').shell, { command, shown: '...' })
        if (output.includes('FAILED: ')) throw new Error(`${command}\n${output}`)
        commands.push(line)
      }
    }
  }
  return commands
}

/**
 * Runs `windrose fleet sync` until it ends by itself, and kills it and its ssh after each step on a machine that it has not done before.
 * Returns those steps, and the output of the last run.
 */
export async function syncWithKills(lab: Lab, options = ''): Promise<{ steps: string[]; output: string }> {
  const operator = lab.on('operator')
  const steps = new Set<string>()
  const readLog = (): string => {
    const output = operator.read('sync.log')
    for (const [, title, lines] of output.matchAll(/^\[\d+\/\d+\] (.*)\n((?: +\S+: done .*\n)+)/gm))
      for (const [name] of lines.matchAll(/\S+(?=: done)/g)) steps.add(`${name}: ${title}`)
    return output
  }
  for (;;) {
    await operator.run(
      `: > ~/sync.log; { setsid sh -c 'windrose fleet sync --yes ${options}; echo "exit $?"' > ~/sync.log 2>&1 & } 2> /dev/null`,
    )
    for (const known = steps.size; steps.size === known; await pause(100)) {
      const output = readLog()
      if (/^exit 0$/m.test(output)) return { steps: [...steps], output }
      if (/^exit \d/m.test(output)) throw new Error(`after ${[...steps].join('; ')}:\n${output}`)
    }
    await operator.shell('kill -KILL -- -$!; wait $!')
    // A further step may have ended before the kill.
    readLog()
  }
}
