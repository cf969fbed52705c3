import { isJournal } from '@windrose/server'
import { CommanderError } from 'commander'
import { separateAcmeValue } from './acme/separate-acme-value.ts'
import { complete } from './completion/complete.ts'
import { COMPLETE_VERB } from './completion/shell-scripts.ts'
import { addEarlierVerbs, withTodaysWords } from './earlier-verbs.ts'
import { CommandFailure, ExitCode } from './exit-code.ts'
import { allCommands } from './help/arrange-help.ts'
import { print, say } from './output.ts'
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
for (const command of allCommands(program)) command.exitOverride()
try {
  const args = separateAcmeValue(withTodaysWords(process.argv.slice(2)))
  const [verb, ...words] = args
  if (verb === COMPLETE_VERB) print(complete(program, words))
  // Commander's own "help" looks only at one word: "help override set" would show the help of "override".
  else await program.parseAsync(verb === 'help' ? [...words, '--help'] : args, { from: 'user' })
} catch (error) {
  if (error instanceof CommanderError) process.exitCode = error.exitCode === 0 ? ExitCode.done : ExitCode.usage
  else if (error instanceof CommandFailure) {
    // The priority "error" of sd-daemon(3).
    say(`${isJournal(2) ? '<3>' : ''}windrose: ${error.message}`)
    process.exit(error.code)
  } else throw error
}
