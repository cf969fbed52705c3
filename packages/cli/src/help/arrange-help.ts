import type { Command, Option } from 'commander'
import { EXAMPLES } from './examples.ts'
import { GROUPS } from './groups.ts'

/** Puts the verbs of the program into their groups, and gives every help text its examples. Call it after all verbs are added. */
export function arrangeHelp(program: Command): void {
  const order = Object.values(GROUPS).flat()
  // Commander lists groups and verbs in the order of this array.
  const verbs = program.commands as Command[]
  verbs.sort((a, b) => order.indexOf(a.name()) - order.indexOf(b.name()))
  for (const [heading, names] of Object.entries(GROUPS)) {
    for (const verb of verbs) if (names.includes(verb.name())) verb.helpGroup(heading)
  }
  program.helpCommand(false).addHelpText('after', `${examplesText(FIRST_EXAMPLES)}\n\n${FOOTER}`)
  for (const command of allCommands(program)) {
    command.configureHelp({ subcommandTerm: (verb) => verb.name() })
    // A verb's own options come before those that many verbs share.
    const options = command.options as Option[]
    options.sort((a, b) => SHARED_OPTIONS.indexOf(a.name()) - SHARED_OPTIONS.indexOf(b.name()))
    command.helpOption('-h, --help', 'show this help')
    command.showHelpAfterError(`Run "${['windrose', ...pathOf(command)].join(' ')} --help" for usage and examples.`)
    if (command === program) continue
    if (command.commands.length > 0) command.helpCommand('help [command]', 'show the help of a command')
    command.addHelpText('after', examplesText(examplesOf(command)))
  }
}

const SHARED_OPTIONS = ['json', 'api', 'token-file', 'ca-file']

const FIRST_EXAMPLES = ['windrose demo', 'windrose status', 'windrose drain fra --dry-run']

const FOOTER = `Run "windrose COMMAND --help" for the options and examples of a command.
Exit codes: 0 success, 1 negative result or invalid input, 2 usage error,
3 unreachable (a running server, a port, a download).`

/** The command and all verbs below it. */
export function allCommands(command: Command): readonly Command[] {
  return [command, ...command.commands.flatMap(allCommands)]
}

/** The words between `windrose` and the arguments, such as `keys dnssec list`. */
export function pathOf(command: Command): readonly string[] {
  return command.parent === null ? [] : [...pathOf(command.parent), command.name()]
}

function examplesOf(command: Command): readonly string[] {
  const verb = pathOf(command).join(' ')
  const own = (EXAMPLES[verb] ?? []).map((words) => `windrose ${verb} ${words}`.trimEnd())
  return [...own, ...command.commands.flatMap((inner) => examplesOf(inner).slice(0, 1))]
}

function examplesText(examples: readonly string[]): string {
  return [examples.length === 1 ? '\nExample:' : '\nExamples:', ...examples].join('\n  ')
}
