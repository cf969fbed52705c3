import { constants } from 'node:os'
import { isJournal } from '@windrose/server'
import {
  CommandFailure,
  ExitCode,
  Interrupted,
  print,
  printNote,
  type Surroundings,
  withSurroundings,
} from '@windrose/terminal'
import { type Command, CommanderError } from 'commander'
import { complete } from './completion/complete.ts'
import { COMPLETE_VERB } from './completion/shell-scripts.ts'
import { allCommands, createProgram } from './program.ts'

/**
 * Runs `windrose` with these arguments, and returns the exit code; after a signal, 128 plus its number, as a shell does. `serve`
 * and `demo` return when they are ready. The verbs that start or replace programs need `process` as their surroundings.
 */
export function run(args: readonly string[], given: Surroundings): Promise<number> {
  return withSurroundings(given, async () => {
    try {
      return await parseAndRun(separateAcmeValue(args), given)
    } catch (error) {
      if (error instanceof CommanderError) return error.exitCode === 0 ? ExitCode.done : ExitCode.usage
      if (error instanceof CommandFailure) return fail(error, given)
      if (error instanceof Interrupted) return endBySignal(error.signal, given)
      if (given.signal?.aborted) return endBySignal('SIGINT', given)
      throw error
    }
  })
}

function fail({ message, code }: CommandFailure, given: Surroundings): number {
  // The priority "error" of sd-daemon(3).
  printNote(`${given === process && isJournal(2) ? '<3>' : ''}windrose: ${message}`)
  // A verb that failed may have left sockets or threads behind.
  if (given === process) process.exit(code)
  return code
}

/** A shell stops a script only if its command was ended by the signal. */
function endBySignal(signal: NodeJS.Signals, given: Surroundings): number {
  if (given === process) process.kill(process.pid, signal)
  return 128 + constants.signals[signal]
}

async function parseAndRun(args: readonly string[], given: Surroundings): Promise<ExitCode> {
  let code: ExitCode = ExitCode.done
  const exit = (ofVerb: ExitCode): void => {
    code = ofVerb
  }
  const program = createProgram(exit)
  for (const command of allCommands(program)) connect(command, given)
  const [verb, ...words] = args
  if (verb === COMPLETE_VERB) print(complete(program, words))
  // Commander's own "help" takes only one word: "help override set" would show the help of "override".
  else await program.parseAsync(verb === 'help' ? [...words, '--help'] : args, { from: 'user' })
  return code
}

/** Commander prints its own errors and help, and then throws instead of ending the process. */
function connect(command: Command, given: Surroundings): void {
  command.exitOverride().configureOutput({
    writeOut: (text) => given.stdout.write(text),
    writeErr: (text) => given.stderr.write(text),
    getOutHelpWidth: () => given.stdout.columns ?? 80,
    getErrHelpWidth: () => given.stderr.columns ?? 80,
  })
}

/**
 * Moves the value of an ACME record behind `--` if it begins with a dash, as one in 64 does: it would be read as an option. ACME
 * clients do not do this for their hooks.
 */
function separateAcmeValue(args: readonly string[]): readonly string[] {
  const value = args.find((word) => /^-[\w-]{42}$/.test(word))
  if (args[0] !== 'acme' || value === undefined || args.includes('--')) return args
  return [...args.filter((word) => word !== value), '--', value]
}
