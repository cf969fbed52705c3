import { formatBuild } from '@windrose/api'
import { BUILD } from '@windrose/server'
import type { ExitCode } from '@windrose/terminal'
import { Command } from 'commander'
import { addVerb, commandPath, type Verb } from './verbs/define-verb.ts'
import { VERB_GROUPS } from './verbs/groups.ts'

/** The parser of the command line, with the help of all verbs. The exit code of a verb is passed to `exit`. */
export function createProgram(exit: (code: ExitCode) => void = () => undefined): Command {
  // Verbs inherit the settings of the help.
  const program = new Command('windrose')
    .description('An authoritative DNS server that answers every client with the nearest healthy site.')
    .version(formatBuild(BUILD), '-V, --version', 'show the version and the commit')
    .configureHelp({ subcommandTerm: (verb) => verb.name() })
    .helpOption('-h, --help', 'show this help')
    .helpCommand(false)
    .addHelpText('after', `${examplesText(FIRST_EXAMPLES)}\n\n${FOOTER}`)
  for (const { heading, verbs } of VERB_GROUPS) {
    for (const verb of verbs) addHelp(addVerb(program, verb, exit).helpGroup(heading), verb)
  }
  return withUsageHint(program)
}

const FIRST_EXAMPLES = ['windrose demo', 'windrose status', 'windrose drain fra --dry-run']

const FOOTER = `Run "windrose COMMAND --help" for the options and examples of a command.
Exit codes: 0 success, 1 negative result or invalid input, 2 usage error,
3 unreachable (a running server, a port, a download).`

function addHelp(command: Command, verb: Verb): void {
  withUsageHint(command).addHelpText('after', examplesText(examplesOf(verb, commandPath(command).join(' '))))
  if (verb.verbs === undefined) return
  command.helpCommand('help [command]', 'show the help of a command')
  for (const [i, inner] of verb.verbs.entries()) addHelp(command.commands[i]!, inner)
}

function withUsageHint(command: Command): Command {
  return command.showHelpAfterError(`Run "${commandPath(command).join(' ')} --help" for usage and examples.`)
}

function examplesOf({ examples = [], verbs = [] }: Verb, path: string): readonly string[] {
  const own = examples.map((words) => `${path} ${words}`.trimEnd())
  return [...own, ...verbs.flatMap((inner) => examplesOf(inner, `${path} ${inner.name}`).slice(0, 1))]
}

function examplesText(examples: readonly string[]): string {
  return [examples.length === 1 ? '\nExample:' : '\nExamples:', ...examples].join('\n  ')
}

/** The command and all verbs below it. */
export function allCommands(command: Command): readonly Command[] {
  return [command, ...command.commands.flatMap(allCommands)]
}
