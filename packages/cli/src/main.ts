import { isJournal } from '@windrose/server'
import { CommanderError } from 'commander'
import { separateAcmeValue } from './acme/separate-acme-value.ts'
import { addEarlierVerbs, withTodaysWords } from './earlier-verbs.ts'
import { CommandFailure, ExitCode } from './exit-code.ts'
import { say } from './output.ts'
import { createProgram } from './program.ts'

// The reader has closed the pipe, as `head` does: that is no error.
process.stdout.on('error', ({ code }: NodeJS.ErrnoException) =>
  process.exit(code === 'EPIPE' ? ExitCode.done : ExitCode.refused),
)

/** The `windrose` command. */
const program = createProgram((code) => {
  process.exitCode = code
})
addEarlierVerbs(program)
// Commander prints its own errors; the exit code is set here.
program.exitOverride()
for (const command of program.commands) {
  command.exitOverride()
  for (const verb of command.commands) verb.exitOverride()
}
try {
  const args = separateAcmeValue(withTodaysWords(process.argv.slice(2)))
  const [verb, ...words] = args
  // Commander's own "help" looks only at one word: "help override set" would show the help of "override".
  await program.parseAsync(verb === 'help' ? [...words, '--help'] : args, { from: 'user' })
} catch (error) {
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? ExitCode.done : ExitCode.usage
  else if (error instanceof CommandFailure) {
    // The priority "error" of sd-daemon(3).
    say(`${isJournal(2) ? '<3>' : ''}windrose: ${error.message}`)
    process.exit(error.code)
  } else throw error
}
