import type { Command } from 'commander'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print } from '../output.ts'
import type { LearnWish } from './learn-verb.ts'

export function addLearn(program: Command, exit: (code: number) => void): void {
  program
    .command('learn')
    .summary('build a latency map from measurements of real users')
    .description(
      'build a latency map from the round-trip times of real users, for clients whose nearest site is not the fastest',
    )
    .argument(
      '[file...]',
      'access logs of nginx or HAProxy, or CSV with time,client,site,ms; also .gz, or - for standard input',
    )
    .option('-c, --config <file>', 'configuration file', 'windrose.yaml')
    .option('--out <file>', 'where to write the map (default: geo.learnt of the configuration)')
    .option('--dry-run', 'show the latency gain without writing the map')
    .option('--script', 'print the script for web pages that measures the round trips')
    .option('--json', 'print JSON')
    .action(async (files: string[], options: LearnWish & { readonly script?: boolean }) => {
      if (options.script === true) return print((await import('./page-script.ts')).PAGE_SCRIPT)
      if (files.length === 0)
        throw new CommandFailure('no file given: name an access log or a CSV file', ExitCode.usage)
      const { learn } = await import('./learn-verb.ts')
      exit(await learn(files, options))
    })
}
