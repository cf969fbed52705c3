import { Argument, type Command } from 'commander'
import { print } from '../output.ts'
import { SHELL_SCRIPTS } from './shell-scripts.ts'

/** `windrose completion SHELL`. */
export function addCompletion(program: Command): void {
  program
    .command('completion')
    .description('print the tab completion for bash, zsh or fish')
    .addArgument(new Argument('<shell>', 'your shell').choices(Object.keys(SHELL_SCRIPTS)))
    .action((shell: keyof typeof SHELL_SCRIPTS) => print(SHELL_SCRIPTS[shell]))
}
