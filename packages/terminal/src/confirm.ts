import { createInterface } from 'node:readline'
import { CommandFailure, ExitCode } from './exit-code.ts'
import { endProgress } from './progress/progress.ts'
import { surroundings } from './surroundings.ts'

/** Asks on the terminal, unless `yes` is given. Throws a CommandFailure if the answer is not yes, or nobody can be asked. */
export async function confirm(question: string, { yes }: { readonly yes?: boolean }): Promise<void> {
  if (yes) return
  const { stdin, stderr } = surroundings()
  if (!stdin.isTTY) throw new CommandFailure('nothing has changed: without a terminal, add --yes', ExitCode.usage)
  endProgress()
  const terminal = createInterface({ input: stdin, output: stderr, prompt: `${question} [y/N] ` })
  terminal.prompt()
  // Unlike `question`, the iterator ends at Ctrl-C and Ctrl-D.
  const { value = '' } = await terminal[Symbol.asyncIterator]().next()
  terminal.close()
  if (!/^y(es)?$/i.test(value.trim())) throw new CommandFailure('cancelled, nothing has changed')
}
