import { Argument, type Command, Option } from 'commander'
import { wholeNumber } from '../options/whole-number.ts'
import { IMPORT_SOURCES, type ImportedProgram } from './import-sources.ts'

/** The commands for a migration: `import`, and `diff-answers`, which compares the answers of two servers. */
export function addMigration(program: Command, exit: (code: number) => void): void {
  addImport(program, exit)
  addDiffAnswers(program, exit)
}

function addImport(program: Command, exit: (code: number) => void): void {
  program
    .command('import')
    .description('convert the configuration of another DNS server to windrose.yaml and zone files')
    .addArgument(new Argument('<source>', 'format of the input').choices(IMPORT_SOURCES))
    .argument('<input>', 'file or folder')
    .option('--out <dir>', 'directory for the files (default: print windrose.yaml)')
    .option('--health-checks <file>', 'route53: the output of "aws route53 list-health-checks"')
    .option('--cidr-blocks <file>', 'route53: the output of "aws route53 list-cidr-blocks"')
    .option('--database <file>', 'geo database (.mmdb) to use instead of the one included')
    .option('--json', 'as JSON')
    .action(async (source: ImportedProgram, input: string, { json = false, ...options }: ImportOptions) => {
      const { importFrom } = await import('./import-verb.ts')
      exit(await importFrom({ source, input, json, ...options }))
    })
}

interface ImportOptions {
  readonly out?: string
  readonly healthChecks?: string
  readonly cidrBlocks?: string
  readonly database?: string
  readonly json?: boolean
}

function addDiffAnswers(program: Command, exit: (code: number) => void): void {
  program
    .command('diff-answers')
    .description('send the same queries to two servers over UDP and show different answers')
    .requiredOption('--server <address:port>', 'first server')
    .requiredOption('--against <address:port>', 'second server')
    .option('--queries <file>', 'queries to send: one NAME TYPE CLIENT per line, or JSON lines')
    .option('--names <name...>', 'query these names instead, for each client')
    .option('--types <type...>', 'types to query, with --names', ['A', 'AAAA'])
    .option('--clients <count>', 'number of random client subnets, with --names; 0 sends none', wholeNumber, 1000)
    .option('--seed <number>', 'seed for the random clients', wholeNumber, 1)
    .option(
      '--asks <count>',
      'maximum number of repeats where answers differ, since they may be random',
      wholeNumber,
      40,
    )
    .option('--rate <count>', 'maximum packets per second, both servers together', wholeNumber, 4000)
    .option('--concurrency <count>', 'maximum number of concurrent queries', wholeNumber, 64)
    .option('--timeout <ms>', 'how long to wait for an answer, in milliseconds', wholeNumber, 1000)
    .option('--examples <count>', 'maximum number of examples per kind of difference', wholeNumber, 10)
    .addOption(new Option('--ignore <what...>', 'differences to ignore').choices(['scope', 'ttl']).default([]))
    .option('--json', 'as JSON')
    .action(async ({ timeout, ignore, json = false, ...options }: DiffOptions) => {
      const { diffAnswers } = await import('../diff-answers/diff-answers-verb.ts')
      exit(await diffAnswers({ ...options, timeoutMs: timeout, ignored: ignore, json }))
    })
}

interface DiffOptions {
  readonly server: string
  readonly against: string
  readonly queries?: string
  readonly names?: string[]
  readonly types: string[]
  readonly clients: number
  readonly seed: number
  readonly asks: number
  readonly rate: number
  readonly concurrency: number
  readonly timeout: number
  readonly examples: number
  readonly ignore: ('scope' | 'ttl')[]
  readonly json?: boolean
}
